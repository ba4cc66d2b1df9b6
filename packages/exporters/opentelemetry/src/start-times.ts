/**
 * Records when each key of a partition was first used, which is the start time of its trace span (ADR 210). Keys grow over time,
 * so one time is stored for a whole range of keys. Merging ranges keeps the memory bounded.
 * Invariant: ranges ascend by key and by time. A merge can only make a start time earlier, so a parent span still starts before
 * its children.
 */
import { counterOfKey, type Key } from '@grevy/protocol';
import { MAX_START_TIMES, START_TIME_TOLERANCE } from './limits.js';

/** A range of keys with the same start time. It reaches from `firstCounter` up to the first key of the next range. */
interface KeyRange {
  readonly firstCounter: number;
  readonly timeMs: number;
}

/** The first byte of the stored form. */
const FORMAT = 1;

export class StartTimes {
  #ranges: KeyRange[] = [];
  #highestCounter = 0;

  /**
   * Restores the start times.
   * @param stored the result of an earlier `toBytes`. Bytes in another format, which a different exporter with the same id may
   * have left, are ignored.
   */
  constructor(stored?: Uint8Array) {
    if (stored?.[0] !== FORMAT) return;
    const [highestCounter = 0, ...differences] = readNumbers(stored.subarray(1));
    this.#highestCounter = highestCounter;
    let firstCounter = 0;
    let timeMs = 0;
    for (let index = 0; index < differences.length; index += 2) {
      firstCounter += differences[index] ?? 0;
      timeMs += differences[index + 1] ?? 0;
      this.#ranges.push({ firstCounter, timeMs });
    }
  }

  /** Records the start time of a key. An already covered key is ignored, so records may be redelivered. */
  add(key: Key, timeMs: number): void {
    const counter = counterOfKey(key);
    if (counter <= this.#highestCounter) return;
    // The new range also covers the keys between the previous highest key and this one. Keys are generated in ascending order, so
    // those keys already exist, even if no record has shown them yet.
    let firstCounter = this.#ranges.length === 0 ? counter : this.#highestCounter + 1;
    this.#highestCounter = counter;
    // The new range replaces the ranges whose time is not earlier than its own, so that the times keep ascending. There are
    // several such ranges only if the clock was set back.
    for (let last = this.#ranges.at(-1); last && last.timeMs >= timeMs; last = this.#ranges.at(-1)) {
      firstCounter = last.firstCounter;
      this.#ranges.pop();
    }
    this.#ranges.push({ firstCounter, timeMs });
  }

  /** Returns the key's start time in epoch milliseconds, or undefined if the key predates the exporter's first record. */
  of(key: Key): number | undefined {
    const counter = counterOfKey(key);
    let low = 0;
    let high = this.#ranges.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#ranges[middle]?.firstCounter ?? Infinity) <= counter) low = middle + 1;
      else high = middle;
    }
    return this.#ranges[low - 1]?.timeMs;
  }

  /**
   * Merges neighbouring key ranges if there are too many. The older two ranges are, the further apart their start times may be
   * and still be merged.
   */
  compact(): void {
    const ranges = this.#ranges;
    if (ranges.length <= MAX_START_TIMES) return;
    const nowMs = ranges.at(-1)?.timeMs ?? 0;
    let keptMs = -Infinity;
    this.#ranges = ranges.filter(({ timeMs }, index) => {
      // Decide by the latest possible start time in this range, which is the time of the next range. The range's own time is not
      // enough, because an earlier merge may have added later keys to it.
      const endMs = ranges[index + 1]?.timeMs ?? Infinity;
      if (endMs - keptMs <= (nowMs - endMs) * START_TIME_TOLERANCE) return false;
      keptMs = timeMs;
      return true;
    });
  }

  toBytes(): Uint8Array {
    const bytes = [FORMAT];
    writeNumber(bytes, this.#highestCounter);
    let before: KeyRange = { firstCounter: 0, timeMs: 0 };
    for (const range of this.#ranges) {
      writeNumber(bytes, range.firstCounter - before.firstCounter);
      writeNumber(bytes, range.timeMs - before.timeMs);
      before = range;
    }
    return Uint8Array.from(bytes);
  }
}

/**
 * Writes a varint: seven bits per byte, lowest first. It uses arithmetic, because the numbers are too large for bit operators.
 */
function writeNumber(bytes: number[], value: number): void {
  let rest = value;
  for (; rest >= 128; rest = Math.floor(rest / 128)) bytes.push(128 + (rest % 128));
  bytes.push(rest);
}

function readNumbers(bytes: Uint8Array): readonly number[] {
  const numbers: number[] = [];
  let value = 0;
  let scale = 1;
  for (const byte of bytes) {
    value += (byte % 128) * scale;
    scale *= 128;
    if (byte >= 128) continue;
    numbers.push(value);
    value = 0;
    scale = 1;
  }
  return numbers;
}
