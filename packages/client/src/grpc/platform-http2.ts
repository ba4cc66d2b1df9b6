/** Implements `Http2Framing` with `node:http2`. */
import {
  connect,
  type ClientHttp2Session,
  type ClientHttp2Stream,
  type IncomingHttpHeaders,
} from 'node:http2';
import type { Socket } from 'node:net';
import { holdBack } from '@grevy/runtime/memory';
import { ErrorCode, type HeaderFields, type ResponseReceiver } from '@grevy/http2';
import { MAX_STREAMS_PER_CONNECTION } from '../limits.js';
import type { Http2Connection, Http2Framing, Http2Stream, RequestHeaders } from './http2-connection.js';

/** The flag of a HEADERS frame with which a stream ends (RFC 9113, section 6.2). */
const END_STREAM = 0x1;

export const platformHttp2: Http2Framing = (socket) =>
  new Promise((resolve, reject) => {
    const endedEarly = new Error('The connection was closed before it spoke HTTP/2');
    if (socket.destroyed) {
      reject(socket.errored ?? endedEarly);
      return;
    }
    // This URL is a placeholder, because each request sets its own `:authority`.
    const session = connect('http://localhost', {
      createConnection: () => socket,
      settings: { enablePush: false },
      // Node.js resets streams when a session exceeds this memory limit. The limit is disabled, because flow control already
      // bounds the unread data.
      maxSessionMemory: Number.MAX_SAFE_INTEGER,
    });
    let failure: Error | undefined;
    session.on('error', (error: Error) => (failure ??= error));
    socket.on('error', (error) => session.destroy(error));
    session.once('close', () => reject(failure ?? endedEarly));
    session.once('remoteSettings', () => resolve(new PlatformConnection(session, socket)));
  });

class PlatformConnection implements Http2Connection {
  #requests = 0;
  #isLeft = false;

  constructor(
    private readonly session: ClientHttp2Session,
    private readonly socket: Socket,
  ) {
    session.once('goaway', () => (this.#isLeft = true));
  }

  get isOpen(): boolean {
    return !this.#isLeft && !this.session.closed && !this.session.destroyed;
  }

  request(headers: RequestHeaders, body: Buffer, receiver: ResponseReceiver): Http2Stream {
    const stream = this.session.request(headers);
    this.#requests += 1;
    if (this.#requests >= MAX_STREAMS_PER_CONNECTION) this.close();
    let error: Error | undefined;
    stream.on('response', (fields: IncomingHttpHeaders, flags: number) => {
      receiver.headers(Number(fields[':status']), fields as HeaderFields, (flags & END_STREAM) !== 0);
      // The listener is added only here, because Node.js might otherwise emit data before the headers.
      stream.on('data', (chunk: Buffer) => receiver.data(chunk));
    });
    stream.on('trailers', (fields: IncomingHttpHeaders) => receiver.trailers(fields as HeaderFields));
    stream.on('error', (cause: Error) => (error = cause));
    const handle = new PlatformStream(stream);
    stream.on('close', () => {
      for (const chunk of handle.unread()) receiver.data(chunk);
      receiver.ended({
        errorCode: stream.rstCode ?? ErrorCode.NO_ERROR,
        ...(error === undefined ? {} : { error }),
        isConnectionLost: this.socket.destroyed || this.session.destroyed,
      });
    });
    stream.end(body);
    return handle;
  }

  ping(onAnswer: () => void): void {
    this.session.ping((error) => {
      if (error === null) onAnswer();
    });
  }

  hold(isHeld: boolean): void {
    if (this.session.destroyed) return;
    if (isHeld) this.session.ref();
    else this.session.unref();
  }

  close(): void {
    this.#isLeft = true;
    this.session.close();
  }

  destroy(): void {
    this.#isLeft = true;
    this.session.destroy();
  }
}

class PlatformStream implements Http2Stream {
  /** The function that ends the current pause. It is set only while the stream is paused. */
  #release: (() => Buffer | undefined) | undefined;

  constructor(private readonly stream: ClientHttp2Stream) {}

  cancel(): void {
    this.stream.close(ErrorCode.CANCEL);
  }

  pause(): void {
    if (this.stream.destroyed) return;
    this.stream.pause();
    this.#release ??= holdBack(this.stream);
  }

  resume(): void {
    if (this.stream.destroyed) return;
    this.#release?.();
    this.#release = undefined;
    this.stream.resume();
  }

  /** Yields the data that a closed stream has not emitted. It may have jobs, which would stay locked if they were discarded. */
  *unread(): Generator<Buffer> {
    while (this.stream.readableLength > 0) yield this.stream.read() as Buffer;
    const held = this.#release?.();
    if (held !== undefined) yield held;
  }
}
