/**
 * One gRPC call on an HTTP/2 stream: it admits the caller, reads the request, runs the handler and sends the response.
 * Invariants: the handler runs at most once, with the whole request, and never after the call has ended. Only the first status is
 * sent. When the stream closes, the call's memory is released and its cancellation listeners have been called. A guarded method's
 * request is not read before the caller is admitted.
 */
import type { IncomingHttpHeaders } from 'node:http2';
import { CALL_ID_HEADER, type Runtime, type Timer } from '@grevy/protocol';
import { WHOLE_DESCRIPTION_FIELD } from '@grevy/protocol/whole-description';
import type { ByteBudget, RequestSlot } from '@grevy/runtime/memory';
import type { Receipts, ReceivingCall } from '../connections/receipts.js';
import type { IncompleteRequest, RequestIntake } from '../connections/request-intake.js';
import type { Roster } from '../connections/roster.js';
import { hasProxyHeader, type TrustedProxies } from '../connections/trusted-proxies.js';
import type { UnreadOfCall, UnreadResponses } from '../connections/unread-responses.js';
import type { Peer } from '../caller.js';
import { clientGone, deadlineExceeded, tooManyRequestBytes } from '../errors.js';
import {
  MAX_PROXIED_TRAILER_BYTES,
  MAX_STATUS_HEADER_BYTES,
  MAX_WHOLE_DESCRIPTION_BYTES,
} from '../limits.js';
import type { CallListener, CallStream, Fields } from './call-stream.js';
import { RequestReader, framed } from './message-frame.js';
import type { MessageInflation } from './message-inflation.js';
import { timeoutMsOf } from './request-headers.js';
import { GrpcError, StatusCode } from './status.js';
import { type StatusTrailers, statusTrailers } from './status-details.js';
import type { MethodHandler, ResponseStream, ServedMethod, UnaryCall } from './transport.js';

/** The state that all calls of a server share. */
export interface CallContext {
  readonly runtime: Runtime;
  /** The calls that have no answer yet. */
  readonly open: Roster<Http2Call>;
  /** The calls that their clients have given an ID, until their streams close. */
  readonly byId: Map<string, Http2Call>;
  readonly maxMessageSizeBytes: number;
  readonly requestBytes: ByteBudget;
  readonly intake: RequestIntake;
  readonly unreadResponses: UnreadResponses;
  readonly receipts: Receipts;
  readonly inflation: MessageInflation;
  readonly proxies: TrustedProxies;
}

/**
 * The headers of every response. Keep them few, because each field costs the client and the server a microsecond or two per call.
 */
const RESPONSE_HEADERS: Fields = {
  ':status': '200',
  'content-type': 'application/grpc',
  'grpc-accept-encoding': 'gzip',
};

/**
 * Caches the response headers of each error. Under overload, thousands of calls a second get the same error, and the HPACK
 * encoder encodes the same header object only once.
 */
const ERROR_RESPONSES = {
  direct: new WeakMap<GrpcError, Fields>(),
  proxied: new WeakMap<GrpcError, Fields>(),
};
const OK_TRAILERS: Fields = { 'grpc-status': String(StatusCode.OK) };

/** A call is `open` until its status is decided. Part of the response may still be in transit after that. */
type CallState = 'open' | 'answered' | 'cancelled';

export class Http2Call implements ResponseStream, UnaryCall, CallListener, ReceivingCall {
  #state: CallState = 'open';
  #isLeft = false;
  #isClosed = false;
  /** The handler of the call; undefined until the caller is admitted. */
  #handler: MethodHandler | undefined;
  readonly #reader: RequestReader;
  readonly #maxMessageSizeBytes: number;
  readonly #unread: UnreadOfCall;
  readonly #request: IncompleteRequest;
  readonly #place: number;
  /** The number of bytes that this call holds in the budget `context.requestBytes`. */
  #heldBytes = 0;
  /** Whether authentication is still running. Until it ends, the call stays in memory even if its stream closes. */
  #isAdmitting = false;
  #okTrailers = OK_TRAILERS;
  #deadline: Timer | undefined;
  #cancellationListeners: (() => void)[] | undefined;

  private constructor(
    private readonly stream: CallStream,
    private readonly slot: RequestSlot,
    private readonly headers: IncomingHttpHeaders,
    private readonly method: ServedMethod,
    private readonly context: CallContext,
  ) {
    const ownLimit = method.kind === 'guarded' ? undefined : method.maxMessageSizeBytes;
    this.#maxMessageSizeBytes = ownLimit ?? context.maxMessageSizeBytes;
    this.#reader = new RequestReader(this.#maxMessageSizeBytes);
    this.#unread = context.unreadResponses.ofCall(stream.connection);
    this.#request = context.intake.begun(stream);
    this.#place = context.open.enter(this);
    const id = this.header(CALL_ID_HEADER);
    if (id !== undefined) context.byId.set(id, this);
  }

  static serve(
    stream: CallStream,
    slot: RequestSlot,
    headers: IncomingHttpHeaders,
    method: ServedMethod,
    context: CallContext,
  ): void {
    const call = new Http2Call(stream, slot, headers, method, context);
    stream.listen(call);
    try {
      call.#startDeadline();
      call.#admit();
    } catch (error) {
      call.fail(grpcErrorOf(error));
    }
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

  get peer(): Peer {
    const { connection } = this.stream;
    const address = this.context.proxies.clientAddress(connection.peer ?? '', this.header('x-forwarded-for'));
    return { address, connection };
  }

  get isProxied(): boolean {
    const { peer, hasFlowControl } = this.stream.connection;
    // By default nginx adds no proxy header, but it can be recognized because it turns flow control off.
    return !hasFlowControl || this.context.proxies.has(peer) || hasProxyHeader((name) => this.header(name));
  }

  header(name: string): string | undefined {
    const value = this.headers[name];
    return typeof value === 'object' ? value[0] : value;
  }

  onCancelled(listener: () => void): void {
    if (this.cancelled) listener();
    else (this.#cancellationListeners ??= []).push(listener);
  }

  addTrailers(trailers: Fields): void {
    this.#okTrailers = { ...this.#okTrailers, ...trailers };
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

  /** Sends a message. `left` gets true when the connection has accepted the bytes, or false if it never will. */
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
    const timeoutMs = timeoutMsOf(this.headers);
    if (timeoutMs === undefined) return;
    this.#deadline = this.context.runtime.after(timeoutMs, () => this.cancel(deadlineExceeded()));
  }

  #admit(): void {
    const { method } = this;
    const handler = method.kind === 'guarded' ? method.admit(this) : method;
    if (handler instanceof Promise) void this.#awaitAdmission(handler);
    else this.#handler = handler;
  }

  async #awaitAdmission(handler: Promise<MethodHandler>): Promise<void> {
    this.#isAdmitting = true;
    this.slot.protect();
    this.stream.pause((bytes) => this.#hold(bytes));
    try {
      this.#handler = await handler;
    } catch (error) {
      this.fail(grpcErrorOf(error));
    }
    this.#isAdmitting = false;
    if (this.#isClosed) this.slot.release();
    else this.slot.expose();
    // The data that was buffered during authentication is taken out of the memory budget, because it is counted again when it is
    // read.
    this.#freeHeldBytes();
    this.stream.resume();
  }

  data(chunk: Buffer): void {
    if (!this.#isWritable) return;
    try {
      this.#reader.add(chunk);
      this.#hold(this.#reader.memoryBytes - this.#heldBytes);
    } catch (error) {
      this.fail(grpcErrorOf(error));
    }
  }

  /** Counts memory until the stream closes. If there is no capacity, the stream is reset. */
  #hold(bytes: number): void {
    if (this.context.intake.received(this.stream, bytes)) this.#heldBytes += bytes;
    else if (this.#state === 'open') this.#decided('cancelled');
  }

  #freeHeldBytes(): void {
    this.context.requestBytes.free(this.#heldBytes);
    this.#heldBytes = 0;
  }

  requestEnded(): void {
    this.context.intake.ended(this.#request);
    const handler = this.#handler;
    if (!this.#isWritable || handler === undefined) return;
    try {
      const { bytes, isCompressed } = this.#reader.message();
      if (isCompressed) this.#handleCompressed(handler, bytes);
      else this.#handle(handler, bytes);
    } catch (error) {
      this.fail(grpcErrorOf(error));
    }
  }

  #handleCompressed(handler: MethodHandler, packed: Buffer): void {
    const { inflation, requestBytes } = this.context;
    if (this.headers['grpc-encoding'] !== 'gzip') throw compressionNotAnnounced();
    inflation
      .inflate(packed, this.#maxMessageSizeBytes, this)
      .then((request) => {
        if (request === undefined || !this.#isWritable) return;
        if (!requestBytes.hold(request.length)) throw tooManyRequestBytes(requestBytes.maxBytes);
        this.#heldBytes += request.length;
        this.#handle(handler, request);
      })
      .catch((error: unknown) => this.fail(grpcErrorOf(error)));
  }

  #handle(handler: MethodHandler, request: Uint8Array): void {
    // From now on the call may have an effect, so it must not be evicted: the client would retry it and repeat that effect.
    // Health checks have no effect, so they stay evictable.
    if (this.method.kind === 'guarded') this.slot.protect();
    if (handler.kind === 'server-streaming') {
      handler.handle(request, this);
      return;
    }
    handler.handle(request, this).then(
      (response) => this.#answer(response),
      (error: unknown) => this.fail(grpcErrorOf(error)),
    );
  }

  /** Sends the complete response of a unary call. */
  #answer(response: Uint8Array): void {
    if (!this.#isWritable) return;
    this.#decided('answered');
    this.stream.respond(RESPONSE_HEADERS);
    this.stream.write(framed(response), ignore);
    this.stream.end(this.#okTrailers);
    // Count the response as not yet read by the client. This has no effect if it was sent synchronously and the stream has
    // already closed.
    this.#unread.sent(response.length);
  }

  /** Stops the handler. The client still gets the messages that have been sent, and then the status. */
  cancel(status = clientGone()): void {
    if (!this.#isWritable) return;
    this.#decided('cancelled');
    this.#sendStatus(status);
  }

  #sendStatus(error: GrpcError): void {
    const responses = ERROR_RESPONSES[this.isProxied ? 'proxied' : 'direct'];
    const known = this.stream.headersSent ? undefined : responses.get(error);
    if (known !== undefined) return this.stream.endAtOnce(known);
    const status = statusTrailers(
      error,
      this.isProxied ? MAX_PROXIED_TRAILER_BYTES : MAX_STATUS_HEADER_BYTES,
    );
    const trailers = errorTrailers(error, status);
    if (this.stream.headersSent) this.stream.end(trailers);
    else if (status.isCut === true && this.header(WHOLE_DESCRIPTION_FIELD) !== undefined) {
      this.#write(Buffer.from(error.message).subarray(0, MAX_WHOLE_DESCRIPTION_BYTES), ignore);
      this.stream.end({ ...trailers, [WHOLE_DESCRIPTION_FIELD]: 'sent' });
    } else {
      const response = { ...RESPONSE_HEADERS, ...trailers };
      if (status.isCut !== true) responses.set(error, response);
      this.stream.endAtOnce(response);
    }
  }

  #decided(state: 'answered' | 'cancelled'): void {
    this.#state = state;
    this.context.open.leave(this.#place, this);
    this.#reader.discard();
    this.#deadline?.cancel();
    this.#deadline = undefined;
    if (state === 'cancelled') for (const listener of this.#cancellationListeners ?? []) listener();
    this.#cancellationListeners = undefined;
  }

  closed(): void {
    this.#isClosed = true;
    const id = this.header(CALL_ID_HEADER);
    if (id !== undefined) this.context.byId.delete(id);
    this.context.intake.ended(this.#request);
    this.#freeHeldBytes();
    if (!this.#isAdmitting) this.slot.release();
    this.#unread.end();
    if (this.#state !== 'open') return;
    this.#isLeft = true;
    this.#decided('cancelled');
  }
}

/** Responds with an error to a request that cannot be served as a gRPC call. */
export function refuse(stream: CallStream, slot: RequestSlot, httpStatus: number, error: GrpcError): void {
  stream.listen({ data: ignore, requestEnded: ignore, closed: () => slot.release() });
  const trailers = errorTrailers(error, statusTrailers(error));
  stream.endAtOnce({ ...RESPONSE_HEADERS, ':status': String(httpStatus), ...trailers });
}

function errorTrailers(error: GrpcError, { message, detailsBin }: StatusTrailers): Fields {
  return {
    'grpc-status': String(error.code),
    'grpc-message': message,
    ...(detailsBin === undefined
      ? {}
      : { 'grpc-status-details-bin': Buffer.from(detailsBin).toString('base64') }),
  };
}

/** Wraps any other error as INTERNAL. Handlers should reject only with `GrpcError`, but a bug must not leave the call hanging. */
function grpcErrorOf(error: unknown): GrpcError {
  return error instanceof GrpcError ? error : new GrpcError(StatusCode.INTERNAL, String(error), [], 'plain');
}

function ignore(): void {
  // Does nothing. It is the callback for events that are ignored.
}

function compressionNotAnnounced(): GrpcError {
  const message = "Can't decode compressed gRPC message as compression not configured";
  return new GrpcError(StatusCode.INTERNAL, message, [], 'plain');
}
