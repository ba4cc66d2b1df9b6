/**
 * Collects chunks in one buffer. A list of chunks would cost an object for each, however small, and each chunk would keep
 * alive the much larger buffer of which it is a slice.
 *
 * Invariants:
 *  1. The buffer is at most twice as large as what has arrived, whatever length the sender announces.
 *  2. A single chunk that is taken out in the same turn of the event loop is never copied.
 */
import { MAX_BORROWED_CHUNKS, MIN_ACCUMULATOR_BYTES } from '../limits.js';

const EMPTY: Buffer = Buffer.alloc(0);

export class ByteAccumulator {
  /** The accumulators that kept their first chunk without copying it in this turn of the event loop. */
  static readonly #borrowers: ByteAccumulator[] = [];

  #buffer = EMPTY;
  #length = 0;
  #isBorrowed = false;

  get length(): number {
    return this.#length;
  }

  /** The size of the underlying buffer. Memory budgets must count this size and not `length`. */
  get memoryBytes(): number {
    return this.#buffer.length;
  }

  /** The bytes collected so far. Later chunks do not change them. */
  get bytes(): Buffer {
    return this.#length === this.#buffer.length ? this.#buffer : this.#buffer.subarray(0, this.#length);
  }

  /**
   * Appends a chunk, which must not change afterwards.
   * @param maxLength the expected maximum total length; no spare memory is reserved beyond it
   */
  add(chunk: Buffer, maxLength = Infinity): void {
    if (chunk.length === 0) return;
    const length = this.#length + chunk.length;
    if (this.#length === 0) this.#borrow(chunk);
    else {
      if (length > this.#buffer.length) this.#grow(length, maxLength);
      this.#buffer.set(chunk, this.#length);
    }
    this.#length = length;
  }

  /** Returns all bytes and resets the accumulator. The result may be a slice, so call `compacted` before keeping it for long. */
  take(): Buffer {
    const { bytes } = this;
    this.#buffer = EMPTY;
    this.#length = 0;
    this.#isBorrowed = false;
    return bytes;
  }

  #grow(length: number, maxLength: number): void {
    const doubled = Math.max(2 * this.#buffer.length, MIN_ACCUMULATOR_BYTES);
    // This bypasses the buffer pool of Node.js, because a pooled buffer would keep the pool's whole memory block alive.
    const larger = Buffer.allocUnsafeSlow(Math.max(length, Math.min(doubled, maxLength)));
    larger.set(this.bytes);
    this.#buffer = larger;
    this.#isBorrowed = false;
  }

  #borrow(chunk: Buffer): void {
    const borrowers = ByteAccumulator.#borrowers;
    if (borrowers.length >= MAX_BORROWED_CHUNKS) ByteAccumulator.#copyBorrowed();
    else if (borrowers.length === 0) setImmediate(ByteAccumulator.#copyBorrowed);
    borrowers.push(this);
    this.#buffer = chunk;
    this.#isBorrowed = true;
  }

  static #copyBorrowed(): void {
    for (const borrower of ByteAccumulator.#borrowers.splice(0)) {
      if (borrower.#isBorrowed) borrower.#buffer = compacted(borrower.#buffer);
      borrower.#isBorrowed = false;
    }
  }
}

/** The same bytes, in a buffer that keeps no other memory alive. */
export function compacted<Bytes extends Uint8Array>(bytes: Bytes): Bytes | Buffer {
  if (bytes.length === bytes.buffer.byteLength) return bytes;
  const copy = Buffer.allocUnsafeSlow(bytes.length);
  copy.set(bytes);
  return copy;
}
