/** Splits a JSON Web Key Set (RFC 7517) into single keys, so that the gateway knows which key signed a token. */
import type { JWK, JWTVerifyGetKey } from 'jose';

export interface SigningKey {
  /** Identifies the key. Two keys with the same fingerprint verify the same tokens. */
  readonly fingerprint: string;
  readonly id: string | undefined;
  /** Gives `jose` the key, or rejects if the key does not fit the token's header. */
  readonly resolve: JWTVerifyGetKey;
}

/** An issuer's signing keys, keyed by fingerprint. */
export type SigningKeys = ReadonlyMap<string, SigningKey>;

/** Parses a JSON Web Key Set. Rejects if the document is not a key set. */
export async function signingKeysOf(document: unknown, url: string): Promise<SigningKeys> {
  const keys: unknown = typeof document === 'object' && document !== null && Reflect.get(document, 'keys');
  if (!Array.isArray(keys) || !keys.every(isJwk)) throw new Error(`${url} has no JSON Web Key Set`);
  const { createLocalJWKSet } = await import('jose');
  return new Map(
    keys.map((jwk) => {
      const { kid, kty, alg, use, key_ops, n, e, crv, x, y } = jwk;
      const fingerprint = JSON.stringify([kid, kty, alg, use, key_ops, n, e, crv, x, y]);
      return [fingerprint, { fingerprint, id: kid, resolve: createLocalJWKSet({ keys: [jwk] }) }];
    }),
  );
}

/** The members of a key are checked by `jose` when the key is used. */
function isJwk(value: unknown): value is JWK {
  return typeof value === 'object' && value !== null;
}
