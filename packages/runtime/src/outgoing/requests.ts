/** Sends requests, and follows their redirects. */
import { MAX_REDIRECTS } from '../limits.js';
import { Exchange } from './exchange.js';
import { HttpFailure } from './http-failure.js';
import type { BufferedRequest, BufferedResponse, OpenResponse, OutgoingRequest } from './messages.js';

const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
/** The error codes of a request on a connection that the server has closed. EPIPE occurs while writing a large body. */
const CLOSED_CODES: ReadonlySet<string> = new Set(['ECONNRESET', 'EPIPE']);
/** The headers that are kept in a redirect to another origin. Any other header may be a credential. */
const HEADERS_FOR_ANY_ORIGIN = /^(accept(-.+)?|content-type|user-agent)$/i;

/**
 * Sends a request, and resolves once the response's headers have arrived. It follows no redirect.
 * @throws HttpFailure
 */
export async function openRequest(url: URL, request: OutgoingRequest): Promise<OpenResponse> {
  const startedMs = performance.now();
  const exchange = new Exchange(url, request);
  try {
    return await exchange.response;
  } catch (error) {
    const wasIdle =
      exchange.hasReusedConnection && error instanceof HttpFailure && CLOSED_CODES.has(error.code);
    if (!wasIdle || request.isRepeatable !== true) throw error;
    const { timeoutMs = 0 } = request;
    const restMs = timeoutMs > 0 ? Math.max(Math.round(timeoutMs - (performance.now() - startedMs)), 1) : 0;
    return openRequest(url, { ...request, timeoutMs: restMs });
  }
}

/**
 * Sends a request, and resolves with the whole response.
 * @throws HttpFailure
 */
export async function sendRequest(firstUrl: URL, first: BufferedRequest): Promise<BufferedResponse> {
  for (let url = firstUrl, request = first, redirects = 0; ; redirects++) {
    const response = await openRequest(url, request);
    const body = await response.read(request.maxResponseBytes, request.onProgress);
    const location = REDIRECTS.has(response.status) ? response.headers.location : undefined;
    if (request.followRedirects !== true || location === undefined) return { ...response, body };
    if (redirects === MAX_REDIRECTS)
      throw new HttpFailure('unreadable', url, `more than ${MAX_REDIRECTS} redirects (MAX_REDIRECTS)`);
    [url, request] = redirected(request, url, response.status, location);
  }
}

/** The request that follows a redirect (RFC 9110 §15.4). */
function redirected(
  request: BufferedRequest,
  from: URL,
  status: number,
  location: string,
): [URL, BufferedRequest] {
  const url = URL.canParse(location, from.href) ? new URL(location, from) : undefined;
  if (url === undefined || !/^https?:$/.test(url.protocol))
    throw new HttpFailure('unreadable', from, 'it redirects to no HTTP URL');
  url.username = url.password = '';
  const { method = 'GET', body } = request;
  const becomesGet = status === 303 ? method !== 'HEAD' : status < 303 && method === 'POST';
  const isSameOrigin = url.origin === from.origin;
  if (!isSameOrigin && !becomesGet && body !== undefined) {
    const reason = `it redirects to ${url.origin}, and a body is not sent on to another origin`;
    throw new HttpFailure('unreadable', from, reason);
  }
  const kept = Object.entries(request.headers ?? {}).filter(
    ([name]) =>
      (isSameOrigin || HEADERS_FOR_ANY_ORIGIN.test(name)) && !(becomesGet && /^content-/i.test(name)),
  );
  const headers = Object.fromEntries(kept);
  const pool = request.poolForRedirect?.(url) ?? request.pool;
  return [url, { ...request, headers, pool, ...(becomesGet && { method: 'GET', body: undefined }) }];
}
