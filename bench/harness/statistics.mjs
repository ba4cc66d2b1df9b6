// Summaries of repeated measurements.

export const round = (value, digits = 2) => Number(value?.toFixed(digits));

/** @param share at least 0, and less than 1 */
export const percentile = (values, share) =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length * share)];

export const median = (values) => percentile(values, 0.5);

export function percentiles(values) {
  const at = (share) => round(percentile(values, share));
  return { p50: at(0.5), p90: at(0.9), p99: at(0.99) };
}
