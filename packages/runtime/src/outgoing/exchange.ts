/**
 * One request and its response, with their timeouts. It uses `node:http` because `fetch` copies every body several times, which
 * would be a fifth of an exporter's work.
 */
import { type ClientRequest, type IncomingMessage, request as plainRequest } from 'node:http';
import { request as tlsRequest } from 'node:https';
import type { Socket } from 'node:net';
import { messageOf } from '@grevy/protocol/message-of';
import { readAll } from '../memory/read-all.js';
import { agentOf } from './agents.js';
import { failureOf, HttpFailure } from './http-failure.js';
import type { OpenResponse, OutgoingRequest, StreamOptions } from './messages.js';
import { checkRequestHeaders } from './request-headers.js';
import { decodedBody, reportingProgress } from './response-body.js';
import { retryAfterMsOf } from './retry-after.js';

/** The longest delay of a timer. Node.js fires a timer with a longer delay immediately. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

export class Exchange {
  readonly response: Promise<OpenResponse>;
  readonly #sent: ClientRequest;
  /** This controller is aborted with the first failure as its reason. */
  readonly #failed = new AbortController();
  readonly #deadline: NodeJS.Timeout | undefined;
  readonly #connecting: NodeJS.Timeout | undefined;
  #message: IncomingMessage | undefined;
  #reject: (error: unknown) => void = () => undefined;

  constructor(
    private readonly url: URL,
    private readonly request: OutgoingRequest,
  ) {
    const { signal, timeoutMs, silenceTimeoutMs, connectTimeoutMs = silenceTimeoutMs } = request;
    signal?.throwIfAborted();
    const sent = (this.#sent = this.#send());
    this.response = new Promise((resolve, reject) => {
      this.#reject = reject;
      sent.on('response', (message) => resolve(this.#receive(message)));
    });
    this.#deadline = this.#timer(timeoutMs, 'no complete response within the timeout of');
    this.#connecting = this.#timer(connectTimeoutMs, 'no connection within');
    signal?.addEventListener('abort', this.#onAborted);
    sent.on('socket', (socket) => this.#onSocket(socket));
    sent.on('error', (error) => {
      // An error after a complete response is ignored, because a server may respond and close the connection before it has read
      // the whole request.
      if (this.#message?.complete !== true) this.#fail(failureOf(url, error));
    });
    sent.on('close', () => {
      if (this.#message !== undefined) return this.#release();
      this.#fail(new HttpFailure('unreachable', url, 'the connection was closed without a response'));
    });
  }

  get hasReusedConnection(): boolean {
    return this.#sent.reusedSocket;
  }

  #send(): ClientRequest {
    const { url } = this;
    const { method = 'GET', headers: given = {}, body, pool } = this.request;
    try {
      const fields = Object.entries(given).filter(([name]) => name.toLowerCase() !== 'content-length');
      checkRequestHeaders(fields);
      if (method.toUpperCase() === 'CONNECT') throw new Error('the method CONNECT cannot be used');
      const bytes = typeof body === 'string' ? Buffer.from(body) : body;
      const headers = { ...Object.fromEntries(fields), ...(bytes && { 'content-length': bytes.length }) };
      const options = { method, headers, agent: agentOf(url.protocol, pool), abandoned: this.#failed.signal };
      return (url.protocol === 'https:' ? tlsRequest : plainRequest)(url, options).end(bytes);
    } catch (error) {
      throw new HttpFailure('invalid', url, messageOf(error), error);
    }
  }

  #onSocket(socket: Socket): void {
    const { silenceTimeoutMs = 0, onConnected = () => undefined } = this.request;
    const afterConnect = (action: () => void) =>
      socket.connecting ? socket.once('connect', action) : action();
    const onSilence = (): void => this.#timeOut(silenceTimeoutMs, 'no response within');
    const onReady = (): void => {
      clearTimeout(this.#connecting);
      if (silenceTimeoutMs <= 0) return;
      // The socket's own timeout is used instead of a timer, because it restarts whenever an upload makes progress.
      socket.setTimeout(Math.min(silenceTimeoutMs, LONGEST_TIMER_MS)).on('timeout', onSilence);
      this.#sent.once('response', () => socket.off('timeout', onSilence));
    };
    afterConnect(onConnected);
    if (this.url.protocol === 'https:' && !this.hasReusedConnection) socket.once('secureConnect', onReady);
    else afterConnect(onReady);
  }

  #receive(message: IncomingMessage): OpenResponse {
    this.#message = message;
    clearTimeout(this.#connecting);
    const { statusCode: status = 0, statusMessage: reason = '', headers, rawHeaders } = message;
    const tooLarge = (maxBytes: number) => () =>
      new HttpFailure('tooLarge', this.url, `the response is larger than ${maxBytes} bytes`);
    const stream = (options: StreamOptions = {}) => {
      const {
        maxBytes = Infinity,
        isRaw = false,
        silenceTimeoutMs = this.request.silenceTimeoutMs,
      } = options;
      const encoding = isRaw ? undefined : headers['content-encoding'];
      const chunks = this.#chunksOf(message, silenceTimeoutMs);
      return this.#finishing(decodedBody(chunks, encoding, maxBytes, tooLarge(maxBytes)), message);
    };
    return {
      status,
      reason,
      headers,
      headerList: rawHeaders.flatMap((name, at) =>
        at % 2 === 0 ? [[name, rawHeaders[at + 1] ?? ''] as const] : [],
      ),
      retryAfterMs: retryAfterMsOf((name) => headers[name]?.toString()),
      stream,
      read(maxBytes, onProgress) {
        const chunks = stream({ maxBytes });
        // The stated size of a compressed body is not that of the chunks.
        const totalBytes =
          headers['content-encoding'] === undefined ? Number(headers['content-length'] ?? 0) : 0;
        const counted =
          onProgress && reportingProgress(chunks, (doneBytes) => onProgress(doneBytes, totalBytes));
        return readAll(counted ?? chunks, maxBytes, tooLarge(maxBytes));
      },
      close: () => this.#fail(new Error('The response was closed.')),
    };
  }

  async *#chunksOf(
    message: IncomingMessage,
    silenceTimeoutMs: number | undefined,
  ): AsyncGenerator<Buffer, void> {
    const startTimer = () => this.#timer(silenceTimeoutMs, 'the response was silent for');
    let timer = startTimer();
    try {
      for await (const chunk of message as AsyncIterable<Buffer>) {
        clearTimeout(timer);
        yield chunk;
        timer = startTimer();
      }
    } catch (error) {
      throw new HttpFailure('unreachable', this.url, `the response broke off (${messageOf(error)})`);
    } finally {
      clearTimeout(timer);
    }
  }

  async *#finishing(body: AsyncIterable<Buffer>, message: IncomingMessage): AsyncGenerator<Buffer, void> {
    try {
      yield* body;
    } catch (error) {
      this.#fail(failureOf(this.url, error));
    } finally {
      // An unfinished request is destroyed, because after an early response the caller may reuse the memory of the body being
      // sent.
      if (!message.readableEnded || !this.#sent.writableFinished) this.#sent.destroy();
    }
    this.#failed.signal.throwIfAborted();
  }

  readonly #onAborted = (): void => this.#fail(this.request.signal?.reason);

  #timer(timeoutMs: number | undefined, words: string): NodeJS.Timeout | undefined {
    if (timeoutMs === undefined || timeoutMs <= 0) return undefined;
    return setTimeout(() => this.#timeOut(timeoutMs, words), Math.min(timeoutMs, LONGEST_TIMER_MS)).unref();
  }

  #timeOut(timeoutMs: number, words: string): void {
    this.#fail(new HttpFailure('timeout', this.url, `${words} ${timeoutMs} ms`));
  }

  #fail(error: unknown): void {
    this.#failed.abort(error);
    this.#reject(error);
    this.#release();
    this.#message?.destroy();
    this.#sent.destroy();
  }

  #release(): void {
    clearTimeout(this.#deadline);
    clearTimeout(this.#connecting);
    this.request.signal?.removeEventListener('abort', this.#onAborted);
  }
}
