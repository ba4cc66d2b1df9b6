/**
 * Checks passwords. A cache avoids hashing on every call, and a rate limit slows down guessing (spec 32 §2, ADR 73). The cache
 * key includes the stored hash, so changing a password invalidates the entry. An unknown user is handled like a wrong password.
 * When a client address has used up its attempts for a user, further guesses are refused, even one that the cache knows to be
 * correct. Other addresses are not affected.
 */
import { createHmac, randomBytes } from 'node:crypto';
import type { Runtime } from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import type { Peer } from '../caller.js';
import { type PasswordHashing, SCRYPT } from '../identity/passwords.js';
import { GUESSES_OF_ADDRESS, GUESSES_OF_USER, MAX_REMEMBERED_LOGINS } from '../limits.js';
import { AttemptLimit } from './attempt-limit.js';

export interface Credentials {
  readonly username: string;
  readonly password: string;
}

export class PasswordChecks {
  readonly #key = randomBytes(32);
  /** Digests of correct credentials. They are cached separately from wrong ones, so that guesses cannot evict them. */
  readonly #right = new BoundedMap<string, true>(MAX_REMEMBERED_LOGINS);
  readonly #wrong = new BoundedMap<string, true>(MAX_REMEMBERED_LOGINS);
  readonly #pending = new Map<string, Promise<boolean>>();
  /** The last correct credentials of each connection. Calls that repeat them pass even while their address is rate-limited. */
  readonly #provenOnConnection = new WeakMap<object, string>();
  readonly #guessesOfUser: AttemptLimit;
  readonly #guessesOfAddress: AttemptLimit;

  constructor(
    runtime: Runtime,
    private readonly passwords: PasswordHashing = SCRYPT,
  ) {
    this.#guessesOfUser = new AttemptLimit(GUESSES_OF_USER, runtime);
    this.#guessesOfAddress = new AttemptLimit(GUESSES_OF_ADDRESS, runtime);
  }

  /**
   * Whether the password is correct. Returns a promise only if a hash has to be computed.
   * @param passwordHash undefined if there is no such user
   * @throws GrpcError (RESOURCE_EXHAUSTED) after too many attempts
   */
  isRight(
    credentials: Credentials,
    passwordHash: string | undefined,
    peer: Peer,
  ): boolean | Promise<boolean> {
    const { connection, address } = peer;
    const digest = this.#digestOf(credentials.username, credentials.password, passwordHash);
    // The address is included, because clients that share a proxy's connection could otherwise bypass the rate limit.
    const proof = `${digest} ${address}`;
    if (this.#provenOnConnection.get(connection) === proof) return true;
    this.#provenOnConnection.delete(connection);
    // A client that repeats one wrong password is not guessing.
    if (this.#wrong.has(digest)) return false;
    const userAtAddress = this.#digestOf(credentials.username, address);
    this.#guessesOfUser.check(userAtAddress);
    const conclude = (isRight: boolean): boolean => {
      if (isRight) this.#provenOnConnection.set(connection, proof);
      return isRight;
    };
    if (this.#right.has(digest)) return conclude(true);
    let pending = this.#pending.get(digest);
    if (pending === undefined) {
      this.#guessesOfUser.count(userAtAddress);
      this.#guessesOfAddress.check(address);
      this.#guessesOfAddress.count(address);
      pending = this.passwords
        .verify(credentials.password, passwordHash, address)
        .then((isRight) => {
          (isRight ? this.#right : this.#wrong).set(digest, true);
          if (isRight) {
            this.#guessesOfUser.refund(userAtAddress);
            this.#guessesOfAddress.refund(address);
          }
          return isRight;
        })
        .finally(() => this.#pending.delete(digest));
      this.#pending.set(digest, pending);
    }
    return pending.then(conclude);
  }

  #digestOf(...parts: readonly (string | undefined)[]): string {
    return createHmac('sha256', this.#key).update(JSON.stringify(parts)).digest('base64');
  }
}
