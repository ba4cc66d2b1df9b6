/** The limit of commands in flight, which an algorithm adjusts to the observed latencies (spec 15 §7). */

/** The latency measurement of one processed command, or of a group of consecutive commands. */
export interface LatencySample {
  /** The time from accepting the command until the log has confirmed it as written. */
  readonly latencyMs: number;
  /** The highest number of commands in flight during the sample. */
  readonly inFlight: number;
  /** The monotonic time at which the log confirmed the command. */
  readonly atMs: number;
  /**
   * Whether the partition could handle more commands. If so, the measured latency comes from the disk and not from queueing, so
   * lowering the limit would not reduce it.
   */
  readonly hasSpareCapacity: boolean;
}

export interface ConcurrencyLimit {
  /** The number of commands that may be in flight at once. It is a whole number, at least 1. */
  readonly limit: number;
  observe(sample: LatencySample): void;
}

/** Whether at least half of the limit is in use. Below that, the limit has no effect and must not rise. */
export function isUsed(limit: number, { inFlight }: LatencySample): boolean {
  return inFlight * 2 >= limit;
}

export function clamped(limit: number, lowest: number, highest: number): number {
  return Math.max(lowest, Math.min(highest, limit));
}
