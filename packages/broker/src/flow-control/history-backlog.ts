/**
 * Tracks the backlog of records that the leader's read model has yet to write (spec 15 §7). The partition counts as congested if
 * this backlog is large and keeps growing.
 *
 * Invariants:
 *  1. A shrinking backlog never starts congestion, however large it is. Neither does a read model that has stopped.
 *  2. While the read model can be written, congestion lasts until the backlog is down to its target size, where no command is
 *     delayed.
 */
import { invariant, MIN_SKIPPED_POSITIONS } from '@grevy/protocol';
import { BURST, GUARANTEED_STARTS, HISTORY_LAG } from '../limits.js';
import { LeakyBucket } from './leaky-bucket.js';

export interface HistoryReading {
  readonly logPosition: number;
  /**
   * The position that the read model has reached. Undefined without a read model, and while it is paused, being repaired or
   * cannot be written.
   */
  readonly historyPosition: number | undefined;
  /** The number of partitions. Starts are spread over all partitions, so each partition tolerates only its share of a burst. */
  readonly partitionCount: number;
}

export class HistoryBacklog {
  /**
   * Describes the backlog's growth while it is above its target size. `lowest` is its lowest size, and the other fields describe
   * the time since then: the peak size, the duration and the number of started instances.
   */
  #growth: { readonly lowest: number; peak: number; durationMs: number; starts: number } | undefined;
  /**
   * The last time at which the busiest processes were delayed because the read model was behind. It is undefined while there is
   * no congestion.
   */
  #lastFullMs: number | undefined;
  #lastProgress: { readonly position: number; readonly backlog: number; readonly atMs: number } | undefined;
  /**
   * The read model's write rate, as a moving average. The rate is not lowered while the read model is busy with one long
   * transaction, so that back-pressure does not block new process instances meanwhile.
   */
  #recordsPerMs = 0;
  readonly #allRecords = new LeakyBucket();
  readonly #heavyStarts = new LeakyBucket();

  get isCongested(): boolean {
    return this.#lastFullMs !== undefined;
  }

  /**
   * Whether new instances of the busiest processes have to wait until the read model catches up. They wait only if they are
   * started faster than a guaranteed minimum rate. Below that rate, the backlog must come from timers or workers, so delaying
   * starts would not help.
   */
  get isFull(): boolean {
    return this.isCongested && this.#allRecords.isExceeded && this.#heavyStarts.isExceeded;
  }

  /**
   * Counts records that were written to the log, which the read model has yet to process.
   * @param cause `start` if the records start an instance of one of the busiest processes, `loop` if they come from a loop in
   * such a process, and `other` otherwise. Back-pressure can delay only the first two kinds.
   */
  written(records: number, cause: 'start' | 'loop' | 'other'): void {
    if (cause === 'start' && this.#growth !== undefined) this.#growth.starts += 1;
    if (!this.isCongested) return;
    this.#allRecords.add(records);
    if (cause === 'start') this.#heavyStarts.add(Math.max(records / GUARANTEED_STARTS.records, 1));
    if (cause === 'loop') this.#heavyStarts.add(records / GUARANTEED_STARTS.loopRecords);
  }

  /**
   * Updates the backlog from the positions of the log and the read model. This must be called before each use of `isFull`, and
   * often while records are written.
   */
  observe({ logPosition, historyPosition, partitionCount }: HistoryReading, monotonicMs: number): void {
    if (historyPosition === undefined) {
      this.#growth = this.#lastFullMs = this.#lastProgress = undefined;
      return;
    }
    const [backlog, wasCongested] = [logPosition - historyPosition, this.isCongested];
    const present = { position: historyPosition, backlog, atMs: monotonicMs };
    const last = (this.#lastProgress ??= present);
    const [progress, elapsedMs] = [historyPosition - last.position, monotonicMs - last.atMs];
    const hasAdvanced = progress !== 0 && elapsedMs > 0;
    if (hasAdvanced || backlog <= 0) this.#lastProgress = present;
    if (progress < 0 || progress > MIN_SKIPPED_POSITIONS) {
      this.#growth = this.#lastFullMs = undefined;
    } else if (hasAdvanced) {
      const weight = 1 - Math.exp(-elapsedMs / HISTORY_LAG.targetMs);
      this.#recordsPerMs += (progress / elapsedMs - this.#recordsPerMs) * weight;
      if (!wasCongested && this.#outgrowsBurst(backlog, elapsedMs, partitionCount))
        [this.#growth, this.#lastFullMs] = [undefined, monotonicMs];
    }
    const hasGrown = hasAdvanced && backlog > last.backlog;
    invariant(wasCongested || !this.isCongested || hasGrown, 'Only a growing backlog may start congestion');
    // New records are admitted at a rate proportional to the read model's last measured write rate. If the read model has made no
    // progress for `targetMs`, that rate is outdated, so no further capacity is granted.
    const pacedUntilMs = Math.min(monotonicMs, this.#lastProgress.atMs + HISTORY_LAG.targetMs);
    this.#allRecords.leak(this.#recordsPerMs * HISTORY_LAG.admittedShare, pacedUntilMs);
    this.#heavyStarts.leak(GUARANTEED_STARTS.perSecond / 1_000 / partitionCount, monotonicMs);
    const isAtTarget = backlog <= this.#targetRecords;
    if (isAtTarget) this.#allRecords.clear();
    invariant(!(isAtTarget && this.isFull), 'Nothing may wait for a history that is at its target');
    if (this.isFull) this.#lastFullMs = monotonicMs;
    if (isAtTarget && monotonicMs - (this.#lastFullMs ?? 0) >= BURST.durationMs) this.#lastFullMs = undefined;
  }

  get #targetRecords(): number {
    return this.#recordsPerMs * HISTORY_LAG.targetMs;
  }

  #outgrowsBurst(backlog: number, elapsedMs: number, partitionCount: number): boolean {
    const [growth, target] = [this.#growth, this.#targetRecords];
    if (growth === undefined || backlog <= Math.max(growth.lowest, target)) {
      const restarted = { lowest: backlog, peak: backlog, durationMs: 0, starts: 0 };
      this.#growth = backlog > target ? restarted : undefined;
      return false;
    }
    // A single pause of the read model makes the backlog grow even under light load, and must not count as overload. So each
    // pause adds at most `targetMs` to the measured duration of the growth. A slow disk pauses repeatedly, and is still detected.
    const countedMs = Math.min(elapsedMs, HISTORY_LAG.targetMs);
    growth.durationMs += countedMs;
    growth.starts *= countedMs / elapsedMs;
    if (backlog <= growth.peak) return false;
    growth.peak = backlog;
    const exceedsBurst =
      growth.durationMs >= BURST.durationMs || growth.starts > BURST.starts / partitionCount;
    return exceedsBurst && backlog - growth.lowest > target;
  }
}
