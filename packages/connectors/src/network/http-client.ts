/** HTTP through undici. Every new connection goes to an address that the guard has checked. */
import { createHash } from 'node:crypto';
import { promisify } from 'node:util';
import { brotliDecompress, gunzip, inflate } from 'node:zlib';
import { type Dispatcher, fetch, type RequestInit as UndiciInit } from 'undici';
import { messageOf } from '@grevy/protocol/message-of';
import { errorOf } from '../errors.js';
import {
  DEFAULT_CONNECT_TIMEOUT_MS,
  DEFAULT_READ_TIMEOUT_MS,
  MAX_CACHED_TLS_CLIENTS,
  MAX_REQUEST_MS,
  MAX_RESPONSE_BYTES,
} from '../limits.js';
import { RecentCache } from '../recent-cache.js';
import { secureContextOf } from './client-tls.js';
import { GuardedAgent, type Routes } from './guarded-agent.js';
import { failureOf, responseTooLarge, unreachable, unreadable } from './http-failure.js';
import { type ClientTls, type HttpRequest, HttpResponse } from './http-message.js';

const DECOMPRESSORS = new Map([
  ['gzip', promisify(gunzip)],
  ['x-gzip', promisify(gunzip)],
  ['deflate', promisify(inflate)],
  ['br', promisify(brotliDecompress)],
]);

export class HttpClient {
  readonly #routes: Routes;
  readonly #agent: GuardedAgent;
  /** A connection that has shown a client certificate serves only requests with the same settings. */
  readonly #tlsAgents = new RecentCache<string, GuardedAgent>(
    MAX_CACHED_TLS_CLIENTS,
    (agent) => void agent.close().catch(() => undefined),
  );

  constructor(routes: Routes) {
    this.#routes = routes;
    this.#agent = new GuardedAgent(routes);
  }

  /** One exchange; a redirect is a response. */
  async send(url: URL, request: HttpRequest, signal: AbortSignal | undefined): Promise<HttpResponse> {
    const maxBytes = request.maxResponseBytes ?? MAX_RESPONSE_BYTES;
    const response = await new Promise<HttpResponse>((resolve, reject) => {
      const options = {
        origin: url.origin,
        path: url.pathname + url.search,
        method: (request.method ?? 'GET') as Dispatcher.HttpMethod,
        headers: request.headers ?? {},
        body: request.body ?? null,
        // The receiver has timers that are exact, and that say what took too long.
        headersTimeout: 0,
        bodyTimeout: 0,
        // Only the job's retries repeat a request.
        idempotent: false,
      };
      this.#agentFor(request.tls).dispatch(
        options,
        new Receiver(url, request, maxBytes, signal, resolve, reject),
      );
    });
    return decompressed(url, response, maxBytes);
  }

  /** The body streams, and fails when it exceeds the limit. */
  async fetch(url: URL, init: RequestInit, signals: readonly AbortSignal[]): Promise<Response> {
    const signal = AbortSignal.any([...signals, AbortSignal.timeout(MAX_REQUEST_MS)]);
    const options = { ...init, signal, redirect: 'manual', dispatcher: this.#agent } as UndiciInit;
    const response = await fetch(url, options).catch((error: unknown) => {
      throw signals.some(({ aborted }) => aborted) ? error : failureOf(url, error);
    });
    let bytes = 0;
    const bounded = new TransformStream<Uint8Array, Uint8Array>({
      transform(chunk, controller) {
        bytes += chunk.length;
        if (bytes > MAX_RESPONSE_BYTES) throw responseTooLarge(url, MAX_RESPONSE_BYTES);
        controller.enqueue(chunk);
      },
    });
    const { status, statusText, headers, body } = response;
    return new Response(body?.pipeThrough(bounded) ?? null, { status, statusText, headers: [...headers] });
  }

  async close(): Promise<void> {
    await Promise.all([this.#agent, ...this.#tlsAgents.values()].map((agent) => agent.destroy()));
  }

  #agentFor(tls: ClientTls | undefined): GuardedAgent {
    if (tls === undefined) return this.#agent;
    const key = createHash('sha256').update(JSON.stringify(tls)).digest('base64');
    return this.#tlsAgents.get(key, () => new GuardedAgent(this.#routes, secureContextOf(tls)));
  }
}

/** Collects one response within its limits. */
class Receiver implements Dispatcher.DispatchHandlers {
  readonly #chunks: Buffer[] = [];
  readonly #deadline: NodeJS.Timeout;
  #silence: NodeJS.Timeout | undefined;
  #bytes = 0;
  #head: ConstructorParameters<typeof HttpResponse> | undefined;
  #abort: ((error: Error) => void) | undefined;
  #failure: Error | undefined;

  constructor(
    private readonly url: URL,
    private readonly request: HttpRequest,
    private readonly maxBytes: number,
    private readonly signal: AbortSignal | undefined,
    private readonly resolve: (response: HttpResponse) => void,
    private readonly reject: (error: Error) => void,
  ) {
    const timeoutMs = request.connectTimeoutMs ?? DEFAULT_CONNECT_TIMEOUT_MS;
    this.#silence = this.#timer(timeoutMs, `no connection within ${timeoutMs} ms`);
    this.#deadline = this.#timer(MAX_REQUEST_MS, `it took longer than ${MAX_REQUEST_MS} ms (MAX_REQUEST_MS)`);
    signal?.addEventListener('abort', this.#onAborted);
    if (signal?.aborted === true) this.#onAborted();
  }

  onConnect(abort: (error?: Error) => void): void {
    if (this.#failure !== undefined) return abort(this.#failure);
    this.#abort = abort;
    clearTimeout(this.#silence);
    const timeoutMs = this.request.readTimeoutMs ?? DEFAULT_READ_TIMEOUT_MS;
    this.#silence = this.#timer(timeoutMs, `it timed out after ${timeoutMs} ms without a response`);
  }

  onHeaders(status: number, raw: Buffer[], _resume: () => void, reason: string): boolean {
    const texts = raw.map((bytes) => bytes.toString('latin1'));
    const headers = texts.flatMap((name, index) =>
      index % 2 === 0 ? [[name, texts[index + 1] ?? ''] as const] : [],
    );
    this.#head = [status, reason, headers, Buffer.alloc(0)];
    this.#silence?.refresh();
    return true;
  }

  onData(chunk: Buffer): boolean {
    this.#bytes += chunk.length;
    this.#silence?.refresh();
    if (this.#bytes > this.maxBytes) this.#fail(responseTooLarge(this.url, this.maxBytes));
    else this.#chunks.push(chunk);
    return true;
  }

  onComplete(): void {
    this.#release();
    const [status = 0, reason = '', headers = []] = this.#head ?? [];
    this.resolve(new HttpResponse(status, reason, headers, Buffer.concat(this.#chunks)));
  }

  onError(error: Error): void {
    this.#abort = undefined;
    this.#fail(failureOf(this.url, error));
  }

  readonly #onAborted = (): void => {
    this.#fail(errorOf(this.signal?.reason));
  };

  #timer(timeoutMs: number, reason: string): NodeJS.Timeout {
    const delayMs = timeoutMs > 0 ? Math.min(timeoutMs, MAX_REQUEST_MS + 1) : MAX_REQUEST_MS + 1;
    return setTimeout(() => this.#fail(unreachable(this.url, reason)), delayMs);
  }

  #fail(error: Error): void {
    if (this.#failure !== undefined) return;
    this.#failure = error;
    this.#release();
    this.reject(error);
    this.#abort?.(error);
  }

  #release(): void {
    clearTimeout(this.#silence);
    clearTimeout(this.#deadline);
    this.#silence = undefined;
    this.signal?.removeEventListener('abort', this.#onAborted);
  }
}

async function decompressed(url: URL, response: HttpResponse, maxBytes: number): Promise<HttpResponse> {
  const decompress = DECOMPRESSORS.get(response.header('content-encoding')?.trim().toLowerCase() ?? '');
  if (decompress === undefined || response.body.length === 0) return response;
  try {
    const body = await decompress(response.body, { maxOutputLength: maxBytes });
    return new HttpResponse(response.status, response.reason, response.headers, body);
  } catch (error) {
    throw error instanceof RangeError
      ? responseTooLarge(url, maxBytes)
      : unreadable(url, messageOf(error), error);
  }
}
