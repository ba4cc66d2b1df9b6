/** Exponential backoff. */

/** Returns the delay before a retry, which starts at `firstMs` and doubles with each of the earlier `retries`, up to `maxMs`. */
export function backoffMs(retries: number, firstMs: number, maxMs = Infinity): number {
  return Math.min(firstMs * 2 ** retries, maxMs);
}
