/** Decides when the expired history of a partition is removed, and how much of it in one step. */
import type { AnyRecord, Runtime } from '@grevy/protocol';
import { MIN_HOUSEKEEPING_PAUSE_MS, SYSTEM_RUNTIME } from '@grevy/runtime';
import {
  BUSY_CLEANUP_PAUSE_MS,
  FEW_ROWS,
  MAX_CLEANUP_PERIOD_MS,
  MIN_CLEANUP_PERIOD_MS,
  RELEASED_REFERENCE_GRACE_MS,
} from '../limits.js';
import type { Projection } from '../projection/projection.js';
import { hasManyFreePages, releaseFreePages } from '../storage/free-space.js';
import { FileLoad } from './file-load.js';
import { RemovalPace } from './removal-pace.js';
import { removeExpired, type Retention } from './remove-expired.js';
import { releaseIds } from './unused-rows.js';

export interface CleanupSettings {
  readonly retention: Retention;
  /** Whether the engine's clock is that of the machine. Otherwise the current time is taken only from the records. */
  readonly followsWallClock?: boolean;
}

export class Cleanup {
  /** The time between two cleanup rounds. A round removes all expired history in small steps. */
  readonly periodMs: number;
  /** The shortest retention of any process. */
  readonly shortestMs: number;
  /** The time of the newest record when the file was opened, or that of the first record of a new file. */
  openedMs: number;
  /**
   * The current round of the cleanup, which ends when everything that had expired at its `nowMs` is removed. `writtenRows` is the
   * projection's count of written rows after the round's last step.
   */
  #round: { readonly nowMs: number; readonly writtenRows: number } | undefined;
  /** The time from the next step until the next cleanup round. It is 0 if the next step begins a round. */
  #untilRoundMs = 0;
  readonly #load: FileLoad;
  readonly #pace = new RemovalPace();
  /** The time of the newest record, and the wall clock when a step first saw it. */
  #newestRecord = { recordTimeMs: -1, seenMs: 0 };
  /** The latest cleanup rounds, each with the wall-clock time at which it ended. */
  #endedRounds: { readonly roundMs: number; readonly wallClockMs: number }[] = [];

  constructor(
    private readonly projection: Projection,
    private readonly settings: CleanupSettings,
    private readonly runtime: Pick<Runtime, 'monotonicMs'> = SYSTEM_RUNTIME,
  ) {
    const { afterEndMs, ofProcess } = settings.retention;
    const shortestMs = Math.min(...[afterEndMs, ...Object.values(ofProcess)].map((ms) => ms ?? Infinity));
    this.shortestMs = shortestMs;
    this.openedMs = projection.recordTimeMs;
    this.periodMs = Math.min(Math.max(shortestMs / 2, MIN_CLEANUP_PERIOD_MS), MAX_CLEANUP_PERIOD_MS);
    this.#load = new FileLoad(this.periodMs);
  }

  /** Notes the time of the first record of a new file. It must be called for every record. */
  observe({ timestamp }: AnyRecord): void {
    this.openedMs ||= timestamp;
  }

  /**
   * Runs one step of the cleanup. A step is allowed to remove more rows than were written since the previous step, so the cleanup
   * keeps up with any load.
   * @param write writes the projection's pending changes
   * @returns the milliseconds until the next step
   */
  step(wallClockMs: number, write: () => void): number {
    if (this.#untilRoundMs > 0) return this.#betweenRounds(wallClockMs);
    const { projection, settings, runtime } = this;
    const round = this.#round;
    this.#round = undefined;
    const nowMs = round?.nowMs ?? this.nowMs(wallClockMs);
    // Pending changes are written first, because the removal would miss rows that are only in memory.
    write();
    releaseIds(projection);
    const { tables } = projection;
    // The difference can be negative, because a purge replaces the tables, whose `writtenRows` then start at 0.
    const addedRows = round === undefined ? 0 : Math.max(0, tables.writtenRows - round.writtenRows);
    const isBusy = this.#load.recordsPerMs(tables, wallClockMs) > 0;
    const [bound, startMs] = [this.#pace.boundFor(addedRows, isBusy), runtime.monotonicMs()];
    const removed = removeExpired(projection, settings.retention, nowMs, bound, this.#sweptMs(wallClockMs));
    const hasMore = removed !== undefined;
    if (hasMore) {
      write();
      this.#pace.removed(bound, runtime.monotonicMs() - startMs);
    }
    // Free pages are returned to the file system after every step, and not only at the end of a cleanup round. If an operator has
    // shortened the retention to relieve a full disk, the round takes long, and the space is needed before it ends.
    const hasFreePages = this.#releaseFreePages(wallClockMs);
    if (!hasMore && !hasFreePages) {
      this.#endedRounds.push({ roundMs: nowMs, wallClockMs });
      this.#untilRoundMs = this.periodMs;
      return this.#pauseBetweenRounds();
    }
    this.#round = { nowMs, writtenRows: tables.writtenRows };
    const givesWay = (isBusy && removed === 'instances') || (hasMore && addedRows >= FEW_ROWS);
    return givesWay ? BUSY_CLEANUP_PAUSE_MS : MIN_HOUSEKEEPING_PAUSE_MS;
  }

  #betweenRounds(wallClockMs: number): number {
    const untilRoundMs = this.#untilRoundMs;
    // `#untilRoundMs` is temporarily set to 0, in case releasing the pages throws. After an error, the next step runs only a full
    // cleanup period later. That step must then begin a round at once.
    this.#untilRoundMs = 0;
    const hasFreePages = this.#releaseFreePages(wallClockMs);
    this.#untilRoundMs = untilRoundMs;
    return this.#pauseBetweenRounds(hasFreePages ? MIN_HOUSEKEEPING_PAUSE_MS : undefined);
  }

  /**
   * Returns how long to pause before the next step, while no cleanup round is running. If the database file has many free pages,
   * the pause is at most `checkMs`. Free pages are kept only while new rows need them, so frequent checks release them soon after
   * writes stop, as on a full disk.
   */
  #pauseBetweenRounds(checkMs = this.#load.windowMs): number {
    const keepsPages = hasManyFreePages(this.projection.tables.database);
    const pauseMs = Math.min(this.#untilRoundMs, keepsPages ? checkMs : Infinity);
    this.#untilRoundMs -= pauseMs;
    return pauseMs;
  }

  /**
   * Releases some free pages.
   * @returns whether there may be more to release
   */
  #releaseFreePages(wallClockMs: number): boolean {
    const { tables } = this.projection;
    return releaseFreePages(tables.database, this.#load.neededPages(tables, wallClockMs));
  }

  /**
   * Returns a cutoff time: the cleanup may remove the rows of document references that ended before it. Those rows must stay for
   * a grace period, because the document sweep reads them to find the documents to delete. The cutoff is therefore the time of
   * the newest cleanup round that ended at least one grace period ago.
   */
  #sweptMs(wallClockMs: number): number {
    const graceMs =
      RELEASED_REFERENCE_GRACE_MS[this.settings.followsWallClock === true ? 'wallClock' : 'controlledClock'];
    const index = this.#endedRounds.findLastIndex((round) => round.wallClockMs + graceMs <= wallClockMs);
    if (index === -1) return 0;
    this.#endedRounds = this.#endedRounds.slice(index);
    return this.#endedRounds[0]?.roundMs ?? 0;
  }

  /** Returns the current time by the engine's clock. */
  nowMs(wallClockMs: number): number {
    const { recordTimeMs } = this.projection;
    if (this.settings.followsWallClock === true) return wallClockMs;
    if (recordTimeMs !== this.#newestRecord.recordTimeMs) {
      this.#newestRecord = { recordTimeMs, seenMs: wallClockMs };
    }
    return recordTimeMs + wallClockMs - this.#newestRecord.seenMs;
  }
}
