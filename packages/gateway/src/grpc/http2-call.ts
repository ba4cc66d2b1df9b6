/**
 * One call of gRPC on a stream of HTTP/2: takes the request in, calls the handler, sends the answer (gRPC over HTTP/2).
 *
 * Invariants:
 *  1. The handler is called at most once, with the whole request, and not after the call is over.
 *  2. A call gets one status at most: what comes after it is ignored.
 *  3. When the stream closes, all that the call has held is free, and who waits for a cancellation knows of it.
 */
import type { IncomingHttpHeaders } from 'node:http2';
import type { Runtime, Timer } from '@grevy/protocol';
import type { Receipts, ReceivingCall } from '../connections/receipts.js';
import type { RequestBytes } from '../connections/request-bytes.js';
import type { IncompleteRequest, RequestIntake } from '../connections/request-intake.js';
import type { Roster } from '../connections/roster.js';
import type { UnreadOfCall, UnreadResponses } from '../connections/unread-responses.js';
import { deadlineExceeded, tooManyRequestBytes } from '../errors.js';
import type { CallListener, CallStream, Fields } from './call-stream.js';
import { RequestReader, type RequestMessage, framed } from './message-frame.js';
import type { MessageInflation } from './message-inflation.js';
import { timeoutMsOf } from './request-headers.js';
import { GrpcError, StatusCode } from './status.js';
import { statusTrailers } from './status-details.js';
import type { MethodHandler, ResponseStream } from './transport.js';

/** What all calls of a server share. */
export interface CallContext {
  readonly runtime: Runtime;
  /** The calls that have no answer yet. */
  readonly open: Roster<Http2Call>;
  readonly maxMessageSizeBytes: number;
  readonly requestBytes: RequestBytes;
  readonly intake: RequestIntake;
  readonly unreadResponses: UnreadResponses;
  readonly receipts: Receipts;
  readonly inflation: MessageInflation;
}

/** Each further field costs both ends a microsecond or two a call. */
const RESPONSE_HEADERS: Fields = {
  ':status': '200',
  'content-type': 'application/grpc',
  'grpc-accept-encoding': 'gzip',
};
const OK_TRAILERS: Fields = { 'grpc-status': String(StatusCode.OK) };

/** `open` until a status is decided; the rest of an answer may still be on its way after that. */
type CallState = 'open' | 'answered' | 'cancelled';

export class Http2Call implements ResponseStream, CallListener, ReceivingCall {
  #state: CallState = 'open';
  #isLeft = false;
  readonly #reader: RequestReader;
  readonly #unread: UnreadOfCall;
  readonly #request: IncompleteRequest;
  readonly #place: number;
  #heldBytes = 0;
  #deadline: Timer | undefined;
  #cancellationListeners: (() => void)[] | undefined;

  private constructor(
    private readonly stream: CallStream,
    private readonly headers: IncomingHttpHeaders,
    private readonly method: MethodHandler,
    private readonly context: CallContext,
  ) {
    this.#reader = new RequestReader(context.maxMessageSizeBytes);
    this.#unread = context.unreadResponses.ofCall(stream.connection);
    this.#request = context.intake.begun(stream);
    this.#place = context.open.enter(this);
  }

  static serve(
    stream: CallStream,
    headers: IncomingHttpHeaders,
    method: MethodHandler,
    context: CallContext,
  ): void {
    const call = new Http2Call(stream, headers, method, context);
    stream.listen(call);
    call.#startDeadline();
  }

  get cancelled(): boolean {
    return this.#state === 'cancelled';
  }

  get isLeft(): boolean {
    return this.#isLeft;
  }

  get unreadBytes(): number {
    return this.#unread.bytes;
  }

  header(name: string): string | undefined {
    const value = this.headers[name];
    return typeof value === 'object' ? value[0] : value;
  }

  onCancelled(listener: () => void): void {
    if (this.cancelled) listener();
    else (this.#cancellationListeners ??= []).push(listener);
  }

  send(message: Uint8Array): void {
    if (this.#isWritable) this.#write(message, ignore);
  }

  deliver(message: Uint8Array): Promise<boolean> {
    if (!this.#isWritable) return Promise.resolve(false);
    return new Promise((resolve) => {
      this.#write(message, (isTaken) => {
        if (isTaken) this.context.receipts.ask(this.stream.connection, this, resolve);
        else resolve(false);
      });
    });
  }

  end(): void {
    if (!this.#isWritable) return;
    this.#decided('answered');
    if (!this.stream.headersSent) this.stream.respond(RESPONSE_HEADERS);
    this.stream.end(OK_TRAILERS);
  }

  fail(error: GrpcError): void {
    if (!this.#isWritable) return;
    this.#decided('answered');
    this.#sendStatus(error);
  }

  /** @param left is called when the bytes have left, or never will */
  #write(message: Uint8Array, left: (isTaken: boolean) => void): void {
    this.#unread.sent(message.length);
    if (!this.stream.headersSent) this.stream.respond(RESPONSE_HEADERS);
    this.stream.write(framed(message), (isTaken) => {
      this.#unread.taken(message.length);
      left(isTaken);
    });
  }

  get #isWritable(): boolean {
    return this.#state === 'open' && this.stream.isWritable;
  }

  #startDeadline(): void {
    try {
      const timeoutMs = timeoutMsOf(this.headers);
      if (timeoutMs === undefined) return;
      this.#deadline = this.context.runtime.after(timeoutMs, () => this.#deadlinePassed());
    } catch (error) {
      this.fail(grpcErrorOf(error));
    }
  }

  data(chunk: Buffer): void {
    if (this.#state !== 'open' || !this.context.intake.received(this.stream, chunk.length)) return;
    this.#heldBytes += chunk.length;
    try {
      this.#reader.add(chunk);
    } catch (error) {
      this.fail(grpcErrorOf(error));
    }
  }

  requestEnded(): void {
    this.context.intake.ended(this.#request);
    if (!this.#isWritable) return;
    try {
      const message = this.#reader.message();
      if (!message.isCompressed) this.#handle(message.bytes);
      else void this.#handleInflated(message);
    } catch (error) {
      this.fail(grpcErrorOf(error));
    }
  }

  async #handleInflated({ bytes }: RequestMessage): Promise<void> {
    const { inflation, requestBytes } = this.context;
    try {
      if (this.headers['grpc-encoding'] !== 'gzip') throw compressionNotAnnounced();
      const request = await inflation.inflate(bytes);
      if (!this.#isWritable) return;
      if (!requestBytes.hold(request.length)) throw tooManyRequestBytes(requestBytes.maxBytes);
      this.#heldBytes += request.length;
      this.#handle(request);
    } catch (error) {
      this.fail(grpcErrorOf(error));
    }
  }

  #handle(request: Uint8Array): void {
    const { method } = this;
    if (method.kind === 'server-streaming') {
      method.handle(request, this);
      return;
    }
    method.handle(request, this).then(
      (response) => this.#answer(response),
      (error: unknown) => this.fail(grpcErrorOf(error)),
    );
  }

  /** The whole answer of a unary call. */
  #answer(response: Uint8Array): void {
    if (!this.#isWritable) return;
    this.#decided('answered');
    this.stream.respond(RESPONSE_HEADERS);
    this.stream.write(framed(response), ignore);
    this.stream.end(OK_TRAILERS);
    // Counts for nothing if all has gone out at once, and the stream has closed.
    this.#unread.sent(response.length);
  }

  #deadlinePassed(): void {
    if (!this.#isWritable) return;
    this.#decided('cancelled');
    this.#sendStatus(deadlineExceeded());
  }

  #sendStatus(error: GrpcError): void {
    const trailers = errorTrailers(error);
    if (this.stream.headersSent) this.stream.end(trailers);
    else this.stream.endAtOnce({ ...RESPONSE_HEADERS, ...trailers });
  }

  #decided(state: 'answered' | 'cancelled'): void {
    this.#state = state;
    this.context.open.leave(this.#place, this);
    this.#deadline?.cancel();
    this.#deadline = undefined;
    if (state === 'cancelled') for (const listener of this.#cancellationListeners ?? []) listener();
    this.#cancellationListeners = undefined;
  }

  closed(): void {
    this.context.intake.ended(this.#request);
    this.context.requestBytes.free(this.#heldBytes);
    this.#unread.end();
    if (this.#state !== 'open') return;
    this.#isLeft = true;
    this.#decided('cancelled');
  }
}

/** Refuses a request that does not become a call. */
export function refuse(stream: CallStream, httpStatus: number, error: GrpcError): void {
  stream.endAtOnce({ ...RESPONSE_HEADERS, ':status': String(httpStatus), ...errorTrailers(error) });
}

function errorTrailers(error: GrpcError): Fields {
  const { message, detailsBin } = statusTrailers(error);
  return {
    'grpc-status': String(error.code),
    'grpc-message': message,
    ...(detailsBin === undefined
      ? {}
      : { 'grpc-status-details-bin': Buffer.from(detailsBin).toString('base64') }),
  };
}

/** Handlers reject with GrpcErrors only; anything else is a bug, which must not hang the call. */
function grpcErrorOf(error: unknown): GrpcError {
  return error instanceof GrpcError ? error : new GrpcError(StatusCode.INTERNAL, String(error), [], 'plain');
}

function ignore(): void {
  // Whether it arrives does not matter.
}

function compressionNotAnnounced(): GrpcError {
  const message = "Can't decode compressed gRPC message as compression not configured";
  return new GrpcError(StatusCode.INTERNAL, message, [], 'plain');
}
