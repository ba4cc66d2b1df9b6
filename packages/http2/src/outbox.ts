/**
 * What a connection sends.
 *
 * Invariants:
 *  1. What is written in one turn of the event loop leaves in one write, unless it is much.
 *  2. Streams wait while a window is full, or the socket has enough: what gathers here is bounded.
 *  3. Whatever the other side says makes this side look at streams that can go on, and at no others: windows that grow by a
 *     byte at a time cost no more than that byte.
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
  /** Streams that wait for the window of the connection. Those whose own window is full wait for that alone. */
  readonly #forWindow = new Set<Stream>();
  #window = DEFAULT_WINDOW_BYTES;
  #isFlushing = false;
  #isBlocked = false;

  /** @param onSent is told when everything of a stream has gone out */
  constructor(
    private readonly socket: Socket,
    private readonly onSent: (stream: Stream) => void,
  ) {}

  /** Whether the socket has more than the other side reads. */
  get isBlocked(): boolean {
    return this.#isBlocked;
  }

  /** As much of what the stream has as may go out now. */
  send(stream: Stream): void {
    while (this.#sendNext(stream));
  }

  /** The window of the connection grows. @returns false if it is larger than HTTP/2 allows */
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
      // Each write that waits at the socket costs objects, so small frames gather here until it has capacity.
      if (!this.#isBlocked) this.flush();
    });
  }

  flush(): void {
    if (this.writer.length === 0 || !this.socket.writable) return;
    const frames = this.writer.take();
    // A slice that waits behind other writes would keep the whole buffer of the writer alive.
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

  /** One frame of each in turn, so that a large answer does not hold up the others. */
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
    // Settings can make a window smaller than what is on its way.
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
