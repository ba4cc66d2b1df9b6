/** Decides when the expired history of a partition is removed, and how much of it in one step. */
import type { AnyRecord } from '@grevy/protocol';
import { MIN_HOUSEKEEPING_PAUSE_MS } from '@grevy/runtime';
import {
  INSTANCES_PER_CLEANUP,
  MAX_CLEANUP_PERIOD_MS,
  MIN_CLEANUP_PERIOD_MS,
  RELEASED_REFERENCE_GRACE_MS,
} from '../limits.js';
import type { Projection } from '../projection/projection.js';
import { releaseFreePages } from '../storage/free-space.js';
import { removeExpired, type Retention } from './remove-expired.js';
import { releaseIds } from './unused-rows.js';

export interface CleanupSettings {
  readonly retention: Retention;
  /** Whether the engine's clock is that of the machine. Otherwise only the records say what time it is. */
  readonly followsWallClock?: boolean;
}

export class Cleanup {
  /** The time between two rounds of steps. */
  readonly periodMs: number;
  /** The shortest retention of any process. */
  readonly shortestMs: number;
  /** The time of the newest record when the file was opened, or that of the first record of a new file. */
  openedMs: number;
  /** The time at which the current round began; it ends when all that had expired by then is gone. */
  #roundMs: number | undefined;
  /** Instances that have ended since the last step of this round. */
  #endedInstances = 0;
  /** The time of the newest record, and the wall clock when a step first saw it. */
  #newestRecord = { recordTimeMs: -1, seenMs: 0 };
  /** The latest rounds, each with the wall clock at its end. */
  #endedRounds: { readonly roundMs: number; readonly wallClockMs: number }[] = [];

  constructor(
    private readonly projection: Projection,
    private readonly settings: CleanupSettings,
  ) {
    const { afterEndMs, ofProcess } = settings.retention;
    const shortestMs = Math.min(...[afterEndMs, ...Object.values(ofProcess)].map((ms) => ms ?? Infinity));
    this.shortestMs = shortestMs;
    this.openedMs = projection.recordTimeMs;
    this.periodMs = Math.min(Math.max(shortestMs / 2, MIN_CLEANUP_PERIOD_MS), MAX_CLEANUP_PERIOD_MS);
  }

  /** Takes every record. */
  observe({ valueType, intent, value, timestamp }: AnyRecord): void {
    this.openedMs ||= timestamp;
    if (
      this.#roundMs === undefined ||
      valueType !== 'PROCESS_INSTANCE' ||
      value.bpmnElementType !== 'PROCESS'
    )
      return;
    if (intent === 'ELEMENT_COMPLETED' || intent === 'ELEMENT_TERMINATED') this.#endedInstances += 1;
  }

  /**
   * A step may remove more instances than have ended since the one before, so the cleanup gains on any load.
   * @param write writes what the projection has in memory
   * @returns the milliseconds until the next step
   */
  step(wallClockMs: number, write: () => void): number {
    const { projection, settings } = this;
    const maxInstances = INSTANCES_PER_CLEANUP + this.#endedInstances;
    this.#endedInstances = 0;
    const nowMs = this.#roundMs ?? this.nowMs(wallClockMs);
    this.#roundMs = undefined;
    // Rows that are only in memory would be left behind.
    write();
    releaseIds(projection);
    const hasMore = removeExpired(
      projection,
      settings.retention,
      nowMs,
      maxInstances,
      this.#sweptMs(wallClockMs),
    );
    if (hasMore) write();
    // A round takes long after the retention was shortened, and a full disk must not wait for its end.
    const hasFreePages = releaseFreePages(projection.tables.database);
    if (!hasMore && !hasFreePages) {
      this.#endedRounds.push({ roundMs: nowMs, wallClockMs });
      return this.periodMs;
    }
    this.#roundMs = nowMs;
    return MIN_HOUSEKEEPING_PAUSE_MS;
  }

  /** After a long stop or a jump of the clock, released references would expire before their documents are deleted. */
  #sweptMs(wallClockMs: number): number {
    const graceMs =
      RELEASED_REFERENCE_GRACE_MS[this.settings.followsWallClock === true ? 'wallClock' : 'controlledClock'];
    const index = this.#endedRounds.findLastIndex((round) => round.wallClockMs + graceMs <= wallClockMs);
    if (index === -1) return 0;
    this.#endedRounds = this.#endedRounds.slice(index);
    return this.#endedRounds[0]?.roundMs ?? 0;
  }

  /** The time by the engine's clock. */
  nowMs(wallClockMs: number): number {
    const { recordTimeMs } = this.projection;
    if (this.settings.followsWallClock === true) return wallClockMs;
    if (recordTimeMs !== this.#newestRecord.recordTimeMs) {
      this.#newestRecord = { recordTimeMs, seenMs: wallClockMs };
    }
    return recordTimeMs + wallClockMs - this.#newestRecord.seenMs;
  }
}
