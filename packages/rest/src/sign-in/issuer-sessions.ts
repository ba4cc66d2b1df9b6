/**
 * Signs a browser in at an OAuth token issuer. `/operate/sign-in` redirects the browser to the issuer, which sends it back with
 * an authorization code. The session stores the resulting tokens, and each request is authenticated as if it had carried them
 * (ADR 73).
 */
import { isRefusal, type SignInProblem } from '@grevy/api/sign-in-problems';
import {
  claimsOf,
  type GatewayServices,
  type Identified,
  type Logger,
  RefusalLog,
  textInClaim,
} from '@grevy/gateway';
import type { Runtime } from '@grevy/protocol';
import { PAGES_ROOT } from '../http/pages.js';
import type { PublicAddress } from '../http/public-address.js';
import { type Credentials, groupsClaimIn, rememberPerson, type TokenClaimSettings } from '../http/sign-in.js';
import { MAX_ID_TOKEN_HINT_LENGTH, REAUTHENTICATION_COOKIE_AGE_S, TOKEN_SESSION_IDLE_MS } from '../limits.js';
import { begunOf, cookiesToBegin, cookieToFinish } from './begun-sign-ins.js';
import { addedClaimsOf, ClaimSources, restrictionsOf } from './claim-sources.js';
import { cookieOf, cookieText, MAX_SPLIT_COOKIE_LENGTH } from './cookies.js';
import { Issuer, type IssuerSettings, type Renewal, type Tokens } from './issuer.js';
import { newSessionId, seal, sessionIdOf, unseal } from './seal.js';
import type { ReadSecret } from './session-secret.js';
import { causeOf, SignInFailure, signInProblemOf } from './sign-in-failure.js';
import {
  type BrowserRequest,
  type GenuineCookie,
  type IssuerSignOut,
  pageOf,
  type Session,
  sessionCookies,
  type SignInMethod,
} from './sign-in-method.js';
import { TokenRenewals, type TokenSession } from './token-renewals.js';

export interface BrowserSignInSettings extends IssuerSettings {
  /** The address of the server for browsers. If it is undefined, the address of each request is used. */
  readonly serverAddress: string | undefined;
  /** The redirect URI as it is registered at the issuer. `{baseUrl}` stands for the address of the server. */
  readonly redirectUri?: string | undefined;
  /** Where the issuer sends a browser after a sign-out. The default is the redirect URI, which the issuer is sure to accept. */
  readonly postLogoutUri?: string | undefined;
  /** Whether signing out ends the session at the issuer too; true by default. */
  readonly signsOutAtIssuer?: boolean;
}

const SIGN_IN = `${PAGES_ROOT}/sign-in`;
const SIGNED_IN = `${PAGES_ROOT}/signed-in`;
const BASE_URL = '{baseUrl}';
const SIGNED_OUT = 'grevy-signed-out';

export class IssuerSessions implements SignInMethod {
  readonly #issuer: Issuer;
  readonly #claimSources: ClaimSources;
  readonly #renewals: TokenRenewals;
  /** Where the issuer may send a browser back to. */
  readonly #returnPaths: ReadonlySet<string>;

  constructor(
    private readonly settings: BrowserSignInSettings & TokenClaimSettings,
    private readonly gateway: Pick<
      GatewayServices,
      'audit' | 'authenticate' | 'identity' | 'people' | 'settings' | 'tokenSignIn'
    >,
    private readonly readSecret: ReadSecret,
    private readonly logger: Logger,
    private readonly runtime: Runtime,
  ) {
    this.#issuer = new Issuer(settings, runtime);
    const log = new RefusalLog(
      logger,
      'The UserInfo endpoint has failed, so a session may lack names or groups',
      runtime,
    );
    const readUserInfo = (accessToken: string, subject: string) =>
      this.#issuer.userInfo(accessToken, subject).catch((error: unknown): undefined => {
        log.refused({ cause: causeOf(error) });
      });
    this.#claimSources = new ClaimSources(gateway, groupsClaimIn(gateway, settings), readUserInfo, runtime);
    this.#renewals = new TokenRenewals(
      (refreshToken) => this.#renew(refreshToken),
      this.#claimSources,
      runtime,
    );
    const configured = new URL(this.#redirectUri({ baseUrl: 'http://grevy' })).pathname;
    this.#returnPaths = new Set([SIGNED_IN, '/sso-callback', '/post-logout', configured]);
  }

  answer(request: BrowserRequest): Promise<void> | undefined {
    const { pathname } = request.url;
    if (request.incoming.request.method !== 'GET') return undefined;
    if (pathname === SIGN_IN) return this.#begin(request);
    // The request's path lacks the server's base path, but a configured redirect URI without `{baseUrl}` includes it. The path is
    // therefore compared both with and without the base path.
    const isReturn = [pathname, request.address.basePath + pathname].some((path) =>
      this.#returnPaths.has(path),
    );
    return isReturn ? this.#finish(request) : undefined;
  }

  async unseal(sealed: string): Promise<GenuineCookie | undefined> {
    const id = sessionIdOf(sealed);
    const presented = await unseal<TokenSession>(sealed, await this.readSecret());
    if (presented === undefined) return undefined;
    const { tokens } = this.#renewals.newest(id, presented);
    const nowMs = this.runtime.now();
    // A session ends when it has been idle for too long, even if its refresh token still works. Some issuers cannot revoke
    // refresh tokens. Without this timeout, the cookie of a signed-out session would stay valid, so the server would have to
    // remember the sign-out for ever.
    if (nowMs >= tokens.expiresAtMs + TOKEN_SESSION_IDLE_MS) return undefined;
    return {
      // A sign-out must be remembered for as long as any copy of the session cookie is valid. A copy that another gateway has
      // renewed has newer tokens and lives longer, so the idle timeout is added twice.
      forgetAtMs: Math.ceil(Math.max(nowMs, tokens.expiresAtMs)) + 2 * TOKEN_SESSION_IDLE_MS,
      open: () => this.#open(sealed, presented),
      endAtIssuer: (request) => this.#end(id, tokens, request),
    };
  }

  reauthenticationCookie(address: PublicAddress): string {
    return cookieText(
      SIGNED_OUT,
      { value: 'true', sameSite: 'Lax', maxAgeS: REAUTHENTICATION_COOKIE_AGE_S },
      address,
    );
  }

  async #open(sealed: string, presented: TokenSession): Promise<Session | undefined> {
    const id = sessionIdOf(sealed);
    const session = await this.#renewals.current(id, presented);
    if (session === undefined) return undefined;
    return {
      ...(await this.#credentialsOf(session)),
      sealed: session.renewals === presented.renewals ? sealed : await this.#seal(id, session),
    };
  }

  async #end(id: string, tokens: Tokens, { url, address }: BrowserRequest): Promise<IssuerSignOut> {
    this.#renewals.forget(id);
    const warn = (error: unknown): void => {
      this.logger.warn({ cause: causeOf(error) }, 'The issuer could not be told of a sign-out');
    };
    if (tokens.refresh !== undefined) void this.#issuer.revoke(tokens.refresh).catch(warn);
    if (this.settings.signsOutAtIssuer === false) return { location: undefined, staysSignedIn: true };
    const returnUri = this.settings.postLogoutUri?.replace(BASE_URL, () => address.baseUrl);
    const to = pageOf(url.searchParams.get('to'));
    // The ID token is sent as `id_token_hint`, because otherwise the issuer asks the user to confirm the sign-out. A very long
    // token is left out, because the issuer would reject the URL.
    const hint = (tokens.id?.length ?? 0) <= MAX_ID_TOKEN_HINT_LENGTH ? tokens.id : undefined;
    try {
      // An issuer that is down would leave the person on an error page, and let the next person at this browser in.
      await this.#issuer.probe();
      const location = await this.#issuer.signOutUrl(hint, returnUri ?? this.#redirectUri(address), to);
      return { location: location?.href, staysSignedIn: location === undefined };
    } catch (error) {
      warn(error);
      return { location: pageWith('providerSessionOpen', to, address), staysSignedIn: true };
    }
  }

  async #begin(request: BrowserRequest): Promise<void> {
    const to = pageOf(request.url.searchParams.get('to'));
    try {
      const { url, secrets } = await this.#issuer.begin(
        this.#redirectUri(request.address),
        hasSignedOut(request) || request.url.searchParams.get('account') === 'other',
      );
      redirect(request, url.href, cookiesToBegin({ ...secrets, to }, request));
    } catch (error) {
      this.#fail(request, to, error);
    }
  }

  async #finish(request: BrowserRequest): Promise<void> {
    const { url, address } = request;
    if (!url.searchParams.has('code') && !url.searchParams.has('error')) {
      // Without a code or an error, the browser is returning from a sign-out at the issuer.
      redirect(request, address.basePath + pageOf(url.searchParams.get('state')), []);
      return;
    }
    const begun = begunOf(request);
    if (begun === undefined) {
      this.#fail(
        request,
        PAGES_ROOT,
        new SignInFailure('expired', 'The browser has not begun it, or long ago.'),
      );
      return;
    }
    const to = pageOf(begun.to);
    try {
      const tokens = await this.#issuer.finish(new URL(url.search, this.#redirectUri(address)), begun);
      const session = await this.#sessionWith(tokens);
      const sealed = await this.#seal(newSessionId(), session);
      const credentials = await this.#credentialsOf(session);
      rememberPerson(credentials, this.gateway, this.settings, this.runtime.now());
      await this.gateway.audit.signedIn(credentials.identified.sender, request.peer.address);
      const cookies = [...sessionCookies(sealed, request), cookieToFinish(begun, request)];
      if (hasSignedOut(request))
        cookies.push(cookieText(SIGNED_OUT, { value: '', sameSite: 'Lax' }, address));
      redirect(request, address.basePath + to, cookies);
    } catch (error) {
      this.#fail(request, to, error);
    }
  }

  /** Creates a session from new tokens. With the method `oidc`, the ID token identifies the user if the access token cannot. */
  async #sessionWith(tokens: Tokens): Promise<TokenSession> {
    const proof = await this.#identify({ tokens, proof: 'access', renewals: 0 }).then(
      () => 'access' as const,
      (error: unknown) => {
        if (this.gateway.tokenSignIn !== undefined) return 'id' as const;
        throw error;
      },
    );
    return { tokens, proof, renewals: 0, supplement: await this.#claimSources.supplementFor(tokens, proof) };
  }

  /** Returns the credentials of a session. It rejects if the identifying token is invalid or names no user. */
  async #credentialsOf(session: TokenSession): Promise<Credentials> {
    const { tokens, proof, supplement } = session;
    return {
      identified: await this.#identify(session),
      token: tokens[proof] ?? '',
      idToken: tokens.id,
      supplement,
    };
  }

  async #identify({ tokens, proof, supplement }: TokenSession): Promise<Identified> {
    const token = tokens[proof] ?? '';
    const { tokenSignIn, authenticate } = this.gateway;
    if (tokenSignIn !== undefined) return tokenSignIn.identifyUser(token, proof, addedClaimsOf(supplement));
    const identified = await authenticate(`Bearer ${token}`);
    // Whoever signs in through a browser is a user. If authentication has classified the token as an OAuth client's, that is
    // corrected, and the token's `sub` claim becomes the username.
    const subject = identified.sender?.kind === 'client' ? textInClaim(claimsOf(token), 'sub') : undefined;
    return subject === undefined ? identified : { ...identified, sender: { kind: 'user', name: subject } };
  }

  /** Rejects if the session is too large for a browser's cookies. */
  async #seal(id: string, session: TokenSession): Promise<string> {
    const { tokens, proof } = session;
    const secret = await this.readSecret();
    const whole = await seal(id, session, secret);
    if (whole.length <= MAX_SPLIT_COOKIE_LENGTH) return whole;
    const needed = { ...tokens, ...(proof === 'access' ? { id: undefined } : { access: '' }) };
    const sealed = await seal(id, { ...session, tokens: needed }, secret);
    if (sealed.length <= MAX_SPLIT_COOKIE_LENGTH) return sealed;
    const restrictions = restrictionsOf(session.supplement);
    if (session.supplement?.claims.length !== restrictions?.claims.length) {
      this.logger.warn(
        {},
        'A session has only the claims of one token, because its cookies are too small for more',
      );
      return this.#seal(id, { ...session, supplement: restrictions });
    }
    throw new SignInFailure(
      'oversized',
      `The tokens take ${sealed.length} bytes in cookies, but ${MAX_SPLIT_COOKIE_LENGTH} are the limit. ` +
        'Let the issuer put fewer claims into them.',
    );
  }

  async #renew(refreshToken: string): Promise<Renewal> {
    const renewal = await this.#issuer.renew(refreshToken);
    if (renewal.kind === 'postponed') {
      this.logger.warn(
        { cause: causeOf(renewal.cause) },
        'A session could not be renewed; it is tried again',
      );
    }
    return renewal;
  }

  #redirectUri({ baseUrl }: Pick<PublicAddress, 'baseUrl'>): string {
    return (this.settings.redirectUri ?? BASE_URL + SIGNED_IN).replace(BASE_URL, () => baseUrl);
  }

  #fail(request: BrowserRequest, to: string, error: unknown): void {
    const problem = signInProblemOf(error);
    this.logger.warn({ cause: causeOf(error) }, 'A sign-in to the monitor has failed');
    if (isRefusal(problem))
      this.gateway.audit.signInFailed(undefined, 'The issuer has given no valid token', request.peer.address);
    redirect(request, pageWith(problem, to, request.address), []);
  }
}

/** Returns the address of a page that asks for a sign-in, and explains the problem. */
function pageWith(problem: SignInProblem, to: string, { basePath }: PublicAddress): string {
  const page = new URL(to, 'http://grevy');
  page.searchParams.set('sign-in', problem);
  return basePath + page.pathname + page.search;
}

function hasSignedOut({ incoming }: BrowserRequest): boolean {
  return cookieOf(incoming.request.headers, SIGNED_OUT) !== undefined;
}

function redirect({ incoming }: BrowserRequest, location: string, cookies: string[]): void {
  incoming.response.writeHead(302, { location, 'cache-control': 'no-store', 'set-cookie': cookies }).end();
}
