/** A gateway's copy of the identity data. Authentication reads it for every call, so it is held in memory (spec 32 §6). */
import type { IdentityData } from '@grevy/identity';
import type { Key } from '@grevy/protocol';

export interface IdentityDirectory {
  /** Undefined while the gateway has no copy that it can trust. A call that needs it is then refused, never let in. */
  readonly data: IdentityData | undefined;
  /**
   * Tells an entity of `data` from an earlier one with the same id; undefined unless it is stored.
   * @param id as `qualifiedId` gives it
   */
  creationKeyOf(id: string): Key | undefined;
  /** Calls the listener after `data` has been replaced. Returns what removes the listener. */
  onChange(listener: () => void): () => void;
  /**
   * The newest data, or `data` while partition 1 does not respond. Without either it waits, as it must right after the start.
   * @throws GrpcError (UNAVAILABLE) after the request timeout
   */
  current(): Promise<IdentityData>;
  /**
   * Resolves when `data` has every change that was acknowledged before the call. After a purge that includes the initial data.
   * @throws GrpcError (UNAVAILABLE) after the request timeout
   */
  refresh(): Promise<IdentityData>;
}
