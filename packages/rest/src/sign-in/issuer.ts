/**
 * The issuer of tokens as a browser's sign-in needs it: OpenID Connect with an authorization code and PKCE (RFC 7636).
 * The library is loaded with the first sign-in, because most servers never see one.
 */
import { MAX_ISSUER_RESPONSE_BYTES } from '@grevy/gateway';
import type { Runtime } from '@grevy/protocol';
import { fetchWithin } from '@grevy/runtime/memory';
import type { Configuration, ServerMetadata, TokenEndpointResponse } from 'openid-client';
import { ISSUER_TIMEOUT_S } from '../limits.js';

export interface IssuerSettings {
  /** Address below which the issuer's discovery document is. */
  readonly url: string;
  /** What the issuer calls itself, if its discovery document does not say it. */
  readonly name: string | undefined;
  /** For whom its access tokens must be. */
  readonly audience: string;
  readonly clientId: string;
  /** Undefined for a public client. */
  readonly clientSecret: string | undefined;
  readonly scopes: readonly string[];
}

/** What only the browser that began a sign-in can know. */
export interface SignInSecrets {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

export interface Tokens {
  readonly access: string;
  /** Undefined if the issuer gives none; then the session ends with the access token. */
  readonly refresh: string | undefined;
  readonly expiresInMs: number;
}

/** Of tokens that do not say when they expire. */
const DEFAULT_LIFE_S = 300;

export class Issuer {
  #known: Promise<Configuration> | undefined;

  constructor(
    private readonly settings: IssuerSettings,
    private readonly runtime: Runtime,
  ) {}

  /** Where the browser goes to sign in. Rejects while the issuer cannot be reached. */
  async begin(redirectUri: string): Promise<{ readonly url: URL; readonly secrets: SignInSecrets }> {
    const client = await import('openid-client');
    const configuration = await this.#configuration();
    const secrets = {
      state: client.randomState(),
      nonce: client.randomNonce(),
      verifier: client.randomPKCECodeVerifier(),
    };
    const url = client.buildAuthorizationUrl(configuration, {
      redirect_uri: redirectUri,
      scope: this.settings.scopes.join(' '),
      // Some issuers give tokens for an API only to who asks for it; others ignore this.
      audience: this.settings.audience,
      state: secrets.state,
      nonce: secrets.nonce,
      code_challenge: await client.calculatePKCECodeChallenge(secrets.verifier),
      code_challenge_method: 'S256',
    });
    return { url, secrets };
  }

  /** The tokens for the code in `address`, to which the issuer has sent the browser back. Rejects if it is not right. */
  async finish(address: URL, { state, nonce, verifier }: SignInSecrets): Promise<Tokens> {
    const client = await import('openid-client');
    const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier };
    const configuration = await this.#configuration();
    const { audience } = this.settings;
    return tokensOf(await client.authorizationCodeGrant(configuration, address, checks, { audience }));
  }

  /** New tokens. `ended` when the issuer gives none any more; rejects when it does not answer. */
  async renew(refresh: string): Promise<Tokens | 'ended'> {
    const client = await import('openid-client');
    try {
      const { audience } = this.settings;
      const answer = await client.refreshTokenGrant(await this.#configuration(), refresh, { audience });
      return { ...tokensOf(answer), refresh: answer.refresh_token ?? refresh };
    } catch (error) {
      if (error instanceof client.ResponseBodyError) return 'ended';
      throw error;
    }
  }

  #configuration(): Promise<Configuration> {
    this.#known ??= this.#discover().catch((error: unknown) => {
      this.#known = undefined;
      throw error;
    });
    return this.#known;
  }

  async #discover(): Promise<Configuration> {
    const client = await import('openid-client');
    const { url, name, clientId, clientSecret } = this.settings;
    const address = `${url.replace(/\/$/, '')}/.well-known/openid-configuration`;
    // The address for servers may differ from the one for browsers, so the name is taken from the document.
    const document = await this.#document(address);
    const configuration = new client.Configuration(
      { ...document, issuer: name ?? document.issuer },
      clientId,
      clientSecret,
      clientSecret === undefined ? client.None() : undefined,
    );
    configuration.timeout = ISSUER_TIMEOUT_S;
    configuration[client.customFetch] = (endpoint, { body = null, ...options }) =>
      fetchWithin(MAX_ISSUER_RESPONSE_BYTES, endpoint, { ...options, body });
    // oxlint-disable-next-line typescript/no-deprecated -- only who configures an address without TLS gets it
    if (url.startsWith('http:')) client.allowInsecureRequests(configuration);
    return configuration;
  }

  async #document(address: string): Promise<ServerMetadata> {
    const timeout = new AbortController();
    const timer = this.runtime.after(ISSUER_TIMEOUT_S * 1000, () => timeout.abort());
    try {
      const response = await fetchWithin(MAX_ISSUER_RESPONSE_BYTES, address, { signal: timeout.signal });
      if (!response.ok) throw new Error(`${address} answered with status ${response.status}`);
      return (await response.json()) as ServerMetadata;
    } finally {
      timer.cancel();
    }
  }
}

function tokensOf({ access_token, refresh_token, expires_in }: TokenEndpointResponse): Tokens {
  return {
    access: access_token,
    refresh: refresh_token,
    expiresInMs: (expires_in ?? DEFAULT_LIFE_S) * 1000,
  };
}
