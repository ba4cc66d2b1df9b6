/**
 * Sign-in with a password, by `POST /login` (ADR 73). The key that encrypts a session is derived from the user's password hash,
 * so the session ends when the password changes or the user is deleted. The key also depends on the session secret. Otherwise
 * anyone with a backup, which contains the hashes, could forge a session.
 */
import type { AuditReporter, Peer, PasswordSignIn } from '@grevy/gateway';
import type { ChangedPassword } from '@grevy/gateway/commands/change-own-password';
import type { User } from '@grevy/identity';
import type { Runtime } from '@grevy/protocol';
import { formFields } from '../http/request-body.js';
import { refusalOfOrigin } from '../http/site-guard.js';
import { MAX_SIGN_IN_FORM_BYTES, PASSWORD_SESSION_MS } from '../limits.js';
import { badRequest, problemOf } from '../problem.js';
import { keyIdOf, newSessionId, seal, sessionIdOf, unseal } from './seal.js';
import type { ReadSecret } from './session-secret.js';
import {
  type BrowserRequest,
  type GenuineCookie,
  sessionCookies,
  type SignInMethod,
} from './sign-in-method.js';

const LOGIN = '/login';

interface Content {
  readonly expiresAtMs: number;
}

export class PasswordSessions implements SignInMethod {
  constructor(
    private readonly passwords: PasswordSignIn,
    private readonly audit: AuditReporter,
    private readonly readSecret: ReadSecret,
    private readonly runtime: Runtime,
  ) {}

  answer(request: BrowserRequest): Promise<void> | undefined {
    const isLogin = request.incoming.request.method === 'POST' && request.url.pathname === LOGIN;
    return isLogin ? this.#signIn(request) : undefined;
  }

  async unseal(sealed: string): Promise<GenuineCookie | undefined> {
    const username = await keyIdOf(sealed);
    const user = username === undefined ? undefined : await this.passwords.userNamed(username);
    // An unknown user goes through the same steps as an invalid seal, so the response time does not reveal which users exist.
    const content = await unseal<Content>(sealed, await this.#secretOf(user));
    if (user === undefined || content === undefined) return undefined;
    const { expiresAtMs } = content;
    if (this.runtime.now() >= expiresAtMs) return undefined;
    const identified = { ...this.passwords.identify(user), expiresAtMs };
    return { forgetAtMs: expiresAtMs, open: () => ({ identified, sealed }) };
  }

  /**
   * Encrypts a session again after the user's password has changed. The session keeps its ID and its expiry, so a sign-out still
   * applies to it.
   */
  async reseal(sealed: string, { before, after }: ChangedPassword): Promise<string | undefined> {
    const content = await unseal<Content>(sealed, await this.#secretOf(before));
    return content && seal(sessionIdOf(sealed), content, await this.#secretOf(after), after.username);
  }

  async #signIn(browserRequest: BrowserRequest): Promise<void> {
    const { request, response } = browserRequest.incoming;
    const refusal = refusalOfOrigin(request.headers, browserRequest.address);
    if (refusal !== undefined) throw refusal;
    const body = await browserRequest.incoming.readBody(MAX_SIGN_IN_FORM_BYTES).catch(() => '');
    const form = formFields(body, 'The form');
    const [username, password] = [form.get('username'), form.get('password')];
    if (username === null || password === null) {
      throw badRequest(
        `Expected a URL-encoded form of at most ${MAX_SIGN_IN_FORM_BYTES} bytes, with a username and a password.`,
      );
    }
    const user = await this.#check(username, password, browserRequest.peer);
    const content: Content = { expiresAtMs: this.runtime.now() + PASSWORD_SESSION_MS };
    const sealed = await seal(newSessionId(), content, await this.#secretOf(user), user.username);
    await this.audit.signedIn({ kind: 'user', name: user.username }, browserRequest.peer.address);
    response.writeHead(204, { 'set-cookie': sessionCookies(sealed, browserRequest) }).end();
  }

  async #check(username: string, password: string, peer: Peer): Promise<User> {
    try {
      return await this.passwords.check({ username, password }, peer);
    } catch (error) {
      const { status, message } = problemOf(error);
      if (status === 401 || status === 429)
        this.audit.signInFailed((await this.passwords.userNamed(username))?.username, message, peer.address);
      throw error;
    }
  }

  async #secretOf(user: User | undefined): Promise<string> {
    return JSON.stringify([user?.passwordHash, await this.readSecret()]);
  }
}
