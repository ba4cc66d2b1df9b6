/**
 * Converts the 64-bit integers of protobuf messages, which protobufjs represents as two 32-bit halves.
 * Invariant: keys never lose precision, because they become a `Key` or a `bigint`. Other values, such as durations, become safe
 * integers and are clamped if they are too large.
 */
import {
  MAX_KEY_COUNTER,
  MAX_PARTITIONS,
  NO_KEY,
  counterOfKey,
  keyFromInt64,
  makeKey,
  partitionOfKey,
  type Key,
} from '@grevy/protocol';
import type { Int64 } from '@grevy/protocol/gateway-messages/server';
import { saturatedDurationMs } from '../durations.js';
import type { GivenKey } from '../given-key.js';

export type { Int64 };

const TWO_TO_32 = 2 ** 32;
/** The number of bits of a key's counter that lie in the upper 32-bit half. The counter has 51 bits in all. */
const HIGH_COUNTER_BITS = 19;
const HIGH_COUNTER_MASK = 2 ** HIGH_COUNTER_BITS - 1;

/** The key that the wire integer stands for, or undefined if it is beyond the limits of keys. */
export function keyOfInt64(value: Int64): Key | undefined {
  if (value.high === -1 && value.low === -1) return NO_KEY;
  const partitionId = partitionOfInt64(value);
  if (partitionId < 0 || partitionId > MAX_PARTITIONS) return undefined;
  const counter = (value.high & HIGH_COUNTER_MASK) * TWO_TO_32 + (value.low >>> 0);
  if (partitionId === 0) return keyFromInt64(BigInt(counter));
  return counter > MAX_KEY_COUNTER ? undefined : makeKey(partitionId, counter);
}

export function givenKeyOf(value: Int64): GivenKey {
  return keyOfInt64(value) ?? bigintOf(value);
}

/** Returns the partition bits of an integer (a signed `key >> 51`), even if the integer is not a valid key. */
export function partitionOfInt64(value: Int64): number {
  return value.high >> HIGH_COUNTER_BITS;
}

/** The wire integer of a key. */
export function int64OfKey(key: Key): Int64 {
  if (key === NO_KEY) return { low: -1, high: -1 };
  const counter = counterOfKey(key);
  return {
    low: counter | 0,
    high: (partitionOfKey(key) << HIGH_COUNTER_BITS) | Math.floor(counter / TWO_TO_32),
  };
}

/** Formats an integer as a decimal string. */
export function int64Text(value: Int64): string {
  return bigintOf(value).toString();
}

/** The reference that a client gave its operation; undefined if it gave none. */
export function operationReferenceOf(request: { readonly operationReference?: Int64 }): bigint | undefined {
  return request.operationReference && bigintOf(request.operationReference);
}

function bigintOf({ low, high }: Int64): bigint {
  return BigInt.asIntN(64, (BigInt(high) << 32n) | BigInt(low >>> 0));
}

/** Converts a duration in milliseconds to a number, clamped to ±`MAX_DURATION_MS`. */
export function durationMs(value: Int64): number {
  return saturatedDurationMs(value.high * TWO_TO_32 + (value.low >>> 0));
}
