/**
 * The OpenID Connect client for browser sign-ins, which uses an authorization code with PKCE (RFC 7636). The library is loaded on
 * the first sign-in, because most servers never have one.
 */
import {
  claimsOf,
  type IssuerNames,
  issuerNamesOf,
  MAX_ISSUER_RESPONSE_BYTES,
  textInClaim,
  WrongClaimError,
} from '@grevy/gateway';
import type { Runtime } from '@grevy/protocol';
import { fetchWithin, retryAfterMsOf } from '@grevy/runtime/outgoing';
import type { Configuration, CustomFetch, ServerMetadata, TokenEndpointResponse } from 'openid-client';
import {
  ISSUER_PROBE_TIMEOUT_MS,
  ISSUER_TIMEOUT_S,
  MAX_RENEWAL_BACKOFF_MS,
  MIN_RENEWAL_BACKOFF_MS,
  USER_INFO_TIMEOUT_S,
} from '../limits.js';
import { SignInFailure } from './sign-in-failure.js';

export type ClientAuthentication = 'client_secret_basic' | 'client_secret_post';

export interface IssuerSettings {
  /** Address below which the issuer's discovery document is; undefined if `endpoints` has the addresses. */
  readonly url: string | undefined;
  readonly endpoints?: IssuerEndpoints | undefined;
  /** The accepted names of the issuer, in addition to the name in its discovery document. */
  readonly name: IssuerNames;
  /** The audience to request for access tokens, or undefined to request none. */
  readonly audience: string | undefined;
  readonly clientId: string;
  /** The client secret, or undefined for a public client. */
  readonly clientSecret: string | undefined;
  /** The method of sending the client secret that is tried first. If it is undefined, the discovery document decides. */
  readonly clientAuthentication?: ClientAuthentication | undefined;
  readonly scopes: readonly string[];
  /** Whether the UserInfo endpoint is asked for claims that the tokens lack; true by default. */
  readonly readsUserInfo?: boolean;
  /** Further parameters of the authorization request. */
  readonly parameters?: Readonly<Record<string, string>> | undefined;
}

export interface IssuerEndpoints {
  readonly authorization: string;
  readonly token: string;
  readonly endSession: string | undefined;
}

/** The secrets that only the browser which began a sign-in knows. */
export interface SignInSecrets {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

export interface Tokens {
  readonly access: string;
  /** The refresh token, or undefined if the issuer gives none, in which case the session ends with the access token. */
  readonly refresh: string | undefined;
  readonly id: string | undefined;
  /** The time at which the access token or the ID token expires, whichever is earlier, in epoch milliseconds. */
  readonly expiresAtMs: number;
}

export type Renewal =
  | { readonly kind: 'renewed'; readonly tokens: Tokens }
  | { readonly kind: 'ended' }
  | { readonly kind: 'postponed'; readonly retryAfterMs: number; readonly cause: unknown };

/** The outcome of a request to the token endpoint. `reply` is undefined if the issuer did not respond, or was not asked. */
type Grant =
  | { readonly tokens: Tokens }
  | { readonly error: unknown; readonly reply: Response | undefined; readonly body: object };

/** The assumed lifetime of a token that does not state its expiry, in seconds. */
const DEFAULT_LIFE_S = 300;

/** The statuses with which issuers refuse a token. Auth0 uses 403. */
const REFUSALS = [400, 401, 403];

/** The OAuth error codes for temporary failures. They do not mean that the refresh token is invalid. */
const TEMPORARY_ERRORS = ['temporarily_unavailable', 'server_error', 'slow_down', 'too_many_requests'];

const library = () => import('openid-client');

export class Issuer {
  #metadata: Promise<ServerMetadata> | undefined;
  /** The method of sending the client secret that has last worked. */
  #clientAuthentication: ClientAuthentication | undefined;

  constructor(
    private readonly settings: IssuerSettings,
    private readonly runtime: Runtime,
  ) {
    this.#clientAuthentication = settings.clientAuthentication;
  }

  /**
   * Begins a sign-in, and returns the URL to which the browser is sent. It rejects while the issuer is unreachable.
   * @param reauthenticates whether the issuer has to ask for credentials even if it has a session (OpenID Connect Core 1.0,
   * §3.1.2.1)
   */
  async begin(
    redirectUri: string,
    reauthenticates: boolean,
  ): Promise<{ readonly url: URL; readonly secrets: SignInSecrets }> {
    const client = await library();
    const secrets = {
      state: client.randomState(),
      nonce: client.randomNonce(),
      verifier: client.randomPKCECodeVerifier(),
    };
    const url = client.buildAuthorizationUrl(await this.#configuration(), {
      ...this.#audience,
      ...this.settings.parameters,
      ...(reauthenticates && { prompt: 'login' }),
      redirect_uri: redirectUri,
      scope: [...new Set(['openid', ...this.settings.scopes])].join(' '),
      state: secrets.state,
      nonce: secrets.nonce,
      code_challenge: await client.calculatePKCECodeChallenge(secrets.verifier),
      code_challenge_method: 'S256',
    });
    return { url, secrets };
  }

  /**
   * Exchanges the code in `address`, the URL to which the issuer has redirected the browser, for tokens. It rejects if the code
   * or the response is invalid.
   */
  async finish(address: URL, { state, nonce, verifier }: SignInSecrets): Promise<Tokens> {
    const client = await library();
    const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier };
    const grant = await this.#grant(
      (configuration) => client.authorizationCodeGrant(configuration, address, checks, this.#audience),
      address.searchParams.get('iss') ?? undefined,
    );
    if ('tokens' in grant) return grant.tokens;
    const code = address.searchParams.get('error') ?? textInClaim(grant.body, 'error') ?? '';
    if (isUnanswered(grant.error) || (grant.reply?.status ?? 0) >= 500 || TEMPORARY_ERRORS.includes(code))
      throw outage(grant.error);
    if (code === 'access_denied')
      throw new SignInFailure('denied', 'The issuer has denied the sign-in', { cause: grant.error });
    // A wrong issuer name gets its own error, because the library's message shows neither the expected nor the actual name.
    const claimed =
      textInClaim(claimsOf(textInClaim(grant.body, 'id_token') ?? ''), 'iss') ??
      address.searchParams.get('iss');
    const names = await this.#names();
    if (claimed === null || names === undefined || names.includes(claimed)) throw grant.error;
    throw new WrongClaimError('iss', `one of ${JSON.stringify(names)}`, claimed);
  }

  /** Renews the tokens with a refresh token. The promise never rejects. */
  async renew(refreshToken: string): Promise<Renewal> {
    const client = await library();
    const grant = await this.#grant((configuration) =>
      client.refreshTokenGrant(configuration, refreshToken, this.#audience),
    ).catch((error: unknown): Grant => ({ error, reply: undefined, body: {} }));
    if ('tokens' in grant) return { kind: 'renewed', tokens: grant.tokens };
    const { error, reply, body } = grant;
    const code = textInClaim(body, 'error');
    const isRefused = REFUSALS.includes(reply?.status ?? 0) && code !== undefined;
    if (isRefused && !TEMPORARY_ERRORS.includes(code)) return { kind: 'ended' };
    const askedMs = retryAfterMsOf((name) => reply?.headers.get(name)) ?? 0;
    const retryAfterMs = Math.min(Math.max(askedMs, MIN_RENEWAL_BACKOFF_MS), MAX_RENEWAL_BACKOFF_MS);
    return { kind: 'postponed', retryAfterMs, cause: error };
  }

  /**
   * Returns the claims from the UserInfo endpoint, or none if the issuer has no endpoint for this token. It rejects if the
   * endpoint fails or describes another subject.
   */
  async userInfo(accessToken: string, subject: string): Promise<object> {
    if (this.settings.readsUserInfo === false || (await this.#known()).userinfo_endpoint === undefined)
      return {};
    const client = await library();
    const configuration = await this.#configuration();
    let status = 0;
    configuration.timeout = USER_INFO_TIMEOUT_S;
    configuration[client.customFetch] = async (...call) => {
      const reply = await limitedFetch(...call);
      status = reply.status;
      return reply;
    };
    return client.fetchUserInfo(configuration, accessToken, subject).catch((error: unknown) => {
      // Many issuers reject a token at the UserInfo endpoint if they have issued it for an API.
      if (REFUSALS.includes(status)) return {};
      throw error;
    });
  }

  /** Rejects unless the issuer responds. The endpoints for browsers are not tried, because the server may be unable to reach them. */
  async probe(): Promise<void> {
    const address = this.settings.endpoints?.token ?? this.#discoveryUrl;
    const { status } = await fetchWithin(MAX_ISSUER_RESPONSE_BYTES, address, {
      timeoutMs: ISSUER_PROBE_TIMEOUT_MS,
    });
    if (status >= 500) throw new Error(`${address} answered with status ${status}`);
  }

  get #discoveryUrl(): string {
    return `${(this.settings.url ?? '').replace(/\/$/, '')}/.well-known/openid-configuration`;
  }

  /** Makes a refresh token useless, if the issuer offers that (RFC 7009). */
  async revoke(refreshToken: string): Promise<void> {
    if ((await this.#known()).revocation_endpoint === undefined) return;
    const client = await library();
    await client.tokenRevocation(await this.#configuration(), refreshToken, {
      token_type_hint: 'refresh_token',
    });
  }

  /**
   * Returns the URL at which a browser ends its session at the issuer (RP-Initiated Logout 1.0), or undefined if there is none.
   */
  async signOutUrl(idToken: string | undefined, returnUri: string, state: string): Promise<URL | undefined> {
    if ((await this.#known()).end_session_endpoint === undefined) return undefined;
    const client = await library();
    return client.buildEndSessionUrl(await this.#configuration(), {
      ...(idToken === undefined ? {} : { id_token_hint: idToken }),
      post_logout_redirect_uri: returnUri,
      state,
    });
  }

  /** The `audience` parameter. Some issuers need it to issue tokens for an API, and the others ignore it. */
  get #audience(): Readonly<Record<string, string>> {
    const { audience } = this.settings;
    return audience === undefined ? {} : { audience };
  }

  /**
   * Requests tokens, and tries the other method of sending the secret if the first is rejected. The discovery document does not
   * say which one the client is registered for.
   */
  async #grant(request: TokenRequest, issuerName?: string): Promise<Grant> {
    const first = await this.#preferredAuthentication();
    const grant = await this.#grantWith(first, request, issuerName);
    if ('tokens' in grant || this.settings.clientSecret === undefined) return grant;
    if (grant.reply?.status !== 401 && textInClaim(grant.body, 'error') !== 'invalid_client') return grant;
    const other = first === 'client_secret_post' ? 'client_secret_basic' : 'client_secret_post';
    const second = await this.#grantWith(other, request, issuerName);
    if ('tokens' in second) this.#clientAuthentication = other;
    return second;
  }

  /**
   * Requests tokens with one client authentication method. The library validates the ID token against a single issuer name. If
   * the token has another of the accepted names, the same response is validated again with that name.
   */
  async #grantWith(
    authentication: ClientAuthentication,
    request: TokenRequest,
    issuerName?: string,
  ): Promise<Grant> {
    const client = await library();
    let reply: Response | undefined;
    const attempt = async (name: string | undefined): Promise<Grant> => {
      const configuration = await this.#configuration(name, authentication);
      configuration[client.customFetch] = async (...call) => (reply ??= await limitedFetch(...call)).clone();
      try {
        return { tokens: this.#tokensOf(await request(configuration)) };
      } catch (error) {
        const body: unknown = await reply
          ?.clone()
          .json()
          .catch(() => undefined);
        return { error, reply, body: body ?? {} };
      }
    };
    const grant = await attempt(issuerName);
    const idToken = 'body' in grant ? textInClaim(grant.body, 'id_token') : undefined;
    return idToken === undefined ? grant : attempt(textInClaim(claimsOf(idToken), 'iss'));
  }

  async #preferredAuthentication(): Promise<ClientAuthentication> {
    const supported = (await this.#known()).token_endpoint_auth_methods_supported ?? [];
    const suggested = supported.includes('client_secret_post') ? 'client_secret_post' : 'client_secret_basic';
    return this.#clientAuthentication ?? suggested;
  }

  /**
   * Returns the OpenID client's configuration for this issuer.
   * @param claimedName the issuer name that the client should expect in `iss`. It is ignored unless it is one of the accepted
   * names.
   */
  async #configuration(claimedName?: string, authentication?: ClientAuthentication): Promise<Configuration> {
    const client = await library();
    const { url, clientId, clientSecret } = this.settings;
    const metadata = await this.#known();
    const isAccepted = claimedName !== undefined && (await this.#names())?.includes(claimedName) !== false;
    const isPost = (authentication ?? (await this.#preferredAuthentication())) === 'client_secret_post';
    const withSecret = isPost ? client.ClientSecretPost : client.ClientSecretBasic;
    const configuration = new client.Configuration(
      { ...metadata, issuer: isAccepted ? claimedName : metadata.issuer },
      clientId,
      undefined,
      clientSecret === undefined ? client.None() : withSecret(clientSecret),
    );
    configuration.timeout = ISSUER_TIMEOUT_S;
    configuration[client.customFetch] = limitedFetch;
    const configured = [url, ...Object.values<string | undefined>({ ...this.settings.endpoints })];
    // oxlint-disable-next-line typescript/no-deprecated -- only who configures an address without TLS gets it
    if (configured.some((each) => each?.startsWith('http:'))) client.allowInsecureRequests(configuration);
    return configuration;
  }

  /**
   * Returns the accepted values of the claim `iss`. Returns undefined if there is neither a discovery document nor a configured
   * name. In that case, any issuer name is accepted if the token's signature is valid.
   */
  async #names(): Promise<readonly string[] | undefined> {
    const configured = issuerNamesOf(this.settings.name);
    if (this.settings.url === undefined && configured.length === 0) return undefined;
    return [...configured, ...issuerNamesOf((await this.#known()).issuer)];
  }

  #known(): Promise<ServerMetadata> {
    this.#metadata ??= this.#discover().catch((error: unknown) => {
      this.#metadata = undefined;
      throw outage(error);
    });
    return this.#metadata;
  }

  async #discover(): Promise<ServerMetadata> {
    const { endpoints } = this.settings;
    if (endpoints !== undefined) return metadataOf(endpoints);
    const address = this.#discoveryUrl;
    const timeoutMs = ISSUER_TIMEOUT_S * 1000;
    const response = await fetchWithin(MAX_ISSUER_RESPONSE_BYTES, address, { timeoutMs });
    if (!response.ok) throw new Error(`${address} answered with status ${response.status}`);
    return (await response.json()) as ServerMetadata;
  }

  #tokensOf({ access_token, refresh_token, id_token, expires_in }: TokenEndpointResponse): Tokens {
    const { exp = Infinity }: { exp?: number } = claimsOf(id_token ?? '');
    const expiresAtMs = Math.min(this.runtime.now() + (expires_in ?? DEFAULT_LIFE_S) * 1000, exp * 1000);
    return { access: access_token, refresh: refresh_token, id: id_token, expiresAtMs };
  }
}

type TokenRequest = (configuration: Configuration) => Promise<TokenEndpointResponse>;

const limitedFetch: CustomFetch = (endpoint, { body = null, ...options }) =>
  fetchWithin(MAX_ISSUER_RESPONSE_BYTES, endpoint, { ...options, body }).catch((error: unknown) => {
    throw outage(error);
  });

function outage(cause: unknown): SignInFailure {
  return new SignInFailure('unreachable', 'The issuer is unavailable', { cause });
}

/** Whether a request of the library got no response. The library wraps the error of `limitedFetch` in its own. */
function isUnanswered(error: unknown): boolean {
  return error instanceof SignInFailure || (error instanceof Error && isUnanswered(error.cause));
}

function metadataOf({ authorization, token, endSession }: IssuerEndpoints): ServerMetadata {
  return {
    issuer: new URL(authorization).origin,
    authorization_endpoint: authorization,
    token_endpoint: token,
    id_token_signing_alg_values_supported: ['RS', 'PS', 'ES'].flatMap((family) =>
      [256, 384, 512].map((bits) => `${family}${bits}`),
    ),
    ...(endSession === undefined ? {} : { end_session_endpoint: endSession }),
  };
}
