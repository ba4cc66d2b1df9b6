/** Buffers the announced entries of a stream until a reader takes them. */
import { invariant } from '@grevy/protocol';
import type { StreamEntry } from '../entry-stream.js';
import { MAX_TAIL_BYTES } from '../limits.js';

/** Invariant: the buffered entries have consecutive numbers. An announcement that is out of sequence empties the buffer. */
export class StreamTail {
  #entries: StreamEntry[] = [];
  #byteLength = 0;
  #last = 0;

  /** The highest entry number that was announced, even if that entry is no longer buffered. */
  get last(): number {
    return this.#last;
  }

  push(entry: StreamEntry): void {
    const before = this.#entries.at(-1)?.entry ?? entry.entry - 1;
    if (entry.entry !== before + 1 || this.#byteLength + entry.bytes.length > MAX_TAIL_BYTES) this.#clear();
    this.#entries.push(entry);
    this.#byteLength += entry.bytes.length;
    this.#last = Math.max(this.#last, entry.entry);
  }

  /** Removes an entry and all earlier ones. Returns undefined if the entry is not buffered, and has to be read from the stream. */
  take(entry: number): StreamEntry | undefined {
    const first = this.#entries[0]?.entry ?? entry + 1;
    if (first > entry) return undefined;
    const taken = this.#entries.splice(0, entry - first + 1);
    for (const { bytes } of taken) this.#byteLength -= bytes.length;
    const found = taken[entry - first];
    invariant(found === undefined || found.entry === entry, 'The entries of the tail must be consecutive');
    return found;
  }

  #clear(): void {
    this.#entries = [];
    this.#byteLength = 0;
  }
}
