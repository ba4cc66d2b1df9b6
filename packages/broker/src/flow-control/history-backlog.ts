/**
 * The records that the leader's read model has yet to write (spec 15 §7). A backlog that is large and keeps growing is congestion.
 *
 * Invariants:
 *  1. A backlog that shrinks starts no congestion, however large it is. Neither does a read model that has stopped.
 *  2. During congestion, the backlog returns to the records that the read model writes in `HISTORY_LAG.targetMs`.
 */
import { MIN_SKIPPED_POSITIONS } from '@grevy/protocol';
import { BURST, HISTORY_LAG, MAX_START_PAUSE_MS } from '../limits.js';
import { LeakyBucket } from './leaky-bucket.js';

export interface HistoryReading {
  readonly logPosition: number;
  /** Undefined without a read model, and while the read model is paused, being repaired or cannot be written. */
  readonly historyPosition: number | undefined;
  /** Starts are spread over all partitions, so each partition tolerates only its part of a burst. */
  readonly partitionCount: number;
}

type Phase =
  | { readonly name: 'level' }
  /** The backlog is above its target. It has been between `lowest` and `peak` since it was last at its lowest. */
  | { readonly name: 'behind'; readonly sinceMs: number; readonly lowest: number; readonly peak: number }
  | { readonly name: 'congested'; readonly lastFullMs: number };

const LEVEL: Phase = { name: 'level' };

export class HistoryBacklog {
  #phase = LEVEL;
  #lastProgress: { readonly position: number; readonly atMs: number } | undefined;
  /** A moving average. It keeps its value during a long transaction, so that waiting starts go on moving. */
  #recordsPerMs = 0;
  /** The starts since the backlog was last at its lowest. */
  #starts = 0;
  readonly #allRecords = new LeakyBucket(MAX_START_PAUSE_MS, BURST.durationMs);
  readonly #recordsOfStarts = new LeakyBucket(MAX_START_PAUSE_MS, BURST.durationMs);

  get isCongested(): boolean {
    return this.#phase.name === 'congested';
  }

  /** Whether heavy processes have to wait. Shedding a few starts would not help if timers or workers cause the backlog. */
  get isFull(): boolean {
    return this.isCongested && this.#allRecords.isExceeded && this.#recordsOfStarts.isExceeded;
  }

  started(): void {
    this.#starts += 1;
  }

  written(records: number, isOfStart: boolean): void {
    if (!this.isCongested) return;
    this.#allRecords.add(records);
    if (isOfStart) this.#recordsOfStarts.add(records);
  }

  /** Must be called before each use of `isFull`, and often while records are written. */
  observe({ logPosition, historyPosition, partitionCount }: HistoryReading, monotonicMs: number): void {
    if (historyPosition === undefined) {
      this.#phase = LEVEL;
      this.#lastProgress = undefined;
      return;
    }
    const backlog = logPosition - historyPosition;
    const last = (this.#lastProgress ??= { position: historyPosition, atMs: monotonicMs });
    const [progress, elapsedMs] = [historyPosition - last.position, monotonicMs - last.atMs];
    const hasAdvanced = progress !== 0 && elapsedMs > 0;
    if (hasAdvanced || backlog <= 0) this.#lastProgress = { position: historyPosition, atMs: monotonicMs };
    if (elapsedMs >= HISTORY_LAG.silenceMs || progress < 0 || progress > MIN_SKIPPED_POSITIONS) {
      this.#phase = LEVEL;
    } else if (hasAdvanced) {
      const weight = 1 - Math.exp(-elapsedMs / HISTORY_LAG.targetMs);
      this.#recordsPerMs += (progress / elapsedMs - this.#recordsPerMs) * weight;
      // Any load outruns a stalled read model, so that time does not show a lasting overload.
      if (this.#phase.name === 'behind' && elapsedMs >= HISTORY_LAG.stallMs)
        this.#phase = { ...this.#phase, sinceMs: monotonicMs };
      this.#phase = this.#phaseAfterProgress(backlog, partitionCount, monotonicMs);
    }
    this.#pace(backlog, partitionCount, monotonicMs);
  }

  get #targetRecords(): number {
    return this.#recordsPerMs * HISTORY_LAG.targetMs;
  }

  #phaseAfterProgress(backlog: number, partitionCount: number, monotonicMs: number): Phase {
    const phase = this.#phase;
    if (phase.name === 'congested') return phase;
    if (backlog <= this.#targetRecords) return LEVEL;
    if (phase.name === 'level' || backlog <= phase.lowest) {
      this.#starts = 0;
      return { name: 'behind', sinceMs: monotonicMs, lowest: backlog, peak: backlog };
    }
    if (backlog <= phase.peak) return phase;
    const exceedsBurst =
      monotonicMs - phase.sinceMs >= BURST.durationMs || this.#starts > BURST.starts / partitionCount;
    return exceedsBurst && backlog - phase.lowest > this.#targetRecords
      ? { name: 'congested', lastFullMs: monotonicMs }
      : { ...phase, peak: backlog };
  }

  #pace(backlog: number, partitionCount: number, monotonicMs: number): void {
    this.#allRecords.leak(this.#recordsPerMs * HISTORY_LAG.admittedShare, monotonicMs);
    this.#recordsOfStarts.leak(HISTORY_LAG.ordinaryRecordsPerMs / partitionCount, monotonicMs);
    if (backlog <= this.#targetRecords) this.#allRecords.clear();
    if (this.#phase.name !== 'congested') return;
    if (monotonicMs - this.#phase.lastFullMs >= BURST.durationMs) this.#phase = LEVEL;
    else if (this.isFull) this.#phase = { name: 'congested', lastFullMs: monotonicMs };
  }
}
