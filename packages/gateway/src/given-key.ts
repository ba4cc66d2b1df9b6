/** Keys as clients send them. A client may send any integer, including one outside the range of valid keys. */
import { type Key, keyFromInt64, keyToText, NO_KEY, partitionOfKey } from '@grevy/protocol';

/** A key from a request. An integer outside the range of valid keys stays a `bigint`, so that the rejection can quote it. */
export type GivenKey = Key | bigint;

const COUNTER_BITS = 51n;

/** Converts an integer, or its decimal string, to a `GivenKey`. */
export function givenKey(integer: bigint | string): GivenKey {
  const value = BigInt(integer);
  return keyFromInt64(value) ?? value;
}

export function givenKeyText(key: GivenKey): string {
  return typeof key === 'bigint' ? String(key) : keyToText(key);
}

export function partitionOfGivenKey(key: GivenKey): number {
  return typeof key === 'bigint' ? Number(key >> COUNTER_BITS) : partitionOfKey(key);
}

/**
 * Normalizes the definition key of a request that selects a definition by id or by key. A valid key is returned unchanged. An
 * out-of-range key becomes `NO_KEY` if it is negative or the request also has an id. Any other out-of-range key matches no
 * definition, and gives undefined.
 */
export function definitionKeyOf(key: GivenKey, id: string): Key | undefined {
  if (typeof key !== 'bigint') return key;
  return key < 0n || id !== '' ? NO_KEY : undefined;
}
