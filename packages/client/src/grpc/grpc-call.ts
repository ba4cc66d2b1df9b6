/**
 * One attempt of a gRPC call: it waits for a connection, sends the request, reads the responses, and ends with a status.
 *
 * `sink.end` is called once, after the last message. A request is resent on a new connection only if the gateway refused it
 * unprocessed (REFUSED_STREAM, or a connection that the gateway is closing).
 *
 * A reset discards the responses that are on their way. So a streaming call, whose responses have jobs, first asks the gateway to
 * end it, and reads on until then (spec 01 §4.5).
 */
import { randomUUID } from 'node:crypto';
import { ErrorCode, type ResponseReceiver, type StreamEnd } from '@grevy/http2';
import { CALL_ID_HEADER, END_CALL_PATH } from '@grevy/protocol/job-delivery';
import { messageOf } from '@grevy/protocol/message-of';
import { GatewayError } from '../gateway-error.js';
import { END_CALL, MAX_REFUSALS } from '../limits.js';
import { timerDelay } from '../platform-runtime.js';
import type { Attempt } from '../transport.js';
import type { CallHeaders } from './call-headers.js';
import type { GatewayConnection } from './gateway-connection.js';
import { errorOfHttpStatus, errorOfStreamEnd, errorOfTrailers } from './grpc-status.js';
import type { Http2Stream, ResponseHeaders } from './http2-connection.js';
import type { LiveConnection } from './live-connection.js';
import { framed, MessageReader, MessageTooLargeError } from './message-frame.js';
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
  /** The ID of a streaming call, by which the gateway is asked to end it. */
  readonly #id: string | undefined;
  /** The error with which the call ends, once it has been cancelled or has reached its deadline. */
  #stoppedFor: GatewayError | undefined;
  #endCall: GrpcCall | undefined;

  constructor(
    private readonly request: GrpcRequest,
    private readonly attempt: Attempt,
    private readonly connection: GatewayConnection,
    private readonly sink: AnswerSink,
  ) {
    this.#reader = new MessageReader(request.maxMessageSizeBytes);
    this.#window = new ResponseWindow(request.name, attempt.readAhead);
    this.#id = request.isUnary ? undefined : randomUUID();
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
      this.#deadline = setTimeout(() => this.#exceeded(timeoutMs), timerDelay(timeoutMs));
    }
    this.#send();
  }

  /** Cancels the stream and ends the call with CANCELLED. */
  readonly cancel = (): void => {
    if (!this.#isOver) this.#stop(new GatewayError(this.request.name, 'CANCELLED', 'Call cancelled'));
  };

  /** Stops reading responses from the connection. */
  pause(): void {
    if (this.#stoppedFor === undefined) this.#stream?.pause();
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
    if (this.#stoppedFor !== undefined) this.#deadline?.refresh();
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
    } else if (end.errorCode === ErrorCode.REFUSED_STREAM && this.#httpStatus === undefined) {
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
    const shared = request.headers.within(attempt.timeoutMs);
    const headers = this.#id === undefined ? shared : { ...shared, [CALL_ID_HEADER]: this.#id };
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
    if (this.#refusals > MAX_REFUSALS || this.#stoppedFor !== undefined) this.#end(error);
    else this.#send();
  }

  #exceeded(timeoutMs: number): void {
    const isSent = this.#stream !== undefined;
    const where = isSent ? '' : ', and there was no connection';
    const description = `Deadline exceeded after ${timeoutMs} ms${where}`;
    this.#stop(new GatewayError(this.request.name, 'DEADLINE_EXCEEDED', description, [], !isSent));
  }

  #stop(error: GatewayError): void {
    if (this.#stoppedFor !== undefined) return;
    this.#stoppedFor = error;
    if (this.#id === undefined || this.#carrier === undefined) return this.#reset();
    clearTimeout(this.#deadline);
    this.#deadline = setTimeout(() => this.#reset(), END_CALL.silenceMs);
    this.resume();
    this.#requestEnd(this.#id, END_CALL.attempts);
  }

  #requestEnd(id: string, attempts: number): void {
    // A connection that is closing takes no request. If the gateway has closed it, the gateway ends the call by itself.
    if (this.#isOver || this.#carrier?.isOpen !== true) return;
    const { headers, maxMessageSizeBytes } = this.request;
    const body = framed(Buffer.from(id), Infinity);
    const request = {
      name: 'End',
      headers: headers.at(END_CALL_PATH),
      body,
      isUnary: true,
      maxMessageSizeBytes,
    };
    const attempt = { headers: this.attempt.headers, timeoutMs: undefined, signal: undefined };
    this.#endCall = new GrpcCall(request, attempt, this.connection, {
      message: () => undefined,
      end: (error) => {
        // A proxy may have passed the request to another gateway. Zeebe does not have this call.
        const isElsewhere = error instanceof GatewayError && error.code === 'NOT_FOUND';
        if (isElsewhere && attempts > 1) this.#requestEnd(id, attempts - 1);
        else if (error !== undefined) this.#reset();
      },
    });
    this.#endCall.begin();
  }

  #reset(): void {
    if (this.#isOver) return;
    this.#stream?.cancel();
    this.#end(undefined);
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
    this.#endCall?.cancel();
    this.#release();
    this.sink.end(this.#stoppedFor ?? error);
  }

  #release(): void {
    this.#carrier?.callEnded();
    this.#carrier = undefined;
  }
}
