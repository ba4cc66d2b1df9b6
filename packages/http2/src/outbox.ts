/**
 * Sends the outgoing frames of a connection, with flow control.
 *
 * Invariants:
 *   1. The frames of one turn of the event loop go out in one write, unless they exceed `MAX_GATHERED_BYTES`.
 *   2. Streams wait while a window is exhausted or the socket is blocked, so the buffered data is bounded.
 *   3. A frame from the peer wakes only the streams that can then continue. A window update of one byte therefore
 *      costs no more than sending that byte.
 */
import type { Socket } from 'node:net';
import { compacted } from '@grevy/runtime/memory';
import { FrameWriter } from './frame-writer.js';
import { MAX_31_BITS } from './frames.js';
import { HeaderEncoder } from './hpack/header-encoder.js';
import { DEFAULT_WINDOW_BYTES, MAX_FRAME_BYTES, MAX_GATHERED_BYTES } from './limits.js';
import type { Stream } from './stream.js';

const EMPTY = Buffer.alloc(0);

export class Outbox {
  readonly writer = new FrameWriter();
  readonly encoder = new HeaderEncoder();
  /** Streams that wait until the socket has capacity. */
  readonly #forSocket = new Set<Stream>();
  /** The streams that wait for the connection's window. A stream whose own window is exhausted is not in this set. */
  readonly #forWindow = new Set<Stream>();
  #window = DEFAULT_WINDOW_BYTES;
  #isFlushing = false;
  #isBlocked = false;

  /**
   * Creates the outbox of a connection.
   * @param onSent is called when the last frame of a stream has been written
   */
  constructor(
    private readonly socket: Socket,
    private readonly onSent: (stream: Stream) => void,
  ) {}

  /** Whether the socket's write buffer is full, because the peer is not reading fast enough. */
  get isBlocked(): boolean {
    return this.#isBlocked;
  }

  /** Sends as much of the stream's pending data as flow control and the socket allow. */
  send(stream: Stream): void {
    while (this.#sendNext(stream));
  }

  /**
   * Enlarges the connection's send window.
   * @returns false if the window then exceeds HTTP/2's maximum
   */
  grow(bytes: number): boolean {
    this.#window += bytes;
    if (this.#window > MAX_31_BITS) return false;
    this.#sendWaiting(this.#forWindow);
    return true;
  }

  forget(stream: Stream): void {
    this.#forSocket.delete(stream);
    this.#forWindow.delete(stream);
  }

  flushLater(): void {
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    setImmediate(() => {
      this.#isFlushing = false;
      // While the socket is blocked, let small frames accumulate in the writer, because each queued write costs memory.
      if (!this.#isBlocked) this.flush();
    });
  }

  flush(): void {
    if (this.writer.length === 0 || !this.socket.writable) return;
    const frames = this.writer.take();
    // Copy frames that must wait behind other writes, because a slice would keep the writer's whole buffer alive.
    if (this.socket.write(this.socket.writableLength > 0 ? compacted(frames) : frames) || this.#isBlocked)
      return;
    this.#isBlocked = true;
    this.socket.once('drain', () => {
      this.#isBlocked = false;
      this.flushLater();
      this.#sendWaiting(this.#forSocket);
      this.#sendWaiting(this.#forWindow);
    });
  }

  /** Sends one frame of each waiting stream in turn, so that a large response does not delay the others. */
  #sendWaiting(waiting: Set<Stream>): void {
    for (const stream of waiting) {
      if (this.#isBlocked || (waiting === this.#forWindow && this.#window <= 0)) return;
      waiting.delete(stream);
      if (this.#sendNext(stream)) waiting.add(stream);
    }
  }

  /** Sends the next frame of a stream. @returns whether there is more that may go out now */
  #sendNext(stream: Stream): boolean {
    if (stream.isLocalEnded || stream.id === 0) return false;
    if (this.writer.length >= MAX_GATHERED_BYTES) this.flush();
    if (this.#isBlocked) {
      this.#forSocket.add(stream);
      return false;
    }
    this.flushLater();
    if (stream.headers !== undefined) {
      this.writer.headers(stream.id, this.encoder.encode(stream.headers), false);
      stream.headers = undefined;
    }
    const [chunk] = stream.unsent;
    if (chunk === undefined) {
      this.#sendEnd(stream);
      return false;
    }
    const { length } = chunk.bytes;
    // A SETTINGS frame can shrink a window below the bytes in flight, which makes it negative.
    const capacity = Math.max(0, Math.min(MAX_FRAME_BYTES, stream.sendWindow, this.#window));
    const bytes = Math.min(length - stream.sentOfFirst, capacity);
    if (bytes === 0 && length > 0) {
      if (stream.sendWindow > 0) this.#forWindow.add(stream);
      return false;
    }
    const end = stream.sentOfFirst + bytes;
    const isLast = end === length && stream.unsent.length === 1 && stream.ending === 'end';
    this.writer.data(stream.id, chunk.bytes, stream.sentOfFirst, end, isLast);
    stream.sentOfFirst = end;
    stream.sendWindow -= bytes;
    this.#window -= bytes;
    if (end < length) return true;
    stream.unsent.shift();
    stream.sentOfFirst = 0;
    if (isLast) this.#sent(stream);
    chunk.left?.(true);
    return true;
  }

  #sendEnd(stream: Stream): void {
    if (stream.ending === 'open') return;
    if (stream.ending === 'end') this.writer.data(stream.id, EMPTY, 0, 0, true);
    else this.writer.headers(stream.id, this.encoder.encode(stream.ending), true);
    this.#sent(stream);
  }

  #sent(stream: Stream): void {
    stream.isLocalEnded = true;
    this.onSent(stream);
  }
}
