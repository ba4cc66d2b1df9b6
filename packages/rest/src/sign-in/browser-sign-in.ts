/** The sessions of browsers, however they have signed in. A session is a sealed cookie, so any gateway serves it (ADR 73). */
import type { GatewayServices, Identified } from '@grevy/gateway';
import type { ChangedPassword } from '@grevy/gateway/commands/change-own-password';
import { PAGES_ROOT } from '../http/pages.js';
import type { TokenClaimSettings } from '../http/sign-in.js';
import { refusalOfOrigin } from '../http/site-guard.js';
import type { RestServices } from '../rest-services.js';
import { type BrowserSignInSettings, IssuerSessions } from './issuer-sessions.js';
import { PasswordSessions } from './password-sessions.js';
import { sessionIdOf } from './seal.js';
import { type ReadSecret, type SessionSecretSettings, secretSinceRestore } from './session-secret.js';
import {
  type BrowserRequest,
  sealedSessionOf,
  type Session,
  sessionCookies,
  type SignInMethod,
} from './sign-in-method.js';

const SIGN_OUT = `${PAGES_ROOT}/sign-out`;

export interface SessionSettings extends SessionSecretSettings {
  /** How people sign in at an issuer of tokens; undefined if they cannot. */
  readonly browserSignIn?: BrowserSignInSettings | undefined;
}

export class BrowserSignIn {
  private constructor(
    private readonly method: SignInMethod,
    private readonly signOuts: GatewayServices['signOuts'],
  ) {}

  /** Creates the browser sign-in for these settings, or returns undefined if nobody can sign in with a browser. */
  static of(
    { gateway, installationSecret, logger, runtime }: RestServices,
    settings: SessionSettings & TokenClaimSettings,
  ): BrowserSignIn | undefined {
    const { browserSignIn, sessionSecret } = settings;
    const { passwordSignIn, signOuts } = gateway;
    const secretOr = (given: string | undefined): ReadSecret =>
      secretSinceRestore(given === undefined ? installationSecret : () => given, gateway.bus);
    if (passwordSignIn !== undefined) {
      return new BrowserSignIn(
        new PasswordSessions(passwordSignIn, gateway.audit, secretOr(sessionSecret), runtime),
        signOuts,
      );
    }
    if (browserSignIn === undefined) return undefined;
    const readSecret = secretOr(sessionSecret ?? browserSignIn.clientSecret);
    return new BrowserSignIn(
      new IssuerSessions({ ...settings, ...browserSignIn }, gateway, readSecret, logger, runtime),
      signOuts,
    );
  }

  /**
   * Handles a sign-in or sign-out request, and returns undefined for any other request. The promise rejects with the error to
   * send.
   */
  answer(request: BrowserRequest): Promise<void> | undefined {
    const isSignOut = request.incoming.request.method === 'POST' && request.url.pathname === SIGN_OUT;
    return isSignOut ? this.#signOut(request) : this.method.answer(request);
  }

  /**
   * Returns the request's session, or undefined if it has none. If the session was renewed, the new cookies are set on the
   * response.
   */
  async sessionOf(browserRequest: BrowserRequest): Promise<Session | undefined> {
    const { request, response } = browserRequest.incoming;
    const sealed = sealedSessionOf(request.headers);
    if (sealed === undefined) return undefined;
    const id = sessionIdOf(sealed);
    const cookie = await this.method.unseal(sealed);
    const session = cookie === undefined || (await this.signOuts.has(id)) ? undefined : await cookie.open();
    if (session === undefined) return undefined;
    if (session.sealed !== sealed) {
      // The person may have signed out during the renewal, and must not get a cookie again.
      if (await this.signOuts.has(id)) return undefined;
      response.setHeader('set-cookie', sessionCookies(session.sealed, browserRequest));
    }
    return { ...session, identified: this.#untilSignOut(id, session.identified) };
  }

  /**
   * Returns the cookies that keep this request's session alive after a password change, which ends all other sessions of the
   * user.
   */
  async cookiesAfter(change: ChangedPassword, browserRequest: BrowserRequest): Promise<string[]> {
    const sealed = sealedSessionOf(browserRequest.incoming.request.headers);
    const resealed = sealed === undefined ? undefined : await this.method.reseal?.(sealed, change);
    return resealed === undefined ? [] : sessionCookies(resealed, browserRequest);
  }

  /** Extends the identity so that its long-running calls end when the session is signed out. */
  #untilSignOut(sessionId: string, identified: Identified): Identified {
    return {
      ...identified,
      onAccessChange: (listener) => {
        const stops = [identified.onAccessChange?.(listener), this.signOuts.onSignOut(sessionId, listener)];
        return () => stops.forEach((stop) => stop?.());
      },
    };
  }

  async #signOut(browserRequest: BrowserRequest): Promise<void> {
    const { request, response } = browserRequest.incoming;
    const refusal = refusalOfOrigin(request.headers, browserRequest.address);
    if (refusal !== undefined) throw refusal;
    const sealed = sealedSessionOf(request.headers) ?? '';
    const cookie = await this.method.unseal(sealed);
    if (cookie !== undefined) await this.signOuts.add(sessionIdOf(sealed), cookie.forgetAtMs);
    const { location, staysSignedIn = true } = (await cookie?.endAtIssuer?.(browserRequest)) ?? {};
    // The location is sent with status 204, and the web page navigates to it. A real redirect would only redirect the page's
    // `fetch` call, and not the browser window.
    if (location !== undefined) response.setHeader('location', location);
    const marker = staysSignedIn ? this.method.reauthenticationCookie?.(browserRequest.address) : undefined;
    response.writeHead(204, { 'set-cookie': sessionCookies('', browserRequest).concat(marker ?? []) }).end();
  }
}
