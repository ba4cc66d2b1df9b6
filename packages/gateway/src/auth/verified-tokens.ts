/**
 * A cache of recently verified tokens, so that a signature is not checked on every call.
 * Invariants: the cache is keyed by token digest, and evicts its oldest entries beyond `MAX_VERIFIED_TOKENS`. An entry is valid
 * only as long as its token and its signing key are.
 */
import { createHash } from 'node:crypto';
import type { Runtime } from '@grevy/protocol';
import type { JWTPayload } from 'jose';
import { BoundedMap } from '@grevy/runtime';
import type { AccessLifetime } from '../caller.js';
import { MAX_VERIFIED_TOKENS } from '../limits.js';
import type { IssuerKeys } from './issuer-keys.js';
import type { SigningKey } from './signing-keys.js';

export interface VerifiedToken {
  readonly claims: JWTPayload;
  /** The time at which the token stops being accepted, in epoch milliseconds. */
  readonly expiresAtMs: number;
  readonly key: SigningKey;
  readonly issuerKeys: IssuerKeys;
}

export class VerifiedTokens {
  readonly #entries = new BoundedMap<string, VerifiedToken>(MAX_VERIFIED_TOKENS);

  constructor(private readonly runtime: Runtime) {}

  async get(token: string): Promise<VerifiedToken | undefined> {
    const digest = digestOf(token);
    const entry = this.#entries.get(digest);
    if (entry === undefined) return undefined;
    const hasKey = (await entry.issuerKeys.current())?.keys.has(entry.key.fingerprint) === true;
    if (hasKey && this.runtime.now() < entry.expiresAtMs) return entry;
    this.#entries.delete(digest);
    return undefined;
  }

  add(token: string, verified: VerifiedToken): void {
    this.#entries.set(digestOf(token), verified);
  }
}

/** Returns the lifetime of a token's access, which ends when the token expires or its signing key is withdrawn. */
export function lifetimeOf({ expiresAtMs, key, issuerKeys }: VerifiedToken): AccessLifetime {
  return { expiresAtMs, onAccessChange: (listener) => issuerKeys.onKeyEnd(key, listener) };
}

/** Returns the digest under which a token is cached. */
export function digestOf(token: string): string {
  return createHash('sha256').update(token).digest('base64');
}
