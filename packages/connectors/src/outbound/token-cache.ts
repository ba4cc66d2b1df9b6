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
  /** On the monotonic clock. */
  readonly renewAtMs: number;
}

/** How a token is requested. */
export interface TokenCall extends Pick<ConnectorContext, 'network' | 'mask'> {
  readonly options: Pick<HttpRequest, 'connectTimeoutMs' | 'readTimeoutMs' | 'tls'>;
}

/** By a hash of all that was sent to get the token, so that only who knows the client's secret is given it. */
const TOKENS = new RecentCache<string, { token?: Promise<Token> }>(MAX_CACHED_TOKENS);

/** @param lifetimeMs NaN if it is not known; such a token is used once */
export function tokenOf(value: string, lifetimeMs: number): Token {
  checkCredentialLength('The fetched token', value);
  return { value, renewAtMs: performance.now() + (lifetimeMs || 0) - TOKEN_EXPIRY_MARGIN_MS };
}

/** The incident does not quote such a response, because it may have the token under another name or in another format. */
export function missingToken(message: string, response: HttpResponse): ConnectorError {
  return new FailedCall(message, { code: 'OAUTH_TOKEN_ERROR' }, `${message} ${statusLineOf(response)}`);
}

export function hashOf(credentials: unknown): string {
  return createHash('sha256').update(jsonText(credentials)).digest('base64');
}

/** Jobs that arrive together wait for one request. If that fails, it may be for a reason of its own job. */
export async function cachedToken(key: string, fetch: () => Promise<Token>): Promise<Token> {
  const entry = TOKENS.get(key, () => ({}));
  const seen = entry.token;
  const kept = seen && (await seen.catch(() => undefined));
  if (kept !== undefined && performance.now() < kept.renewAtMs) return kept;
  const renewed = entry.token === seen ? undefined : await entry.token?.catch(() => undefined);
  return renewed ?? (entry.token = fetch());
}

export function forgetToken(key: string): void {
  TOKENS.delete(key);
}
