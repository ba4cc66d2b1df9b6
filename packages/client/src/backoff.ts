/** Exponential backoff for retries. The jitter keeps many clients from retrying at the same time. */

/** Computes the next retry delay from the previous delay. Both are in ms. */
export type Backoff = (previousMs: number) => number;

const MIN_DELAY_MS = 50;
const MAX_DELAY_MS = 5_000;
const FACTOR = 1.6;
const JITTER = 0.1;

/**
 * Returns a backoff that grows by a factor of 1.6 from 50 ms to 5 s, with 10 % of jitter either way (spec 02 §3.3).
 * @param random returns a number that is at least 0 and below 1
 */
export function exponentialBackoffBy(random: () => number): Backoff {
  return (previousMs) => {
    const nextMs = Math.max(Math.min(MAX_DELAY_MS, previousMs * FACTOR), MIN_DELAY_MS);
    return nextMs * (1 - JITTER + random() * 2 * JITTER);
  };
}

/** An exponential backoff that takes its jitter from `Math.random`. */
export const exponentialBackoff: Backoff = exponentialBackoffBy(Math.random);
