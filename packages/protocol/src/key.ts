/**
 * Keys of entities.
 *
 * On the wire and in JSON a key is a 64-bit integer: 13 bits of partition id, then 51 bits of counter. From
 * partition 4 on that exceeds 2^53, so in memory a key is `partition * 2^45 + counter`, which is always an exact
 * number. Only the functions of this file know both forms; everything else treats a key as opaque.
 *
 * Invariants: a key is `NO_KEY` or has 0 <= partition <= MAX_PARTITIONS and 0 <= counter <= MAX_KEY_COUNTER.
 * Within a partition, keys order like their counters. Partition 0 has no entities: its keys are what clients send
 * instead of one, such as the 0 of a field that was not set, and records show them as they were sent.
 */
import { MAX_KEY_COUNTER, MAX_PARTITIONS } from './limits.js';

declare const keyBrand: unique symbol;

/** The key of an entity in its in-memory form. Convert it with `keyToInt64` or `keyToText` before it leaves the process. */
export type Key = number & { readonly [keyBrand]: true };

const COUNTER_SPAN = 2 ** 45;
const WIRE_COUNTER_BITS = 51n;
const WIRE_COUNTER_MASK = (1n << WIRE_COUNTER_BITS) - 1n;
const LOW_HALF = 1e8;
/** 2^51, the distance between the 64-bit keys of neighbouring partitions, split into its high digits and its low 8 digits. */
const WIRE_PARTITION_HIGH = 22_517_998;
const WIRE_PARTITION_LOW = 13_685_248;

/** Stands for a missing key. It is -1 in memory, on the wire and in JSON. */
export const NO_KEY: Key = brand(-1);

/**
 * The key with this partition and counter.
 * @throws RangeError if the partition or the counter is outside its limit.
 */
export function makeKey(partitionId: number, counter: number): Key {
  if (!Number.isInteger(partitionId) || partitionId < 1 || partitionId > MAX_PARTITIONS) {
    throw new RangeError(
      `Expected a partition id from 1 to ${MAX_PARTITIONS} (MAX_PARTITIONS), but was ${partitionId}`,
    );
  }
  if (!Number.isInteger(counter) || counter < 0 || counter > MAX_KEY_COUNTER) {
    throw new RangeError(
      `Expected a key counter from 0 to ${MAX_KEY_COUNTER} (MAX_KEY_COUNTER), but was ${counter}`,
    );
  }
  return brand(partitionId * COUNTER_SPAN + counter);
}

/** Returns the partition that generated the key, or -1 for `NO_KEY`. */
export function partitionOfKey(key: Key): number {
  return Math.floor(key / COUNTER_SPAN);
}

/** Returns the counter part of the key, or -1 for `NO_KEY`. */
export function counterOfKey(key: Key): number {
  return key < 0 ? -1 : key - partitionOfKey(key) * COUNTER_SPAN;
}

/** Converts a key to the signed 64-bit integer that is sent on the wire. */
export function keyToInt64(key: Key): bigint {
  if (key < 0) return -1n;
  return (BigInt(partitionOfKey(key)) << WIRE_COUNTER_BITS) + BigInt(counterOfKey(key));
}

/** Converts a 64-bit integer to a key. Returns undefined if its partition or counter exceeds the limits. */
export function keyFromInt64(int64: bigint): Key | undefined {
  if (int64 === -1n) return NO_KEY;
  const partitionId = Number(int64 >> WIRE_COUNTER_BITS);
  const counter = Number(int64 & WIRE_COUNTER_MASK);
  if (partitionId < 0 || partitionId > MAX_PARTITIONS || counter > MAX_KEY_COUNTER) return undefined;
  return brand(partitionId * COUNTER_SPAN + counter);
}

/** Formats a key as the decimal text of its 64-bit integer, as JSON and messages show it. */
export function keyToText(key: Key): string {
  if (key < 0) return '-1';
  const { high, low } = keyToHalves(key);
  return high === 0 ? String(low) : String(high) + String(LOW_HALF + low).slice(1);
}

/**
 * Splits the 64-bit integer of a key into its low 8 decimal digits and the rest, because the whole may exceed 2^53. The key must
 * not be `NO_KEY`.
 */
export function keyToHalves(key: Key): { readonly high: number; readonly low: number } {
  const partitionId = partitionOfKey(key);
  const counter = key - partitionId * COUNTER_SPAN;
  const counterHigh = Math.floor(counter / LOW_HALF);
  const low = partitionId * WIRE_PARTITION_LOW + (counter - counterHigh * LOW_HALF);
  const carry = Math.floor(low / LOW_HALF);
  return { high: partitionId * WIRE_PARTITION_HIGH + counterHigh + carry, low: low - carry * LOW_HALF };
}

/** Parses a key from decimal text. Returns undefined if the text is not a 64-bit integer or exceeds the limits of keys. */
export function keyFromText(text: string): Key | undefined {
  if (!/^-?\d{1,19}$/.test(text)) return undefined;
  return keyFromInt64(BigInt(text));
}

/** Whether a number is a valid key. Decoders check this before they use a number as a key. */
export function isKey(value: number): value is Key {
  return (
    value === -1 || (Number.isSafeInteger(value) && value >= 0 && value < (MAX_PARTITIONS + 1) * COUNTER_SPAN)
  );
}

function brand(value: number): Key {
  if (!isKey(value)) throw new RangeError(`Expected a key, but was ${value}`);
  return value;
}
