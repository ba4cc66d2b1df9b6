/**
 * Histograms of durations. They are used instead of percentiles because the histograms of several read models can be added up.
 */
import { durationOf } from '../../storage/duration-buckets.js';

/** How many durations each bucket has; the index is the bucket. */
export type Histogram = readonly number[];

export function addTo(histogram: number[], bucket: number, count: number): void {
  while (histogram.length <= bucket) histogram.push(0);
  histogram[bucket] = (histogram[bucket] ?? 0) + count;
}

export function sumOfHistograms(one: Histogram, other: Histogram): Histogram {
  const length = Math.max(one.length, other.length);
  return Array.from({ length }, (_, bucket) => (one[bucket] ?? 0) + (other[bucket] ?? 0));
}

export function countIn(histogram: Histogram): number {
  return histogram.reduce((sum, count) => sum + count, 0);
}

/** Returns a percentile in milliseconds, accurate to 10 %, or null for an empty histogram. */
export function percentileOf(histogram: Histogram, percent: number): number | null {
  const rank = (countIn(histogram) * percent) / 100;
  let below = 0;
  const bucket = histogram.findIndex((count) => count > 0 && (below += count) >= rank);
  return bucket === -1 ? null : durationOf(bucket);
}

/** Returns the mean in milliseconds, accurate to 10 %, or null for an empty histogram. */
export function meanOf(histogram: Histogram): number | null {
  const totalMs = histogram.reduce((sum, count, bucket) => sum + count * durationOf(bucket), 0);
  return histogram.length === 0 ? null : Math.round(totalMs / countIn(histogram));
}
