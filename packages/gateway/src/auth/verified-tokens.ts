/**
 * Tokens that were verified lately, so that a signature is not checked with every call.
 *
 * Invariants: at most `MAX_VERIFIED_TOKENS`, the least recently verified ones leave first; tokens are kept as digests; an
 * entry outlives neither its token nor the key that has signed it.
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
  /** From when on it is no longer accepted, in epoch milliseconds. */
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

/** A call that stays open ends when its token expires, or when the token's key is withdrawn. */
export function lifetimeOf({ expiresAtMs, key, issuerKeys }: VerifiedToken): AccessLifetime {
  return { expiresAtMs, onAccessChange: (listener) => issuerKeys.onKeyEnd(key, listener) };
}

/** What a token is remembered by. */
export function digestOf(token: string): string {
  return createHash('sha256').update(token).digest('base64');
}
