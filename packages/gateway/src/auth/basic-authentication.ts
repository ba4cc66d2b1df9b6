/** Authentication method `basic`: the caller is a stored user who knows the password (RFC 7617, spec 32 §2). */
import type { User } from '@grevy/identity';
import type { Runtime } from '@grevy/protocol';
import type { Identified, Peer } from '../caller.js';
import type { PasswordHashing } from '../identity/passwords.js';
import type { Logger } from '../logger.js';
import { RefusalLog } from '../refusal-log.js';
import { credentialsInvalid, credentialsMissing } from './errors.js';
import type { KnownCallers, Proven } from './known-callers.js';
import { type Credentials, PasswordChecks } from './password-checks.js';

const BASIC = /^basic +(\S+) *$/i;
const IN_PROCESS: Peer = { address: 'this process', connection: {} };

/** The part of basic authentication that the sign-in of the web pages uses. */
export interface PasswordSignIn {
  /** Throws or rejects with a `GrpcError` unless the password is the user's. */
  check(credentials: Credentials, peer: Peer): User | Promise<User>;
  userNamed(username: string): Promise<User | undefined>;
  hasUsers(): Promise<boolean>;
  identify(user: User): Identified;
}

interface AdmittedCall {
  readonly authorization: string | undefined;
  readonly address: string;
  readonly user: User;
}

export class BasicAuthentication implements PasswordSignIn {
  readonly #passwords: PasswordChecks;
  readonly #log: RefusalLog;
  readonly #proven = new WeakMap<User, Proven>();
  /**
   * The last admitted call of each connection. A call with the same credentials skips the password check, until the stored user
   * changes.
   */
  readonly #lastCalls = new WeakMap<object, AdmittedCall>();

  constructor(
    private readonly callers: KnownCallers,
    logger: Logger,
    runtime: Runtime,
    hashing?: PasswordHashing,
  ) {
    this.#passwords = new PasswordChecks(runtime, hashing);
    this.#log = new RefusalLog(logger, 'A username or a password was wrong', runtime);
  }

  authenticate(authorization: string | undefined, peer = IN_PROCESS): Identified | Promise<Identified> {
    const { connection, address } = peer;
    const last = this.#lastCalls.get(connection);
    if (
      last?.address === address &&
      last.authorization === authorization &&
      this.callers.isCurrent(last.user)
    )
      return this.identify(last.user);
    // The credentials differ from the ones cached for this connection, so the cache entry is dropped. Behind a proxy, several
    // clients share a connection. If the entry stayed, an attacker could guess another user's password against the cache, which
    // has no rate limit.
    this.#lastCalls.delete(connection);
    const admit = (user: User): Identified => {
      this.#lastCalls.set(connection, { authorization, address, user });
      return this.identify(user);
    };
    const checked = this.check(credentialsOf(authorization), peer);
    return 'then' in checked ? checked.then(admit) : admit(checked);
  }

  check(credentials: Credentials, peer: Peer): User | Promise<User> {
    return this.callers.whenAvailable(() => {
      const user = this.callers.userNamed(credentials.username);
      const isRight = this.#passwords.isRight(credentials, user?.passwordHash, peer);
      if (typeof isRight === 'boolean') return this.#conclude(isRight, user, peer);
      // The password check is asynchronous, and the user may have been changed or created meanwhile. If the stored hash is no
      // longer the one that was checked, the check is repeated.
      const conclude = (result: boolean): User | Promise<User> => {
        const current = this.callers.userNamed(credentials.username);
        const isSame = current?.passwordHash === user?.passwordHash;
        return isSame ? this.#conclude(result, current, peer) : this.check(credentials, peer);
      };
      return isRight.then((result) =>
        result ? conclude(true) : this.callers.whenCurrent(() => conclude(false)),
      );
    });
  }

  async userNamed(username: string): Promise<User | undefined> {
    return this.callers.whenAvailable(() => this.callers.userNamed(username));
  }

  async hasUsers(): Promise<boolean> {
    return this.callers.whenAvailable(() => this.callers.hasUsers());
  }

  identify(user: User): Identified {
    let proven = this.#proven.get(user);
    if (proven === undefined) {
      const { username, name, email, passwordHash } = user;
      proven = {
        sender: { kind: 'user', name: username },
        displayName: name === '' ? undefined : name,
        email: email === '' ? undefined : email,
        passwordHash,
      };
      this.#proven.set(user, proven);
    }
    return this.callers.identify(proven);
  }

  #conclude(isRight: boolean, user: User | undefined, { address }: Peer): User {
    if (isRight && user !== undefined) return user;
    // The username is logged only if such a user exists, because people sometimes type their password into the name field.
    this.#log.refused({ username: user?.username, peer: address });
    throw credentialsInvalid();
  }
}

function credentialsOf(authorization = ''): Credentials {
  const [, encoded = ''] = BASIC.exec(authorization) ?? [];
  const bytes = Buffer.from(encoded, 'base64');
  const utf8 = bytes.toString();
  // Browsers' `btoa` and Python's `requests` encode in Latin-1.
  const text = utf8.includes('\uFFFD') ? bytes.toString('latin1') : utf8;
  const colon = text.indexOf(':');
  if (colon < 0) throw credentialsMissing();
  return { username: text.slice(0, colon), password: text.slice(colon + 1) };
}
