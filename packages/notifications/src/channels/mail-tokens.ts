/** The OAuth access tokens with which a channel signs in to its mail server (RFC 6749 §4.4 and §6). */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { sendRequest } from '@grevy/runtime/outgoing';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { MAX_TOKEN_RESPONSE_BYTES, SEND_TIMEOUT_MS, TOKEN_EXPIRY_MARGIN_MS } from '../limits.js';
import type { MailOAuth } from '../settings.js';
import { oneLine } from './notice.js';

type TokenResponse = Partial<
  Record<'access_token' | 'refresh_token' | 'expires_in' | 'error' | 'error_description', unknown>
>;

export class MailTokens {
  #token: { readonly value: string; readonly renewAtMs: number } | undefined;
  /** The refresh token that the provider has issued in place of the configured one. */
  #rotated: string | undefined;

  constructor(
    readonly settings: MailOAuth,
    private readonly runtime: Runtime,
  ) {}

  /**
   * Returns the cached access token, or fetches a new one.
   * @throws {Error} when the provider is unreachable, or gives no token
   */
  async get(signal: AbortSignal): Promise<string> {
    const nowMs = this.runtime.monotonicMs();
    if (this.#token !== undefined && nowMs < this.#token.renewAtMs) return this.#token.value;
    const { tokenUrl, clientId, clientSecret, scope } = this.settings;
    const refreshToken = this.#rotated ?? this.settings.refreshToken;
    const url = new URL(tokenUrl);
    const form = new URLSearchParams({
      grant_type: refreshToken === undefined ? 'client_credentials' : 'refresh_token',
      client_id: clientId,
      ...(clientSecret !== undefined && { client_secret: clientSecret }),
      ...(refreshToken !== undefined && { refresh_token: refreshToken }),
      ...(scope !== undefined && { scope }),
    });
    const { status, body, retryAfterMs } = await sendRequest(url, {
      method: 'POST',
      headers: { 'content-type': 'application/x-www-form-urlencoded', accept: 'application/json' },
      body: form.toString(),
      signal,
      timeoutMs: SEND_TIMEOUT_MS,
      maxResponseBytes: MAX_TOKEN_RESPONSE_BYTES,
    }).catch((cause: unknown) => {
      throw new Error(`The token endpoint ${url.origin} cannot be reached: ${messageOf(cause)}`, { cause });
    });
    const {
      access_token: value,
      refresh_token,
      expires_in,
      error,
      error_description,
    } = (tryParseJson(body.toString()) ?? {}) as TokenResponse;
    if (status !== 200 || typeof value !== 'string' || value === '') {
      if (error === 'invalid_grant') this.#rotated = undefined;
      const said = [`status ${status}`, error, error_description].filter((part) => typeof part === 'string');
      const reason = oneLine(withoutSecrets(said.join(': '), [clientSecret, refreshToken]));
      const message = `The token endpoint ${url.origin} has given no access token (${reason}). Check grevy.notifications.email.oauth`;
      throw Object.assign(new Error(message), { retryAfterMs });
    }
    if (refreshToken !== undefined && typeof refresh_token === 'string' && refresh_token !== '')
      this.#rotated = refresh_token;
    this.#token = { value, renewAtMs: nowMs + (Number(expires_in) || 0) * 1000 - TOKEN_EXPIRY_MARGIN_MS };
    return value;
  }

  /** Discards the cached token. A revoked token would otherwise fail every attempt until it expires. */
  forget(): void {
    this.#token = undefined;
  }
}

export function withoutSecrets(text: string, secrets: readonly (string | undefined)[]): string {
  return secrets.reduce<string>((rest, secret) => (secret ? rest.replaceAll(secret, '***') : rest), text);
}
