/** A reading of both the wall clock and the monotonic clock, which the caller passes to the core. */

export interface Moment {
  /** Epoch milliseconds. Wall time may jump, and stands still while an operator has pinned it. */
  readonly nowMs: number;
  /** Milliseconds since some fixed moment; they only grow. Durations are measured with them. */
  readonly monotonicMs: number;
}

/**
 * Returns the milliseconds between two readings, by whichever clock has advanced more. A pause therefore ends even if wall time
 * is pinned or set back, and moving the clock forward makes work due at once.
 */
export function passedMs(since: Moment, at: Moment): number {
  return Math.max(at.nowMs - since.nowMs, at.monotonicMs - since.monotonicMs);
}
