/** Limits the durations that clients send in requests. */
import { MAX_DURATION_MS } from './limits.js';

/**
 * Clamps a duration to `MAX_DURATION_MS`, so that adding it to a time stays exact. Clients send the largest 64-bit integer to
 * mean "forever".
 */
export function saturatedDurationMs(durationMs: number): number {
  return Math.max(-MAX_DURATION_MS, Math.min(MAX_DURATION_MS, durationMs));
}
