/**
 * One attempt of a gRPC call: it waits for a connection, sends the request, reads the responses, and ends with a status.
 *
 * `sink.end` is called once, after the last message. A request is resent on a new connection only if the gateway refused it
 * unprocessed (REFUSED_STREAM, or a connection that the gateway is closing).
 */
import type { StreamEnd } from '@grevy/http2';
import { messageOf } from '@grevy/protocol/message-of';
import { GatewayError } from '../gateway-error.js';
import { MAX_REFUSALS, MAX_TIMER_MS } from '../limits.js';
import type { Attempt } from '../transport.js';
import type { CallHeaders } from './call-headers.js';
import type { GatewayConnection } from './gateway-connection.js';
import { errorOfHttpStatus, errorOfStreamEnd, errorOfTrailers } from './grpc-status.js';
import {
  Http2ErrorCode,
  type Http2Stream,
  type ResponseHeaders,
  type ResponseReceiver,
} from './http2-connection.js';
import type { LiveConnection } from './live-connection.js';
import { MessageReader, MessageTooLargeError } from './message-frame.js';
import { ResponseWindow } from './response-window.js';

/** Receives the messages and the outcome of a call. */
export interface AnswerSink {
  message(bytes: Buffer): void;
  /** Receives the call's trailers, before `end` is called. */
  trailers?(trailers: ResponseHeaders): void;
  /** Called once when the call ends, with its error, or with undefined if the status is OK. */
  end(error: Error | undefined): void;
}

export interface GrpcRequest {
  /** The name of the RPC, such as `CompleteJob`. */
  readonly name: string;
  readonly headers: CallHeaders;
  /** The request message with its gRPC frame header. */
  readonly body: Buffer;
  /** Whether the call has a single response, and therefore ends as soon as that response and the status have arrived. */
  readonly isUnary: boolean;
  readonly maxMessageSizeBytes: number;
}

const HTTP_OK = 200;

export class GrpcCall implements ResponseReceiver {
  readonly #window: ResponseWindow;
  #reader: MessageReader;
  #stream: Http2Stream | undefined;
  #carrier: LiveConnection | undefined;
  #deadline: NodeJS.Timeout | undefined;
  #httpStatus: number | undefined;
  /** The status from the trailers, once they have arrived. */
  #status: { readonly error: GatewayError | undefined } | undefined;
  #messageCount = 0;
  #refusals = 0;
  #isOver = false;

  constructor(
    private readonly request: GrpcRequest,
    private readonly attempt: Attempt,
    private readonly connection: GatewayConnection,
    private readonly sink: AnswerSink,
  ) {
    this.#reader = new MessageReader(request.maxMessageSizeBytes);
    this.#window = new ResponseWindow(request.name, attempt.readAhead);
  }

  get windowBytes(): number {
    return this.#window.bytes;
  }

  begin(): void {
    const { signal, timeoutMs } = this.attempt;
    if (signal?.aborted === true) {
      this.cancel();
      return;
    }
    signal?.addEventListener('abort', this.cancel, { once: true });
    if (timeoutMs !== undefined) {
      this.#deadline = setTimeout(() => this.#exceeded(timeoutMs), Math.min(timeoutMs, MAX_TIMER_MS));
    }
    this.#send();
  }

  /** Cancels the stream and ends the call with CANCELLED. */
  readonly cancel = (): void => {
    if (this.#isOver) return;
    this.#stream?.cancel();
    this.#end(new GatewayError(this.request.name, 'CANCELLED', 'Call cancelled'));
  };

  /** Stops reading responses from the connection. */
  pause(): void {
    this.#stream?.pause();
  }

  resume(): void {
    this.#stream?.resume();
  }

  headers(status: number, headers: ResponseHeaders, isWhole: boolean): void {
    this.#carrier?.heard();
    this.#httpStatus = status;
    if (isWhole) this.trailers(headers);
  }

  data(chunk: Buffer): void {
    // The body of an HTTP error, such as a proxy's error page, is not a gRPC message.
    if (this.#isOver || this.#httpStatus !== HTTP_OK) return;
    this.#carrier?.heard();
    try {
      for (const message of this.#reader.add(chunk)) {
        this.#messageCount += 1;
        this.#window.received(message.length);
        this.sink.message(message);
      }
    } catch (error) {
      this.#broken(error);
    }
  }

  trailers(trailers: ResponseHeaders): void {
    if (this.#isOver) return;
    const error = errorOfTrailers(this.request.name, this.#httpStatus, trailers);
    this.#status = { error };
    this.sink.trailers?.(trailers);
    // A streaming call does not end here, because some of its responses may still be unread.
    if (this.request.isUnary && (error !== undefined || this.#messageCount > 0)) this.#end(error);
  }

  ended(end: StreamEnd): void {
    if (this.#isOver) return;
    const { name } = this.request;
    if (this.#status !== undefined) {
      const isCut = this.#status.error === undefined && this.#reader.isWithinMessage;
      this.#end(
        isCut
          ? new GatewayError(name, 'INTERNAL', 'The response ended in the middle of a message')
          : this.#status.error,
      );
    } else if (this.#httpStatus !== undefined && this.#httpStatus !== HTTP_OK) {
      this.#end(errorOfHttpStatus(name, this.#httpStatus));
    } else if (end.errorCode === Http2ErrorCode.REFUSED_STREAM && this.#httpStatus === undefined) {
      this.#refused(errorOfStreamEnd(name, end));
    } else this.#end(errorOfStreamEnd(name, end));
  }

  #send(): void {
    const open = this.connection.current;
    if (open !== undefined) this.#sendOver(open);
    else this.connection.opened().then((opened) => this.#sendOver(opened), this.#unconnected);
  }

  #sendOver(carrier: LiveConnection): void {
    if (this.#isOver) return;
    const { request, attempt } = this;
    const headers = request.headers.within(attempt.timeoutMs);
    const own = attempt.headers;
    try {
      const all = own.size === 0 ? headers : { ...Object.fromEntries(own), ...headers };
      this.#stream = carrier.request(all, request.body, this);
      this.#carrier = carrier;
    } catch (error) {
      const thrown = error instanceof Error ? error : new Error(String(error));
      // The request may have failed because the connection closed in this same tick. It then counts as unsent.
      if (carrier.isOpen) this.#end(thrown);
      else this.#refused(new GatewayError(request.name, 'UNAVAILABLE', thrown.message, [], true));
    }
  }

  readonly #unconnected = (cause: unknown): void => {
    const reason = messageOf(cause);
    const isSaid = /^(Name resolution failed|Failed to parse)/.test(reason);
    const description = isSaid ? reason : `No connection established. Last error: ${reason}`;
    this.#end(new GatewayError(this.request.name, 'UNAVAILABLE', description, [], true, { cause }));
  };

  #refused(error: GatewayError): void {
    this.#release();
    this.#refusals += 1;
    if (this.#refusals > MAX_REFUSALS) this.#end(error);
    else this.#send();
  }

  #exceeded(timeoutMs: number): void {
    const isSent = this.#stream !== undefined;
    this.#stream?.cancel();
    const where = isSent ? '' : ', and there was no connection';
    const description = `Deadline exceeded after ${timeoutMs} ms${where}`;
    this.#end(new GatewayError(this.request.name, 'DEADLINE_EXCEEDED', description, [], !isSent));
  }

  #broken(error: unknown): void {
    this.#stream?.cancel();
    const code = error instanceof MessageTooLargeError ? 'RESOURCE_EXHAUSTED' : 'INTERNAL';
    const description = messageOf(error);
    this.#end(new GatewayError(this.request.name, code, description));
  }

  #end(error: Error | undefined): void {
    if (this.#isOver) return;
    this.#isOver = true;
    clearTimeout(this.#deadline);
    this.attempt.signal?.removeEventListener('abort', this.cancel);
    this.#release();
    this.sink.end(error);
  }

  #release(): void {
    this.#carrier?.callEnded();
    this.#carrier = undefined;
  }
}
