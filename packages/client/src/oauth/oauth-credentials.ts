/**
 * The OAuth client credentials flow (RFC 6749, section 4.4). The access token is cached in memory and in a file, and is renewed
 * when it expires or the gateway rejects it.
 *
 * Invariant: at most one token request is in flight.
 */
import { messageOf } from '@grevy/protocol/message-of';
import { fetchWithin, HttpFailure } from '@grevy/runtime/outgoing';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import type { CredentialsProvider } from '../credentials-provider.js';
import type { GatewayError } from '../gateway-error.js';
import { DEFAULT_TOKEN_LIFETIME_MS, MAX_TOKEN_RESPONSE_BYTES, TOKEN_EXPIRY_MARGIN_MS } from '../limits.js';
import { TokenCache, type AccessToken } from './token-cache.js';
import { TokenError } from './token-error.js';

export interface OAuthSettings {
  readonly clientId: string;
  readonly clientSecret: string;
  readonly audience: string;
  readonly scope: string | undefined;
  readonly authorizationUrl: string;
  /** The token cache file, or undefined to keep tokens only in memory. */
  readonly cacheFile: string | undefined;
  readonly timeoutMs: number;
  /** Receives the error if a token cannot be written to the cache file. */
  readonly onError: (error: unknown) => void;
}

export class OAuthCredentials implements CredentialsProvider {
  readonly #cache: TokenCache | undefined;
  #token: AccessToken | undefined;
  #pending: Promise<AccessToken> | undefined;
  #isCacheRead = false;

  constructor(private readonly settings: OAuthSettings) {
    const { cacheFile, authorizationUrl, clientId, scope } = settings;
    if (cacheFile !== undefined) this.#cache = new TokenCache(cacheFile, [authorizationUrl, clientId, scope]);
  }

  /**
   * Adds the access token to a call's headers, and requests a token first if necessary.
   * @throws Error if no token can be obtained
   */
  async applyCredentials(headers: Map<string, string>): Promise<void> {
    const { tokenType, accessToken } = await this.#current();
    // The token type is case-insensitive (RFC 6749, section 5.1), but many gateways accept only `Bearer`.
    const type = /^bearer$/i.test(tokenType) ? 'Bearer' : tokenType;
    headers.set('authorization', `${type} ${accessToken}`);
  }

  async shouldRetry(error: GatewayError): Promise<boolean> {
    if (error.code !== 'UNAUTHENTICATED') return false;
    const refused = this.#token?.accessToken;
    const renewed = await this.#renew();
    return renewed.accessToken !== refused;
  }

  async #current(): Promise<AccessToken> {
    if (!this.#isCacheRead) {
      this.#token ??= await this.#cache?.read(this.settings.audience);
      this.#isCacheRead = true;
    }
    if (this.#token !== undefined && this.#token.expiryMs - TOKEN_EXPIRY_MARGIN_MS > Date.now()) {
      return this.#token;
    }
    return this.#renew();
  }

  #renew(): Promise<AccessToken> {
    this.#pending ??= this.#request().finally(() => {
      this.#pending = undefined;
    });
    return this.#pending;
  }

  async #request(): Promise<AccessToken> {
    const { authorizationUrl, clientId, clientSecret, audience, scope, timeoutMs } = this.settings;
    const form = new URLSearchParams({
      client_id: clientId,
      client_secret: clientSecret,
      audience,
      grant_type: 'client_credentials',
      ...(scope === undefined ? {} : { scope }),
    });
    const response = await fetchWithin(MAX_TOKEN_RESPONSE_BYTES, authorizationUrl, {
      method: 'POST',
      body: form,
      headers: { accept: 'application/json' },
      timeoutMs,
    }).catch((error: unknown) => {
      const problem =
        error instanceof HttpFailure && error.kind === 'tooLarge'
          ? 'responded without a usable access_token'
          : 'cannot be reached';
      throw new TokenError(`No access token: ${authorizationUrl} ${problem} (${messageOf(error)})`, {
        cause: error,
      });
    });
    const text = await response.text();
    if (!response.ok) {
      throw new TokenError(
        `No access token: ${authorizationUrl} responded with ${response.status} ${response.statusText}. Check the client id, the secret and the audience.`,
      );
    }
    const token = tokenOf(text);
    if (token === undefined) {
      throw new TokenError(`No access token: ${authorizationUrl} responded without a usable access_token`);
    }
    this.#token = token;
    await this.#keep(token);
    return token;
  }

  /**
   * Writes the token to the cache file. A failure is reported but does not fail the call; the next run just requests a new token.
   */
  async #keep(token: AccessToken): Promise<void> {
    try {
      await this.#cache?.write(this.settings.audience, token);
    } catch (cause) {
      const reason = messageOf(cause);
      this.settings.onError(
        new Error(`Access tokens cannot be cached for the next run: ${reason}`, { cause }),
      );
    }
  }
}

function tokenOf(text: string): AccessToken | undefined {
  const answer = (tryParseJson(text) ?? {}) as Readonly<Record<string, unknown>>;
  const { access_token: accessToken, token_type: tokenType = 'Bearer', expires_in: expiresIn } = answer;
  if (typeof accessToken !== 'string' || typeof tokenType !== 'string') return undefined;
  return { accessToken, tokenType, expiryMs: Date.now() + lifetimeMsOf(expiresIn) };
}

/** Converts `expires_in` to ms. Issuers may omit the field or send it as a string. */
function lifetimeMsOf(expiresIn: unknown): number {
  const seconds = typeof expiresIn === 'string' || typeof expiresIn === 'number' ? Number(expiresIn) : NaN;
  return seconds > 0 && Number.isFinite(seconds) ? seconds * 1000 : DEFAULT_TOKEN_LIFETIME_MS;
}
