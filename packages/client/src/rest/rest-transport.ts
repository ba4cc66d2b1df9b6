/** Carries requests to the REST API `/v2`, for the client, the connectors and the command line (ADR 44). */
import { ConnectionPool, HttpFailure, openRequest } from '@grevy/runtime/outgoing';
import { INSTALLATION_HEADER } from '@grevy/protocol/restored-copy';
import type { ClientSettings } from '../client-settings.js';
import { GatewayError, type StatusName } from '../gateway-error.js';
import { tlsOptions } from '../grpc/dialling.js';
import {
  MAX_REST_RESPONSE_BYTES,
  MAX_TIMER_MS,
  REST_IDLE_CONNECTION_MS,
  REST_STREAM_SILENCE_MS,
} from '../limits.js';
import type { Attempt } from '../transport.js';
import { errorOfResponse } from './rest-errors.js';

export interface RestRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** The path relative to `/v2`, including the query string. */
  readonly path: string;
  readonly body?: string | Uint8Array | undefined;
  /** The media type of the body. The default is JSON. */
  readonly contentType?: string | undefined;
  /** The timeout in ms. The default is the client's request timeout. */
  readonly timeoutMs?: number | undefined;
  /**
   * Whether a successful response has a `stream` in place of its body. The timeout then applies only until the headers arrive.
   */
  readonly isStreamed?: boolean | undefined;
  /**
   * Whether the request is safe to send twice. Such a request uses a pooled connection, and is resent if the server has just
   * closed that connection.
   */
  readonly isRepeatable?: boolean | undefined;
}

export interface RestResponse {
  readonly status: number;
  readonly contentType: string | undefined;
  /** The header `Date`, which shows the server's clock. */
  readonly date: string | undefined;
  /** The server's installation id. Only the response to `GET /topology` has it. */
  readonly installationId?: string | undefined;
  /** The pause that the server asks for with `Retry-After`. */
  readonly retryAfterMs?: number | undefined;
  readonly body: Uint8Array;
  /** The streamed body. The caller must read it to the end or leave the loop. Reading throws if the response breaks off. */
  readonly stream?: AsyncIterable<Uint8Array> | undefined;
  /** The error that the equivalent gRPC call would throw, or undefined if the request has succeeded. */
  readonly error: GatewayError | undefined;
}

export class RestTransport {
  /** The base URL of the API, such as `http://localhost:8080/v2`. */
  readonly root: string;
  /** The connection pools, keyed by their idle timeout. Transports do not share pools, because each has its own certificates. */
  readonly #pools = new Map<number, ConnectionPool>();

  /**
   * Creates a transport for the REST API.
   * @param keepAlive whether all requests share connections. If false, a request that must not be sent twice gets a new
   * connection, so that after an error it is certain whether the request was sent and whether it may be retried.
   * @param usesProxy whether to follow `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY`
   * @throws TypeError if the settings have no valid address of the REST API
   */
  constructor(
    private readonly settings: ClientSettings,
    private readonly keepAlive = false,
    private readonly usesProxy = false,
  ) {
    this.root = rootOf(settings.restAddress);
  }

  /**
   * Sends a request with the configured credentials. If the server rejects the credentials and they can be renewed, the request
   * is sent once more.
   * @throws GatewayError if there is no response
   */
  async send(request: RestRequest): Promise<RestResponse> {
    const { credentials, requestTimeoutMs } = this.settings;
    const call = `${request.method} /v2${request.path.replace(/\?.*/, '')}`;
    const attempt = async (): Promise<RestResponse> => {
      const headers = new Map<string, string>();
      await credentials?.applyCredentials(headers);
      return this.attempt(call, request, {
        headers,
        timeoutMs: request.timeoutMs ?? requestTimeoutMs,
        signal: undefined,
      });
    };
    const response = await attempt();
    const isRenewed =
      response.error?.code === 'UNAUTHENTICATED' && (await credentials?.shouldRetry(response.error));
    return isRenewed === true ? attempt() : response;
  }

  /**
   * Sends a request once, with the headers of the attempt.
   * @param call names the request in errors
   * @throws GatewayError if there is no response
   */
  async attempt(
    call: string,
    {
      method,
      path,
      body,
      contentType = 'application/json',
      isStreamed = false,
      isRepeatable = false,
    }: RestRequest,
    { headers, timeoutMs = MAX_TIMER_MS, signal }: Attempt,
  ): Promise<RestResponse> {
    const url = new URL(this.root + path);
    const pool = this.#poolFor(url, isRepeatable || this.keepAlive ? REST_IDLE_CONNECTION_MS : 0);
    let isUnsent = true;
    const failure = (code: StatusName, description: string, cause?: unknown): GatewayError =>
      new GatewayError(call, code, description, [], isUnsent, { cause });
    try {
      const response = await openRequest(url, {
        method,
        headers: {
          'user-agent': this.settings.userAgent,
          ...(body !== undefined && { 'content-type': contentType }),
          ...Object.fromEntries(headers),
        },
        body,
        pool,
        isRepeatable,
        signal,
        // The timeout is at least 1 ms even if the call's time is used up, because 0 would mean no timeout.
        [isStreamed ? 'silenceTimeoutMs' : 'timeoutMs']: Math.max(timeoutMs, 1),
        onConnected: () => (isUnsent = false),
      });
      const { status, retryAfterMs, headers: received } = response;
      const installationId = received[INSTALLATION_HEADER]?.toString();
      const head = {
        status,
        contentType: received['content-type'],
        date: received.date,
        retryAfterMs,
        ...(installationId && { installationId }),
      };
      const isSuccess = status >= 200 && status < 300;
      if (isStreamed && isSuccess) {
        const stream = response.stream({ silenceTimeoutMs: REST_STREAM_SILENCE_MS });
        return { ...head, body: new Uint8Array(), stream, error: undefined };
      }
      const content = await response.read(MAX_REST_RESPONSE_BYTES);
      const error = isSuccess ? undefined : errorOfResponse(call, url.origin, status, content);
      return { ...head, body: content, error };
    } catch (error) {
      const { kind, cause = error } = error instanceof HttpFailure ? error : {};
      if (kind === 'invalid') throw cause;
      if (kind === 'timeout')
        throw failure('DEADLINE_EXCEEDED', `No response from ${url.origin} within ${timeoutMs} ms`);
      if (kind === 'tooLarge') {
        const limit = `${MAX_REST_RESPONSE_BYTES} bytes (MAX_REST_RESPONSE_BYTES)`;
        throw failure('OUT_OF_RANGE', `The response is longer than ${limit}`);
      }
      throw failure('UNAVAILABLE', `The REST API at ${url.origin} is not reachable: ${String(cause)}`, cause);
    }
  }

  /**
   * Closes all connections, which ends the requests in flight. Idle connections also close on their own, and do not keep the
   * process alive.
   */
  close(): void {
    for (const pool of this.#pools.values()) pool.close();
  }

  #poolFor({ protocol }: URL, idleMs: number): ConnectionPool {
    const { usesProxy, settings } = this;
    const pool =
      this.#pools.get(idleMs) ??
      new ConnectionPool({
        proxies: usesProxy ? undefined : 'none',
        tls: protocol === 'https:' ? settings.tls && tlsOptions(settings.tls) : undefined,
        idleMs,
      });
    this.#pools.set(idleMs, pool);
    return pool;
  }
}

/**
 * Returns the base URL of the API. As in other published clients, the scheme and the trailing version are optional in the
 * address.
 */
function rootOf(restAddress: string | undefined): string {
  if (restAddress === undefined) {
    throw new TypeError('A client with its own transport needs the option restAddress for the REST API');
  }
  const address = /^https?:\/\//i.test(restAddress) ? restAddress : `http://${restAddress}`;
  if (!URL.canParse(address)) {
    throw new TypeError(`Expected restAddress to be like http://localhost:8080, but was "${restAddress}"`);
  }
  const { origin, pathname } = new URL(address);
  return `${origin}${pathname.replace(/(\/v2)?\/*$/, '')}/v2`;
}
