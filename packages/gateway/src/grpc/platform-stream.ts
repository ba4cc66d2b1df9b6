/** Adapts the streams and sessions of `node:http2` to the interfaces that gRPC calls use. */
import type { ServerHttp2Session, ServerHttp2Stream } from 'node:http2';
import type { Runtime } from '@grevy/protocol';
import { holdBack } from '@grevy/runtime/memory';
import { PLATFORM_CALL_OVERHEAD_BYTES } from '../limits.js';
import {
  type CallConnection,
  type CallListener,
  type CallStream,
  type Fields,
  UNLIMITED_WINDOW_BYTES,
} from './call-stream.js';
import { headerMemoryBytes } from './request-headers.js';

export class PlatformConnection implements CallConnection {
  constructor(
    readonly session: ServerHttp2Session,
    readonly runtime: Runtime,
  ) {}

  get isOver(): boolean {
    return this.session.destroyed;
  }

  get hasFlowControl(): boolean {
    return this.session.remoteSettings.initialWindowSize !== UNLIMITED_WINDOW_BYTES;
  }

  get peer(): string | undefined {
    return this.session.destroyed ? undefined : this.session.socket.remoteAddress;
  }

  ping(onAnswer: (isAnswered: boolean) => void): void {
    this.session.ping((error: Error | null) => onAnswer(error === null));
  }

  leave(code: number, reason?: string): void {
    if (this.session.destroyed) return;
    if (reason !== undefined) this.session.goaway(code, 0, Buffer.from(reason));
    // Destroy the session later, because this may be called while `node:http2` is reading or writing.
    this.runtime.defer(() => this.session.destroy(undefined, code));
  }
}

export class PlatformStream implements CallStream {
  readonly memoryBytes: number;
  #trailers: Fields | undefined;
  /** Stops holding back the stream's data. Only set while the stream is paused. */
  #release: (() => void) | undefined;

  /**
   * Wraps a stream of `node:http2`.
   * @param headerBytes the size of the request's headers, as HTTP/2 counts it
   */
  constructor(
    private readonly stream: ServerHttp2Stream,
    readonly connection: PlatformConnection,
    headerBytes: number,
  ) {
    this.memoryBytes = PLATFORM_CALL_OVERHEAD_BYTES + headerMemoryBytes(headerBytes);
  }

  get isWritable(): boolean {
    return !this.stream.destroyed && !this.stream.closed;
  }

  get headersSent(): boolean {
    return this.stream.headersSent;
  }

  listen(listener: CallListener): void {
    const { stream } = this;
    stream.on('data', (chunk: Buffer) => listener.data(chunk));
    stream.on('end', () => listener.requestEnded());
    stream.on('close', () => listener.closed());
    stream.on('wantTrailers', () => stream.sendTrailers({ ...this.#trailers }));
  }

  pause(onGrowth: (bytes: number) => void): void {
    this.stream.pause();
    this.#release = holdBack(this.stream, onGrowth);
  }

  resume(): void {
    this.#release?.();
    this.#release = undefined;
    this.stream.resume();
  }

  respond(headers: Fields): void {
    this.stream.respond(headers, { waitForTrailers: true });
  }

  write(bytes: Buffer, left: (isTaken: boolean) => void): void {
    // `node:http2` also reports success for data that was still unsent when the stream was destroyed.
    this.stream.write(bytes, (error) => left(!error && !this.stream.destroyed));
  }

  end(trailers: Fields): void {
    this.#trailers = trailers;
    this.stream.end();
    this.#leaveRest();
  }

  endAtOnce(headers: Fields): void {
    this.stream.respond(headers, { endStream: true });
    this.#leaveRest();
  }

  reset(code: number): void {
    this.stream.close(code);
    // `node:http2` keeps a stream, and does not emit `close`, until all of its data has been read.
    this.resume();
  }

  /** Closes the stream after the response if the request is incomplete, so that the rest is not read (RFC 9113, section 8.1). */
  #leaveRest(): void {
    if (this.stream.readableEnded) return;
    // While `node:http2` is reading, it sends nothing, and a reset would overtake the response.
    this.stream.once('finish', () => this.connection.runtime.defer(() => this.stream.close()));
  }
}
