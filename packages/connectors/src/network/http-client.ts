/** The HTTP requests of connectors, with their limits and errors. Every pool of connections here has the address guard. */
import { createHash } from 'node:crypto';
import { ConnectionPool, fetchStreamed, sendRequest } from '@grevy/runtime/outgoing';
import type { Proxies } from '@grevy/runtime/outgoing/proxies';
import { errorOf } from '../errors.js';
import {
  DEFAULT_CONNECT_TIMEOUT_MS,
  DEFAULT_READ_TIMEOUT_MS,
  FETCH_READ_TIMEOUT_MS,
  MAX_CACHED_TLS_CLIENTS,
  MAX_CONNECT_TIMEOUT_MS,
  MAX_REQUEST_MS,
  MAX_RESPONSE_BYTES,
} from '../limits.js';
import { RecentCache } from '../recent-cache.js';
import type { AddressGuard } from './address-guard.js';
import { secureContextOf } from './client-tls.js';
import { guardedRoutes } from './guarded-routes.js';
import { failureOf } from './http-failure.js';
import { type ClientTls, type HttpRequest, HttpResponse } from './http-message.js';

export class HttpClient {
  readonly #pool: ConnectionPool;
  /**
   * The connection pools by TLS settings. A connection that has presented a client certificate serves only requests with the same
   * settings.
   */
  readonly #tlsPools = new RecentCache<string, ConnectionPool>(MAX_CACHED_TLS_CLIENTS);

  constructor(guard: AddressGuard, proxies: Proxies) {
    this.#pool = new ConnectionPool({ guard: guardedRoutes(guard), proxies });
  }

  /**
   * Sends a request, and reads its whole response.
   * @param checkTarget is called before the request and before each redirect, and throws to forbid it
   */
  async send(
    first: URL,
    request: HttpRequest,
    signal: AbortSignal | undefined,
    checkTarget: (url: URL) => void,
  ): Promise<HttpResponse> {
    const { connectTimeoutMs = DEFAULT_CONNECT_TIMEOUT_MS, maxResponseBytes = MAX_RESPONSE_BYTES } = request;
    const { method = 'GET' } = request;
    let { tls } = request;
    let url = new URL(first);
    // Credentials in the URL are removed. They are sent only as headers, which have been registered for masking.
    url.username = url.password = '';
    const poolFor = (target: URL): ConnectionPool => {
      checkTarget(target);
      if (target.origin !== url.origin) tls &&= { trusted: tls.trusted };
      url = target;
      return this.#poolWith(tls);
    };
    try {
      const { status, reason, headerList, body } = await sendRequest(url, {
        method: request.method,
        headers: request.headers,
        body: request.body,
        followRedirects: request.followRedirects,
        pool: poolFor(url),
        poolForRedirect: poolFor,
        signal,
        connectTimeoutMs: Math.min(
          connectTimeoutMs > 0 ? connectTimeoutMs : Infinity,
          MAX_CONNECT_TIMEOUT_MS,
        ),
        silenceTimeoutMs: request.readTimeoutMs ?? DEFAULT_READ_TIMEOUT_MS,
        timeoutMs: MAX_REQUEST_MS,
        maxResponseBytes,
      });
      const redirect = url.host === first.host ? '' : ` (redirected to ${url.host})`;
      return new HttpResponse(status, reason, headerList, body, `${method} ${first.host}${redirect}`);
    } catch (error) {
      throw signal?.aborted === true
        ? errorOf(signal.reason)
        : failureOf({ method, url }, error, maxResponseBytes);
    }
  }

  /** Fetches a URL. The response's body is streamed, and fails when it exceeds the size limit. */
  fetch(url: URL, init: RequestInit, signals: readonly AbortSignal[]): Promise<Response> {
    const options = {
      ...init,
      signal: AbortSignal.any([...signals]),
      pool: this.#pool,
      connectTimeoutMs: MAX_CONNECT_TIMEOUT_MS,
      silenceTimeoutMs: FETCH_READ_TIMEOUT_MS,
      timeoutMs: MAX_REQUEST_MS,
    };
    return fetchStreamed(MAX_RESPONSE_BYTES, url, options, (error) =>
      signals.some(({ aborted }) => aborted)
        ? error
        : failureOf({ method: init.method ?? 'GET', url }, error, MAX_RESPONSE_BYTES),
    );
  }

  close(): void {
    for (const pool of [this.#pool, ...this.#tlsPools.values()]) pool.close();
  }

  #poolWith(tls: ClientTls | undefined): ConnectionPool {
    if (tls === undefined) return this.#pool;
    const key = createHash('sha256').update(JSON.stringify(tls)).digest('base64');
    return this.#tlsPools.obtain(
      key,
      () => new ConnectionPool({ ...this.#pool.options, tls: { secureContext: secureContextOf(tls) } }),
    );
  }
}
