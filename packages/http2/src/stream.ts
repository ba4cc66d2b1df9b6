/**
 * The part of a stream that client and server share: the flow-control windows, the unsent data, and the unread data.
 *
 * Invariant: data that arrives while the stream is paused is queued in order and not acknowledged, so the sender stops when its
 * window is used up.
 */
import { ByteAccumulator } from '@grevy/runtime/memory';
import { ErrorCode } from './frames.js';
import type { HeaderFields } from './hpack/header-list.js';
import { MIN_WAITING_DATA_BYTES } from './limits.js';

export interface StreamEnd {
  /** The error code of the reset, or 0 if the stream ended without a reset. */
  readonly errorCode: number;
  readonly error?: Error;
  /** Whether the stream ended because its connection did. */
  readonly isConnectionLost: boolean;
}

/** The operations that a stream needs from its connection. */
export interface StreamConnection {
  /** Bytes that the other side may send on a stream before this side has read some. */
  readonly receiveWindow: number;
  /** Notifies the connection that the stream has something to send. */
  send(stream: Stream): void;
  /** Sends a WINDOW_UPDATE, which allows the peer to send `bytes` more on the stream. */
  acknowledge(stream: Stream, bytes: number): void;
  reset(stream: Stream, code: number): void;
}

/** A part of a body. `left` is called with true when the part has been sent, or with false if it never will be. */
interface Chunk {
  readonly bytes: Buffer;
  readonly left: ((isSent: boolean) => void) | undefined;
}

/** The data of one or more frames that arrived while the stream was paused. */
class WaitingData extends ByteAccumulator {
  /** The size of the frames including their padding, which is the size that flow control counts. */
  frameBytes = 0;
}

type Waiting = WaitingData | (() => void);

/** A shared empty queue, which saves an allocation because most streams are never paused. */
const NONE: Waiting[] = [];

export abstract class Stream {
  /** The stream id. It is 0 until the stream is open. */
  id = 0;
  /** The bytes that this stream's own window allows to send. The connection's window applies in addition. */
  sendWindow = 0;
  /** The header fields that have not been sent yet. They go out before any data. */
  headers: HeaderFields | undefined;
  readonly unsent: Chunk[] = [];
  /** Bytes of the first chunk that have gone out. */
  sentOfFirst = 0;
  /** How the stream ends after its last chunk: not yet (`open`), without trailers (`end`), or with these trailers. */
  ending: 'open' | 'end' | HeaderFields = 'open';
  isLocalEnded = false;
  isRemoteEnded = false;
  #receiveWindow: number;
  /** The remaining receive window plus the bytes that have arrived but have not been read. */
  #credit: number;
  #isOver = false;
  #isCutOff = false;
  #isPaused = false;
  /** The data and events that were queued while the stream was paused. */
  #waiting = NONE;
  #onGrowth: ((bytes: number) => void) | undefined;

  constructor(protected readonly connection: StreamConnection) {
    this.#credit = this.#receiveWindow = connection.receiveWindow;
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  /** Resets the stream with CANCEL, which tells the peer that the rest is not needed. */
  cancel(): void {
    this.reset(ErrorCode.CANCEL);
  }

  reset(code: number): void {
    if (!this.#isOver) this.connection.reset(this, code);
  }

  /**
   * Pauses reading.
   * @param onGrowth is called with each increase of the queued data's memory, in bytes, until the stream is resumed
   */
  pause(onGrowth?: (bytes: number) => void): void {
    if (this.#isCutOff) return;
    this.#isPaused = true;
    this.#onGrowth = onGrowth;
  }

  resume(): void {
    this.#isPaused = false;
    this.#onGrowth = undefined;
    while (!this.#isPaused) {
      const next = this.#waiting.shift();
      if (next === undefined) return;
      if (next instanceof WaitingData) this.#read(next.take(), next.frameBytes);
      else next();
    }
  }

  /**
   * Handles a DATA frame.
   * @param frameBytes the payload size including padding, which flow control also counts
   * @returns false if the sender has exceeded the window
   */
  arrivedData(data: Buffer, frameBytes: number): boolean {
    this.#receiveWindow -= frameBytes;
    if (this.#receiveWindow < 0) return false;
    if (this.#isPaused || this.#waiting.length > 0) this.#keep(data, frameBytes);
    else this.#read(data, frameBytes);
    return true;
  }

  /**
   * Ends the stream. A normal end is delivered after the queued data. An error is delivered immediately.
   */
  end(end: StreamEnd): void {
    if (this.#isOver) return;
    this.#isOver = true;
    for (const { left } of this.unsent.splice(0)) left?.(false);
    if (end.errorCode !== ErrorCode.NO_ERROR || end.isConnectionLost) {
      this.#isCutOff = true;
      if (this.readsAfterError) this.resume();
      this.#waiting = NONE;
      this.ended(end);
    } else this.tell(() => this.ended(end));
  }

  /** Sends a window update if less than half of the wanted window is left. */
  refillWindow(): void {
    const wanted = this.wantedWindow();
    if (this.#credit >= wanted / 2 || this.isRemoteEnded || this.#isOver) return;
    this.connection.acknowledge(this, wanted - this.#credit);
    this.#receiveWindow += wanted - this.#credit;
    this.#credit = wanted;
  }

  protected wantedWindow(): number {
    return this.connection.receiveWindow;
  }

  /** Whether the data that has arrived before an error is still read, even if the stream is paused. */
  protected abstract get readsAfterError(): boolean;
  protected abstract dataRead(data: Buffer): void;
  /**
   * Tells the stream's receiver that the stream has ended, and drops the reference to that receiver. A stream that was deleted
   * from a `Map` can stay alive until V8's next full garbage collection, and would otherwise keep the receiver alive too.
   */
  protected abstract ended(end: StreamEnd): void;

  protected tell(event: () => void): void {
    if (this.#isPaused || this.#waiting.length > 0) this.#wait(event);
    else event();
  }

  #keep(data: Buffer, frameBytes: number): void {
    const last = this.#waiting.at(-1);
    const piece =
      last instanceof WaitingData && last.length < MIN_WAITING_DATA_BYTES ? last : new WaitingData();
    if (piece !== last) this.#wait(piece);
    const before = piece.memoryBytes;
    piece.add(data, MIN_WAITING_DATA_BYTES);
    piece.frameBytes += frameBytes;
    this.#onGrowth?.(piece.memoryBytes - before);
  }

  #wait(event: Waiting): void {
    if (this.#waiting === NONE) this.#waiting = [];
    this.#waiting.push(event);
  }

  #read(data: Buffer, frameBytes: number): void {
    this.#credit -= frameBytes;
    this.refillWindow();
    if (data.length > 0) this.dataRead(data);
  }
}
