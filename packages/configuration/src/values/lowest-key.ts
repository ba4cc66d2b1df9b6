/** Reads the highest key of another engine, and works out the counter above which Grevy's keys cannot clash with it (ADR 76). */
import { LOWEST_KEY_MARGIN, MAX_FOREIGN_KEY_COUNTER } from '../limits.js';
import { ValueFailure } from './raw-value.js';

/** The lower 51 bits of a key are a counter, and the bits above them are the partition id. */
const KEYS_OF_PARTITION = 2n ** 51n;
const KEY_LIMIT = 2n ** 63n;

/**
 * Parses the highest key of another engine, and returns the counter above which Grevy issues its own keys.
 * @throws ValueFailure
 */
export function parseLowestKey(text: string): number {
  // The key is parsed as a bigint, because from partition 4 on it is too large for an exact JavaScript number.
  const key = /^\d{16,19}$/.test(text) ? BigInt(text) : 0n;
  if (key < KEYS_OF_PARTITION || key >= KEY_LIMIT) {
    throw new ValueFailure(
      `expected a key with all its digits, such as "2251799813685249", but got "${text}". Put it in quotes if a tool has rewritten it`,
    );
  }
  const counter = Number(key % KEYS_OF_PARTITION);
  if (counter > MAX_FOREIGN_KEY_COUNTER) {
    throw new ValueFailure(
      `"${text}" would be key number ${counter} of partition ${key / KEYS_OF_PARTITION}, and at most ${MAX_FOREIGN_KEY_COUNTER} is allowed (MAX_FOREIGN_KEY_COUNTER). Check it for a typing error`,
    );
  }
  return counter + LOWEST_KEY_MARGIN;
}
