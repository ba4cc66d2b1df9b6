/** The upper bounds of the five colours of a heat map, fitted to the values on the diagram. */
import { ROUND_DURATIONS_MS } from '../format/times.js';

const STEPS = [1, 2, 3, 4, 5];

export function countBounds(counts: readonly number[]): readonly number[] {
  const most = Math.max(STEPS.length, ...counts);
  return STEPS.map((step) => Math.ceil((most * step) / STEPS.length));
}

/**
 * Returns five round durations as colour bounds; the last one covers the longest time. If the times vary widely, the bounds lie
 * further apart.
 */
export function timeBounds(times: readonly number[]): readonly number[] {
  const indexOf = (ms: number) => ROUND_DURATIONS_MS.slice(0, -1).filter((round) => round < ms).length;
  const top = Math.max(STEPS.length - 1, indexOf(Math.max(...times)));
  const stride = top - indexOf(Math.min(...times)) >= 2 * (STEPS.length - 1) ? 2 : 1;
  return STEPS.map((step) => ROUND_DURATIONS_MS[top - stride * (STEPS.length - step)] ?? 0);
}
