/** The gateway's REST API `/v2`, with the credentials and certificates of the gRPC client. */
import { readFileSync } from 'node:fs';
import { Agent, type IncomingMessage, request as plainRequest } from 'node:http';
import { Agent as TlsAgent, request as tlsRequest } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { type ClientSettings, GatewayError, type JsonObject, type StatusName } from '@grevy/client';
import { pemOf } from '@grevy/runtime/text-file';
import { messageOf } from '../errors.js';
import { isJsonObject, jsonText, parseJson } from '../json.js';
import { SEARCH_PAGE_ITEMS } from '../limits.js';

export interface RestRequest {
  readonly method: 'GET' | 'POST' | 'DELETE';
  /** Below `/v2`, with its query. */
  readonly path: string;
  readonly body?: string | Uint8Array;
  /** JSON by default. */
  readonly contentType?: string;
  /** The client's request timeout by default. */
  readonly timeoutMs?: number | undefined;
}

export interface RestResponse {
  readonly contentType: string | undefined;
  readonly body: Buffer;
}

const CODES: Readonly<Record<number, StatusName>> = {
  400: 'INVALID_ARGUMENT',
  401: 'UNAUTHENTICATED',
  403: 'PERMISSION_DENIED',
  404: 'NOT_FOUND',
  409: 'ALREADY_EXISTS',
  413: 'INVALID_ARGUMENT',
  429: 'RESOURCE_EXHAUSTED',
  500: 'INTERNAL',
  502: 'UNAVAILABLE',
  503: 'UNAVAILABLE',
  504: 'DEADLINE_EXCEEDED',
};

/** Every call throws a `GatewayError`, as calls over gRPC do. */
export class RestGateway {
  /** Without `/v2`. */
  readonly url: URL;
  readonly #agent: Agent;

  /** @throws TypeError if the client has no valid address of the REST API */
  constructor(private readonly settings: ClientSettings) {
    const { restAddress = '', tls } = settings;
    const address = /^https?:\/\//i.test(restAddress) ? restAddress : `http://${restAddress}`;
    if (!URL.canParse(address)) {
      throw new TypeError(
        `Expected the REST address to be like http://localhost:8080, but got '${restAddress}'.`,
      );
    }
    this.url = new URL(address.replace(/(\/v2)?\/*$/, '/'));
    const read = (file: string | undefined): Buffer | undefined =>
      file === undefined ? undefined : pemOf(readFileSync(file));
    // The agent closes an idle connection before a server does, which would lose the request that is sent just then.
    const pooling = { keepAlive: true, timeout: 4_000 };
    this.#agent =
      this.url.protocol === 'http:'
        ? new Agent(pooling)
        : new TlsAgent({
            ...pooling,
            ca: read(tls?.caCertificateFile),
            cert: read(tls?.clientCertificateFile),
            key: read(tls?.clientKeyFile),
            servername: tls?.authority,
          });
  }

  /** Posts JSON, for example to `/messages/correlation`. Keys are strings in the response. */
  async post<T = JsonObject>(path: string, body: object, timeoutMs?: number): Promise<T> {
    const response = await this.send({ method: 'POST', path, body: jsonText(body), timeoutMs });
    return parseJson(response.body.toString() || '{}') as T;
  }

  /** All results of a search such as `/process-definitions/search`, page after page. */
  async *search<T = JsonObject>(path: string, query: object): AsyncGenerator<T> {
    for (let after: string | undefined; ;) {
      const { items, page } = await this.post<{ items: T[]; page: { endCursor?: string | null } }>(path, {
        ...query,
        page: { limit: SEARCH_PAGE_ITEMS, after },
      });
      yield* items;
      after = page.endCursor ?? undefined;
      if (items.length < SEARCH_PAGE_ITEMS || after === undefined) return;
    }
  }

  async send(request: RestRequest): Promise<RestResponse> {
    try {
      return await this.#attempt(request);
    } catch (error) {
      const isUnknownCaller = error instanceof GatewayError && error.code === 'UNAUTHENTICATED';
      if (isUnknownCaller && (await this.settings.credentials?.shouldRetry(error)) === true)
        return this.#attempt(request);
      throw error;
    }
  }

  close(): void {
    this.#agent.destroy();
  }

  async #attempt(request: RestRequest): Promise<RestResponse> {
    const { method, path, body, contentType = 'application/json', timeoutMs } = request;
    const call = `${method} /v2${path.replace(/\?.*/, '')}`;
    const headers = new Map([['user-agent', this.settings.userAgent]]);
    if (body !== undefined) headers.set('content-type', contentType);
    await this.settings.credentials?.applyCredentials(headers);
    const signal = AbortSignal.timeout(timeoutMs ?? this.settings.requestTimeoutMs);
    const options = { method, signal, agent: this.#agent, headers: Object.fromEntries(headers) };
    const send = this.url.protocol === 'http:' ? plainRequest : tlsRequest;
    const [response, bytes] = await new Promise<[IncomingMessage, Buffer]>((resolve, reject) => {
      send(new URL(`v2${path}`, this.url), options, (message) => {
        buffer(message).then((content) => resolve([message, content]), reject);
      })
        .on('error', reject)
        .end(body);
    }).catch((error: unknown) => {
      const code = signal.aborted ? 'DEADLINE_EXCEEDED' : 'UNAVAILABLE';
      throw new GatewayError(
        call,
        code,
        `No response from the REST API at ${this.url.origin}: ${messageOf(error)}`,
      );
    });
    const { statusCode = 0 } = response;
    if (statusCode < 300) return { contentType: response.headers['content-type'], body: bytes };
    const { title, detail } = problemOf(bytes);
    const code = title === 'RESOURCE_EXHAUSTED' ? title : (CODES[statusCode] ?? 'UNKNOWN');
    const foreign = `${this.url.origin} responded with status ${statusCode}, but not as the REST API does; check --rest-address`;
    throw new GatewayError(call, code, typeof detail === 'string' ? detail : foreign);
  }
}

function problemOf(bytes: Buffer): JsonObject {
  try {
    const problem = parseJson(bytes.toString());
    return isJsonObject(problem) ? problem : {};
  } catch {
    return {};
  }
}
