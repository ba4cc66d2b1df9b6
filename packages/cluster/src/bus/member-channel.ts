/**
 * An ordered byte channel between two processes of a cluster, over messages that may be lost.
 *
 * Each frame has a sequence number (`u32`, little-endian), followed by its content. A gap or unreadable content closes the
 * channel, so that pending requests fail instead of waiting. The highest sequence numbers mark control frames.
 */
import type { Channel } from '@grevy/protocol';

const NUMBER_BYTES = 4;
const COUNT_BYTES = 8;

/** The values that mark a control frame. They take the place of the frame's sequence number. */
const Signal = { OPENED: 0xffff_fffd, ALIVE: 0xffff_fffe, CLOSED: 0xffff_ffff } as const;

export class MemberChannel implements Channel {
  readonly #closedListeners = new Set<(arrived?: number) => void>();
  #onBytes: (bytes: Uint8Array) => void = () => undefined;
  #sent = 0;
  #received = 0;
  #isOpener = false;
  #isClosed = false;
  isSilent: (() => boolean) | undefined;

  /**
   * Creates one end of a channel.
   * @param publish sends a frame, which may get lost; `sent` is the number of content frames before this one
   * @param unreadable called with the error if received content cannot be read
   */
  constructor(
    private readonly publish: (frame: Uint8Array, sent: number) => void,
    private readonly unreadable: (error: unknown) => void = () => undefined,
  ) {}

  send(bytes: Uint8Array): void {
    if (this.#isClosed) return;
    this.publish(frameOf(this.#sent % Signal.OPENED, bytes), this.#sent);
    this.#sent += 1;
  }

  onBytes(listener: (bytes: Uint8Array) => void): void {
    this.#onBytes = listener;
  }

  onClosed(listener: (arrived?: number) => void): void {
    this.#closedListeners.add(listener);
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Announces the new channel to the other side. */
  open(): void {
    this.#isOpener = true;
    this.publish(frameOf(Signal.OPENED), 0);
  }

  /** Sends a heartbeat with the numbers of frames that this side has received and sent. */
  signOfLife(): void {
    this.publish(countingFrame(Signal.ALIVE, this.#received, this.#sent), this.#sent);
  }

  receive(frame: Uint8Array): void {
    if (this.#isClosed) return;
    const number = numberOf(frame);
    if (number === Signal.CLOSED) this.#end(countOf(frame));
    else if (number === Signal.ALIVE) this.#compareCounts(countOf(frame), countOf(frame, 1));
    else if (number === this.#received % Signal.OPENED) {
      this.#received += 1;
      this.#read(frame.subarray(NUMBER_BYTES));
    } else if (number < Signal.OPENED) this.close();
  }

  /** Ends the channel because the other side is gone. Only the first `arrived` frames can have arrived. */
  undelivered(arrived: number): void {
    if (!this.#isClosed) this.#end(arrived);
  }

  close(): void {
    if (this.#isClosed) return;
    this.publish(closingFrame(this.#received), this.#sent);
    this.#end();
  }

  /**
   * Detects the loss of the most recent frames, which leaves no gap in the sequence numbers. The side that opened the channel
   * reports in each heartbeat how many frames it has received and sent. If the other side has received fewer, it closes the
   * channel. If it has sent more, it replies with its own count, and the opening side closes the channel.
   * @param count the other side's frame count; undefined if the frame is truncated
   * @param sent the frames that the opening side has sent. A reply lacks this count.
   */
  #compareCounts(count: number | undefined, sent = 0): void {
    if (count === undefined) return;
    if ((this.#isOpener ? count : sent) > this.#received) this.close();
    else if (!this.#isOpener && count < this.#sent)
      this.publish(countingFrame(Signal.ALIVE, this.#sent), this.#sent);
  }

  #read(bytes: Uint8Array): void {
    try {
      this.#onBytes(bytes);
    } catch (error) {
      this.close();
      this.unreadable(error);
    }
  }

  #end(arrived?: number): void {
    this.#isClosed = true;
    for (const listener of this.#closedListeners) listener(arrived);
  }
}

export function hasContent(frame: Uint8Array): boolean {
  return numberOf(frame) < Signal.OPENED;
}

/** Whether a frame begins a channel. */
export function isOpening(frame: Uint8Array): boolean {
  return numberOf(frame) === Signal.OPENED;
}

export function isClosing(frame: Uint8Array): boolean {
  return numberOf(frame) === Signal.CLOSED;
}

/**
 * Builds the frame that closes a channel.
 * @param arrived the number of content frames that this side has received, if known, encoded as `f64` little-endian. It tells the
 * other side that its later frames had no effect and can be sent again.
 */
export function closingFrame(arrived?: number): Uint8Array {
  return arrived === undefined ? frameOf(Signal.CLOSED) : countingFrame(Signal.CLOSED, arrived);
}

function countingFrame(signal: number, ...counts: readonly number[]): Uint8Array {
  const content = Buffer.alloc(counts.length * COUNT_BYTES);
  for (const [index, count] of counts.entries()) content.writeDoubleLE(count, index * COUNT_BYTES);
  return frameOf(signal, content);
}

function countOf(frame: Uint8Array, index = 0): number | undefined {
  const offset = NUMBER_BYTES + index * COUNT_BYTES;
  if (frame.length < offset + COUNT_BYTES) return undefined;
  return new DataView(frame.buffer, frame.byteOffset, frame.byteLength).getFloat64(offset, true);
}

function frameOf(number: number, bytes: Uint8Array = new Uint8Array(0)): Uint8Array {
  const frame = Buffer.allocUnsafe(NUMBER_BYTES + bytes.length);
  frame.writeUInt32LE(number);
  frame.set(bytes, NUMBER_BYTES);
  return frame;
}

function numberOf(frame: Uint8Array): number {
  return frame.length < NUMBER_BYTES
    ? Signal.CLOSED
    : new DataView(frame.buffer, frame.byteOffset, frame.byteLength).getUint32(0, true);
}
