/** Carries requests to the REST API `/v2`, for the client, the connectors and the command line (ADR 141). */
import { Agent, request as plainRequest } from 'node:http';
import { Agent as TlsAgent, request as tlsRequest } from 'node:https';
import { readAll } from '@grevy/runtime/memory';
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
  /** Below `/v2`, with its query. */
  readonly path: string;
  readonly body?: string | Uint8Array | undefined;
  /** JSON by default. */
  readonly contentType?: string | undefined;
  /** The client's request timeout by default. */
  readonly timeoutMs?: number | undefined;
  /** Whether a successful response has a `stream` in place of its body. The timeout then ends with the headers. */
  readonly isStreamed?: boolean | undefined;
}

export interface RestResponse {
  readonly status: number;
  readonly contentType: string | undefined;
  /** The header `Date`, which shows the server's clock. */
  readonly date: string | undefined;
  readonly body: Uint8Array;
  /** Must be read to its end or left early. It throws if the response breaks off. */
  readonly stream?: AsyncIterable<Uint8Array> | undefined;
  /** What a call over gRPC would have thrown; undefined if the request has succeeded. */
  readonly error: GatewayError | undefined;
}

export class RestTransport {
  /** As in `http://localhost:8080/v2`. */
  readonly root: string;
  #agent: Agent | undefined;

  /**
   * @param keepAlive reuses connections, until `close`. Without it, `isUnsent` of an error is exact, which decides about retries.
   * @throws TypeError if the settings have no valid address of the REST API
   */
  constructor(
    private readonly settings: ClientSettings,
    private readonly keepAlive = false,
  ) {
    this.root = rootOf(settings.restAddress);
  }

  /**
   * Sends a request with the credentials of the settings, and once more if they were refused and could be renewed.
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
  attempt(
    call: string,
    { method, path, body, contentType = 'application/json', isStreamed = false }: RestRequest,
    { headers, timeoutMs = MAX_TIMER_MS, signal }: Attempt,
  ): Promise<RestResponse> {
    const url = new URL(this.root + path);
    const request = (url.protocol === 'https:' ? tlsRequest : plainRequest)(url, {
      method,
      signal,
      agent: this.#agentFor(url),
      headers: {
        'user-agent': this.settings.userAgent,
        ...(body !== undefined && { 'content-type': contentType }),
        ...Object.fromEntries(headers),
      },
    });
    return new Promise((resolve, reject) => {
      let isUnsent = true;
      const failure = (code: StatusName, description: string, cause?: unknown): GatewayError =>
        new GatewayError(call, code, description, [], isUnsent, { cause });
      const fail = (error: Error): void => {
        const unreachable = `The REST API at ${url.origin} is not reachable: ${String(error)}`;
        reject(error instanceof GatewayError ? error : failure('UNAVAILABLE', unreachable, error));
        request.destroy();
      };
      const tooLong = (): Error =>
        failure(
          'OUT_OF_RANGE',
          `The response is longer than ${MAX_REST_RESPONSE_BYTES} bytes (MAX_REST_RESPONSE_BYTES)`,
        );
      const timer = setTimeout(
        () => fail(failure('DEADLINE_EXCEEDED', `No response from ${url.origin} within ${timeoutMs} ms`)),
        Math.min(timeoutMs, MAX_TIMER_MS),
      );
      request.on('close', () => clearTimeout(timer));
      request.on('socket', (socket) => {
        if (socket.connecting) socket.once('connect', () => (isUnsent = false));
        else isUnsent = false;
      });
      request.on('error', fail);
      request.on('response', (response) => {
        const { statusCode: status = 0 } = response;
        const head = { status, contentType: response.headers['content-type'], date: response.headers.date };
        const isSuccess = status >= 200 && status < 300;
        if (isStreamed && isSuccess) {
          clearTimeout(timer);
          request.setTimeout(REST_STREAM_SILENCE_MS, () => request.destroy());
          resolve({ ...head, body: new Uint8Array(), stream: response, error: undefined });
          return;
        }
        readAll(response, MAX_REST_RESPONSE_BYTES, tooLong).then((content) => {
          const error = isSuccess ? undefined : errorOfResponse(call, url.origin, status, content);
          resolve({ ...head, body: content, error });
        }, fail);
      });
      request.end(body);
    });
  }

  close(): void {
    this.#agent?.destroy();
  }

  /** Without `keepAlive` each request reads the certificates anew, so renewed ones are used. */
  #agentFor({ protocol }: URL): Agent {
    if (this.#agent !== undefined) return this.#agent;
    const { keepAlive, settings } = this;
    const options = keepAlive ? { keepAlive, timeout: REST_IDLE_CONNECTION_MS } : {};
    const agent =
      protocol === 'https:'
        ? new TlsAgent({ ...options, ...(settings.tls && tlsOptions(settings.tls)) })
        : new Agent(options);
    if (keepAlive) this.#agent = agent;
    return agent;
  }
}

/** Published clients take the address with and without a scheme, and with and without the version at its end. */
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
