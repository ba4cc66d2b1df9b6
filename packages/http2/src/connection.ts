/**
 * The part of an HTTP/2 connection (RFC 9113) that client and server share, as far as gRPC needs it. There is no server push and
 * no upgrade, and priorities are ignored.
 *
 * Invariants:
 *   1. All frames that are sent in one turn of the event loop go out in one write.
 *   2. A peer that violates the protocol gets an error code, with GOAWAY for the connection or RST_STREAM for one stream.
 */
import type { Socket } from 'node:net';
import {
  ConnectionError,
  ErrorCode,
  Flag,
  FrameType,
  MAX_31_BITS,
  PING_BYTES,
  StreamError,
} from './frames.js';
import { FrameReader, withoutPadding } from './frame-reader.js';
import type { FrameWriter } from './frame-writer.js';
import { checkDependency, dependencyOf, HeaderBlock, PRIORITY_BYTES } from './header-block.js';
import { HeaderDecoder } from './hpack/header-decoder.js';
import type { HeaderList } from './hpack/header-list.js';
import {
  CONNECTION_WINDOW_BYTES,
  DEFAULT_WINDOW_BYTES,
  FAREWELL_MS,
  HEADER_BLOCK_TIMEOUT_MS,
  MAX_LEFT_STREAMS,
  MAX_USELESS_FRAMES,
  USELESS_FRAMES_PERIOD_MS,
} from './limits.js';
import { Outbox } from './outbox.js';
import { OwnPings } from './own-pings.js';
import { readSettings } from './settings.js';
import type { Stream, StreamConnection } from './stream.js';

export abstract class Connection<S extends Stream> implements StreamConnection {
  abstract readonly receiveWindow: number;
  protected readonly out: Outbox;
  protected readonly writer: FrameWriter;
  protected readonly streams = new Map<number, S>();
  protected streamWindow = DEFAULT_WINDOW_BYTES;
  protected isClosing = false;
  protected failure: Error | undefined;
  readonly #reader = new FrameReader((type, flags, streamId, payload) =>
    this.#frame(type, flags, streamId, payload),
  );
  readonly #decoder = new HeaderDecoder();
  readonly #pings = new OwnPings();
  #receiveWindow = CONNECTION_WINDOW_BYTES;
  /** The header block that is waiting for further CONTINUATION frames. */
  #block: HeaderBlock | undefined;
  #blockTimer: NodeJS.Timeout | undefined;
  readonly #leftStreams = new Set<number>();
  #uselessFrames = 0;
  #uselessSinceMs = 0;
  #isReady = false;
  #isGoodbyeSaid = false;
  /** Whether this side has aborted the connection. Later incoming frames are ignored. */
  #hasLeft = false;

  protected constructor(protected readonly socket: Socket) {
    this.out = new Outbox(socket, (stream) => this.localEnded(stream));
    this.writer = this.out.writer;
    socket.on('data', (chunk: Buffer) => this.read(chunk));
    socket.on('end', () => socket.destroy());
    socket.on('error', (error) => (this.failure ??= error));
    socket.on('close', () => this.#endStreams());
  }

  /**
   * Whether the connection accepts new streams. It is permanently false after the connection ends, is closed, or receives GOAWAY.
   */
  get isOpen(): boolean {
    return !this.isClosing && !this.socket.destroyed;
  }

  /**
   * Sends a PING.
   * @param onLost is called if the connection ends before the acknowledgement arrives
   */
  ping(onAnswer: () => void, onLost?: () => void): void {
    if (this.socket.destroyed) {
      onLost?.();
      return;
    }
    this.writer.ping(this.#pings.add(onAnswer, onLost), false);
    this.out.flushLater();
  }

  /** Sets whether the connection keeps the Node.js process alive. */
  hold(isHeld: boolean): void {
    if (isHeld) this.socket.ref();
    else this.socket.unref();
  }

  /** Closes gracefully: the connection accepts no new streams, and ends when the open streams have ended. */
  close(): void {
    this.isClosing = true;
    this.endIfIdle();
  }

  /** Sends GOAWAY with the reason, and ends the connection and all its streams immediately. */
  leave(code: number, reason: string): void {
    if (this.#hasLeft) return;
    this.#hasLeft = true;
    this.isClosing = true;
    this.sayGoodbye(code, reason);
    this.#endStreams();
    this.socket.end();
    // Incoming data is read and discarded for a while, because closing the socket earlier could make the peer lose the GOAWAY.
    const timer = setTimeout(() => this.socket.destroy(), FAREWELL_MS);
    this.socket.once('close', () => clearTimeout(timer));
  }

  /** Destroys the connection and all its streams immediately. */
  destroy(): void {
    this.isClosing = true;
    this.socket.destroy();
  }

  acknowledge(stream: Stream, bytes: number): void {
    this.writer.windowUpdate(stream.id, bytes);
    this.out.flushLater();
  }

  reset(stream: Stream, code: number): void {
    if (stream.id > 0) {
      this.writer.reset(stream.id, code);
      this.out.flushLater();
      this.#remember(stream.id);
    }
    // The stream ends asynchronously, so that the caller of `reset` can report its own reason first.
    queueMicrotask(() => stream.end({ errorCode: code, isConnectionLost: false }));
    this.forget(stream);
  }

  /** Returns whether this side has recently reset the stream. Frames that were still in flight are then ignored (section 5.1). */
  protected wasLeft(streamId: number): boolean {
    return this.#leftStreams.has(streamId);
  }

  #remember(streamId: number): void {
    this.#leftStreams.add(streamId);
    if (this.#leftStreams.size <= MAX_LEFT_STREAMS) return;
    for (const oldest of this.#leftStreams) {
      this.#leftStreams.delete(oldest);
      return;
    }
  }

  send(stream: Stream): void {
    this.out.send(stream);
  }

  protected abstract fieldsArrived(streamId: number, list: HeaderList, isEnd: boolean): void;
  /**
   * Returns the stream that a frame belongs to.
   * @throws ConnectionError or StreamError if the stream cannot accept a frame of this type now
   */
  protected abstract streamFor(type: number, streamId: number): S | undefined;
  /** Is called when the peer has sent END_STREAM on a stream. */
  protected abstract remoteEnded(stream: S): void;
  /**
   * Is called when the peer has sent GOAWAY.
   * @param lastId the id of the last stream that the peer has processed
   */
  protected abstract left(lastId: number): void;
  /** Whether the peer may enable server push in its settings. Only a client may do so. */
  protected abstract readonly mayPeerTakePushes: boolean;
  protected abstract settingsArrived(maxStreams: number | undefined): void;
  /** The id of the last stream that the peer has opened and this side has processed. */
  protected abstract get lastPeerStreamId(): number;
  protected settingsAcknowledged(): void {
    // This hook does nothing by default. Only the server's connection overrides it.
  }
  protected pinged(): void {
    // This hook does nothing by default. Only the server's connection overrides it.
  }
  /** Is called when the peer has reset an open stream, or has caused this side to reset it. */
  protected wasReset(): void {
    // This hook does nothing by default. Only the server's connection overrides it.
  }

  /** Removes a stream that has ended in both directions, or was reset. */
  protected forget(stream: Stream): void {
    this.streams.delete(stream.id);
    this.out.forget(stream);
    if (this.isClosing) this.endIfIdle();
  }

  protected endIfIdle(): void {
    if (this.streams.size > 0 || this.socket.writableEnded) return;
    this.sayGoodbye(ErrorCode.NO_ERROR);
    this.out.flush();
    this.socket.end();
  }

  protected read(chunk: Buffer): void {
    if (this.#hasLeft) return;
    try {
      this.#reader.add(chunk);
    } catch (error) {
      this.fail(error);
    }
  }

  protected fail(error: unknown): void {
    this.failure ??= error instanceof Error ? error : new Error(String(error));
    if (error instanceof ConnectionError) this.leave(error.code, error.message);
    // Any other error is a bug in this code, and must end only this connection.
    else this.leave(ErrorCode.INTERNAL_ERROR, '');
  }

  protected useless(): void {
    if (this.#uselessFrames === 0) this.#uselessSinceMs = performance.now();
    this.#uselessFrames += 1;
    if (this.#uselessFrames <= MAX_USELESS_FRAMES) return;
    if (performance.now() - this.#uselessSinceMs < USELESS_FRAMES_PERIOD_MS) {
      throw tooMuch('It sends frames without use');
    }
    this.#uselessFrames = 0;
  }

  #frame(type: number, flags: number, streamId: number, payload: Buffer): void {
    if (this.#hasLeft) return;
    if (!this.#isReady && (type !== FrameType.SETTINGS || (flags & Flag.ACK) !== 0)) {
      throw broken('It does not begin with its settings');
    }
    if (this.#block !== undefined && (type !== FrameType.CONTINUATION || this.#block.streamId !== streamId)) {
      throw broken('Another frame stands between header fields');
    }
    try {
      this.#take(type, flags, streamId, payload);
    } catch (error) {
      if (!(error instanceof StreamError)) throw error;
      this.#refuse(streamId, error);
    }
  }

  #refuse(streamId: number, error: StreamError): void {
    this.useless();
    const stream = this.streams.get(streamId);
    if (stream !== undefined) {
      this.reset(stream, error.code);
      this.wasReset();
    } else {
      this.writer.reset(streamId, error.code);
      this.out.flushLater();
    }
  }

  #take(type: number, flags: number, streamId: number, payload: Buffer): void {
    switch (type) {
      case FrameType.DATA:
        return this.#data(flags, streamId, payload);
      case FrameType.HEADERS:
        return this.#headers(flags, streamId, payload);
      case FrameType.CONTINUATION:
        return this.#continuation(flags, payload);
      case FrameType.RST_STREAM:
        return this.#reset(streamId, payload);
      case FrameType.SETTINGS:
        return this.#settings(flags, streamId, payload);
      case FrameType.PING:
        return this.#ping(flags, streamId, payload);
      case FrameType.GOAWAY:
        return this.#goaway(streamId, payload);
      case FrameType.WINDOW_UPDATE:
        return this.#windowUpdate(streamId, payload);
      case FrameType.PRIORITY:
        return this.#priority(streamId, payload);
      case FrameType.PUSH_PROMISE:
        throw broken('It pushes a stream that nobody has allowed');
      default:
        this.useless();
    }
  }

  #data(flags: number, streamId: number, payload: Buffer): void {
    if (streamId === 0) throw broken('DATA belongs to a stream');
    if (payload.length > 0) this.#uselessFrames = 0;
    else if ((flags & Flag.END_STREAM) === 0) this.useless();
    this.#receiveWindow -= payload.length;
    if (this.#receiveWindow < 0) throw overrun();
    // The connection's window is refilled on arrival, so that unread streams do not block the other streams.
    if (this.#receiveWindow < CONNECTION_WINDOW_BYTES / 2) {
      this.writer.windowUpdate(0, CONNECTION_WINDOW_BYTES - this.#receiveWindow);
      this.#receiveWindow = CONNECTION_WINDOW_BYTES;
      this.out.flushLater();
    }
    const data = (flags & Flag.PADDED) === 0 ? payload : withoutPadding(payload);
    const stream = this.streamFor(FrameType.DATA, streamId);
    if (stream === undefined) return;
    if (!stream.arrivedData(data, payload.length)) throw overrun();
    if ((flags & Flag.END_STREAM) !== 0) this.remoteEnded(stream);
  }

  #headers(flags: number, streamId: number, payload: Buffer): void {
    if (streamId === 0) throw broken('HEADERS belong to a stream');
    this.#uselessFrames = 0;
    const unpadded = (flags & Flag.PADDED) === 0 ? payload : withoutPadding(payload);
    const hasPriority = (flags & Flag.PRIORITY) !== 0;
    const part = hasPriority ? unpadded.subarray(PRIORITY_BYTES) : unpadded;
    const isEnd = (flags & Flag.END_STREAM) !== 0;
    const dependency = hasPriority ? dependencyOf(unpadded) : 0;
    const block = new HeaderBlock(streamId, isEnd, dependency);
    if ((flags & Flag.END_HEADERS) !== 0) {
      this.#fields(block, part);
      return;
    }
    block.add(part);
    this.#block = block;
    const overdue = (): void => this.fail(tooMuch('Its header fields do not end'));
    this.#blockTimer = setTimeout(overdue, HEADER_BLOCK_TIMEOUT_MS);
  }

  #continuation(flags: number, payload: Buffer): void {
    const block = this.#block;
    if (block === undefined) throw broken('Header fields go on that have not begun');
    block.add(payload);
    if ((flags & Flag.END_HEADERS) === 0) return;
    this.#block = undefined;
    clearTimeout(this.#blockTimer);
    this.#fields(block, block.bytes);
  }

  /**
   * Handles a complete header block. It is decoded even if the stream is then rejected, because HPACK's dynamic table depends on
   * every block.
   */
  #fields({ streamId, isEnd, dependency }: HeaderBlock, bytes: Buffer): void {
    const list = this.#decoder.decode(bytes);
    checkDependency(dependency, streamId);
    this.fieldsArrived(streamId, list, isEnd);
  }

  #reset(streamId: number, payload: Buffer): void {
    if (payload.length !== 4) throw wrongSize('RST_STREAM');
    const stream = this.streamFor(FrameType.RST_STREAM, streamId);
    if (stream === undefined) return this.useless();
    this.wasReset();
    stream.end({ errorCode: payload.readUInt32BE(), isConnectionLost: false });
    this.forget(stream);
  }

  #settings(flags: number, streamId: number, payload: Buffer): void {
    if (streamId !== 0) throw broken('SETTINGS belong to no stream');
    if ((flags & Flag.ACK) !== 0) {
      if (payload.length > 0) throw wrongSize('SETTINGS');
      this.settingsAcknowledged();
      return;
    }
    this.useless();
    const { headerTableBytes, maxStreams, streamWindow } = readSettings(payload, this.mayPeerTakePushes);
    this.writer.settingsAck();
    this.out.flushLater();
    if (headerTableBytes !== undefined) this.out.encoder.resize(headerTableBytes);
    if (streamWindow !== undefined) {
      const change = streamWindow - this.streamWindow;
      this.streamWindow = streamWindow;
      for (const stream of this.streams.values()) {
        stream.sendWindow += change;
        if (stream.sendWindow > MAX_31_BITS) throw overrun();
      }
      if (change > 0) for (const stream of this.streams.values()) this.out.send(stream);
    }
    this.#isReady = true;
    this.settingsArrived(maxStreams);
  }

  #ping(flags: number, streamId: number, payload: Buffer): void {
    if (streamId !== 0) throw broken('PING belongs to no stream');
    if (payload.length !== PING_BYTES) throw wrongSize('PING');
    if ((flags & Flag.ACK) === 0) {
      this.useless();
      this.writer.ping(payload, true);
      this.out.flushLater();
      this.pinged();
      return;
    }
    this.#pings.answered(payload);
  }

  #goaway(streamId: number, payload: Buffer): void {
    if (streamId !== 0) throw broken('GOAWAY belongs to no stream');
    if (payload.length < 8) throw wrongSize('GOAWAY');
    this.isClosing = true;
    this.left(payload.readUInt32BE() & MAX_31_BITS);
    this.endIfIdle();
  }

  #windowUpdate(streamId: number, payload: Buffer): void {
    if (payload.length !== 4) throw wrongSize('WINDOW_UPDATE');
    const bytes = payload.readUInt32BE() & MAX_31_BITS;
    if (streamId === 0) {
      if (bytes === 0) throw broken('A window grows by nothing');
      if (!this.out.grow(bytes)) throw overrun();
    } else {
      const stream = this.streamFor(FrameType.WINDOW_UPDATE, streamId);
      if (bytes === 0) throw new StreamError(ErrorCode.PROTOCOL_ERROR, 'A window grows by nothing');
      if (stream === undefined) return;
      stream.sendWindow += bytes;
      if (stream.sendWindow > MAX_31_BITS)
        throw new StreamError(ErrorCode.FLOW_CONTROL_ERROR, 'Its window is too large');
      this.out.send(stream);
    }
  }

  #priority(streamId: number, payload: Buffer): void {
    if (streamId === 0) throw broken('PRIORITY belongs to a stream');
    if (payload.length !== PRIORITY_BYTES) {
      throw new StreamError(ErrorCode.FRAME_SIZE_ERROR, 'A frame of PRIORITY has a wrong size');
    }
    this.useless();
    checkDependency(dependencyOf(payload), streamId);
  }

  /** Sends GOAWAY. After the first GOAWAY, another is sent only if it reports an error. */
  protected sayGoodbye(code: number, reason = ''): void {
    if (this.#isGoodbyeSaid && code === ErrorCode.NO_ERROR) return;
    this.#isGoodbyeSaid = true;
    this.writer.goaway(this.lastPeerStreamId, code, reason);
    this.out.flush();
  }

  /** Is called when all frames of a stream have been sent. */
  protected localEnded(stream: Stream): void {
    if (!stream.isRemoteEnded) return;
    this.forget(stream);
    stream.end({ errorCode: ErrorCode.NO_ERROR, isConnectionLost: false });
  }

  #endStreams(): void {
    const streams = [...this.streams.values()];
    this.streams.clear();
    for (const stream of streams) this.out.forget(stream);
    clearTimeout(this.#blockTimer);
    this.#pings.lost();
    const end = { errorCode: ErrorCode.NO_ERROR, isConnectionLost: true };
    for (const stream of streams) {
      stream.end(this.failure === undefined ? end : { ...end, error: this.failure });
    }
  }
}

export function broken(message: string): ConnectionError {
  return new ConnectionError(ErrorCode.PROTOCOL_ERROR, message);
}

function overrun(): ConnectionError {
  return new ConnectionError(ErrorCode.FLOW_CONTROL_ERROR, 'It sends more than it may');
}

function tooMuch(message: string): ConnectionError {
  return new ConnectionError(ErrorCode.ENHANCE_YOUR_CALM, message);
}

function wrongSize(frame: string): ConnectionError {
  return new ConnectionError(ErrorCode.FRAME_SIZE_ERROR, `A frame of ${frame} has a wrong size`);
}
