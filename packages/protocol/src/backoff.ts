/** Exponential backoff. */

/** @param retries how many retries came before this one */
export function backoffMs(retries: number, firstMs: number, maxMs = Infinity): number {
  return Math.min(firstMs * 2 ** retries, maxMs);
}
