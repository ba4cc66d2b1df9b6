/** Describes the caller of a call, and whether they still wait for the response. */
import type { Container } from '@grevy/identity';
import type { Access, Permissions, Sender } from '@grevy/protocol';
import type { GrpcError } from './grpc/status.js';

/** How long the result of an authentication stays valid. Long-running calls end when it no longer is (auth/open-calls.ts). */
export interface AccessLifetime {
  /** The time at which the caller's token stops being accepted, in epoch milliseconds; undefined without a token. */
  readonly expiresAtMs?: number | undefined;
  /**
   * Registers a listener for changes of the caller's password, tenants or permissions, the withdrawal of the token's key, or a
   * sign-out. Returns a function that removes the listener. Undefined if none of these can happen.
   */
  readonly onAccessChange?: ((listener: (reason: GrpcError) => void) => () => void) | undefined;
}

/** A caller's name and memberships. The profile is complete even if authorizations or multi-tenancy are disabled. */
export interface Profile {
  readonly displayName: string | undefined;
  readonly email: string | undefined;
  readonly groupIds: readonly string[];
  readonly roleIds: readonly string[];
  readonly tenants: readonly Container[];
}

/** Where a call comes from. */
export interface Peer {
  readonly address: string;
  /** Identifies the connection: all calls over one connection share this object. */
  readonly connection: object;
}

/** The result of a successful authentication. */
export interface Identified extends AccessLifetime {
  /** The caller's tenant ids; undefined if authentication did not determine them. */
  readonly tenants?: readonly string[] | undefined;
  /** The caller's name, for the records of its commands; undefined if callers need not identify themselves. */
  readonly sender?: Sender | undefined;
  /** The permissions that the caller has been granted; undefined if authorizations are disabled. */
  readonly permissions?: Permissions | undefined;
  /** The caller's name and memberships. Only set with the methods `basic` and `oidc`. */
  readonly profile?: Profile | undefined;
}

export interface Caller extends AccessLifetime {
  readonly access: Access;
  /** Whether the client has gone away, so that nobody waits for the answer. */
  readonly gone: boolean;
  /** The unparsed header `Idempotency-Key`. It only has an effect when a process instance is created. */
  readonly idempotencyHeader?: string | undefined;
  /** The unparsed header `traceparent`. It only has an effect on starts and messages. */
  readonly traceparentHeader?: string | undefined;
  /** Called for each accepted command, with the log position that a reader must reach to see the command's effect. */
  answered?(partitionId: number, position: number): void;
}

/**
 * Finds out who makes a call, from its `authorization` header.
 * Rejects with a `GrpcError` (UNAUTHENTICATED) if the header does not prove it.
 * @param peer undefined for a caller in the same process
 */
export type Authenticate = (
  authorization: string | undefined,
  peer?: Peer,
) => Promise<Identified> | Identified;

export const NOBODY: Identified = {};

/** Admits every call as anonymous (authentication mode `none`). */
export const noAuthentication: Authenticate = () => NOBODY;

/** Returns a caller that acts for the same client with another access. */
export function withAccess(caller: Caller, access: Access): Caller {
  return {
    access,
    get gone() {
      return caller.gone;
    },
    answered: (partitionId, position) => caller.answered?.(partitionId, position),
  };
}
