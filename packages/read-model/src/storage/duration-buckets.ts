/**
 * Durations are counted in buckets on a logarithmic scale, so that percentiles can be computed from these counts without reading
 * every instance.
 */

/** The duration doubles every four buckets. Bucket 0 is for durations below a millisecond. */
const BUCKETS_PER_DOUBLING = 4;

export function durationBucket(durationMs: number): number {
  return durationMs < 1 ? 0 : 1 + Math.floor(Math.log2(durationMs) * BUCKETS_PER_DOUBLING);
}

/** Returns the duration in the middle of a bucket, in ms. */
export function durationOf(bucket: number): number {
  return bucket === 0 ? 0 : Math.round(2 ** ((bucket - 0.5) / BUCKETS_PER_DOUBLING));
}

/**
 * Returns the shortest duration in a bucket. Bucket 0 has no lower bound, because durations are negative if the clock was set
 * back.
 */
export function shortestOf(bucket: number): number {
  return bucket === 0 ? Number.MIN_SAFE_INTEGER : Math.ceil(2 ** ((bucket - 1) / BUCKETS_PER_DOUBLING));
}
