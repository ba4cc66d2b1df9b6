/** Fetched access tokens, which all jobs with the same credentials share until they expire. */
import { createHash } from 'node:crypto';
import type { ConnectorContext } from '../connector.js';
import type { ConnectorError } from '../errors.js';
import { jsonText } from '../json.js';
import { MAX_CACHED_TOKENS, TOKEN_EXPIRY_MARGIN_MS } from '../limits.js';
import { FailedCall, statusLineOf } from '../network/failed-call.js';
import type { HttpRequest, HttpResponse } from '../network/http-message.js';
import { RecentCache } from '../recent-cache.js';
import { checkCredentialLength } from '../secrets/credential-mask.js';

export interface Token {
  readonly value: string;
  /** When the token must be renewed, on the monotonic clock. */
  readonly renewAtMs: number;
}

/** How a token is requested. */
export interface TokenCall extends Pick<ConnectorContext, 'network' | 'mask'> {
  readonly options: Pick<HttpRequest, 'connectTimeoutMs' | 'readTimeoutMs' | 'tls'>;
}

/**
 * The cached tokens, keyed by a hash of the whole token request, so that only a job that knows the client's secret gets the
 * token.
 */
const TOKENS = new RecentCache<string, { token?: Promise<Token> }>(MAX_CACHED_TOKENS);

/**
 * Creates a token with its renewal time.
 * @param lifetimeMs the token's lifetime, or NaN if it is unknown, in which case the token is used only once
 */
export function tokenOf(value: string, lifetimeMs: number): Token {
  checkCredentialLength('The fetched token', value);
  return { value, renewAtMs: performance.now() + (lifetimeMs || 0) - TOKEN_EXPIRY_MARGIN_MS };
}

/**
 * Returns the error for a response without a token. The incident does not quote the response, which may contain the token under
 * another name or in another format.
 */
export function missingToken(message: string, response: HttpResponse): ConnectorError {
  return new FailedCall(message, { code: 'OAUTH_TOKEN_ERROR' }, `${message} ${statusLineOf(response)}`);
}

export function hashOf(credentials: unknown): string {
  return createHash('sha256').update(jsonText(credentials)).digest('base64');
}

/**
 * Returns a cached token, or fetches one. Concurrent jobs share one request. If that fails, a waiting job fetches again, because
 * the cause may be specific to the first job.
 */
export async function cachedToken(key: string, fetch: () => Promise<Token>): Promise<Token> {
  const entry = TOKENS.obtain(key, () => ({}));
  const seen = entry.token;
  const kept = seen && (await seen.catch(() => undefined));
  if (kept !== undefined && performance.now() < kept.renewAtMs) return kept;
  const renewed = entry.token === seen ? undefined : await entry.token?.catch(() => undefined);
  return renewed ?? (entry.token = fetch());
}

export function forgetToken(key: string): void {
  TOKENS.delete(key);
}
