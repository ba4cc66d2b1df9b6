/**
 * Decides when a partition's changes are written to the read model's database (ADR 49). Many small transactions are costly,
 * because each rewrites the same index pages. So readers are at first only told that changes are pending. The changes are written
 * when a query needs them, and otherwise after `UNREAD_WRITE_DELAY_MS`. While the partition is busy, or somebody reads the file
 * without asking, they are written after `MAX_WRITE_DELAY_MS`.
 */
import type { ExporterController, ScheduledTask } from '@grevy/exporter-api';
import {
  ANNOUNCEMENT_PAUSE_MS,
  FEW_ROWS,
  IDLE_ANNOUNCEMENT_PAUSES,
  MAX_ANNOUNCEMENT_PAUSES,
  MAX_UNREAD_RECORDS,
  MAX_WRITE_DELAY_MS,
  MAX_WRITES_FOR_POSITION,
  QUICK_WRITES,
  RETRY_PAUSE_MS,
  UNREAD_WRITE_DELAY_MS,
  WRITE_PAUSE_MS,
} from '../limits.js';
import type { Projection } from '../projection/projection.js';
import type { WrittenFile } from './written-file.js';

export interface WriteScheduleOptions {
  readonly projection: Pick<Projection, 'position' | 'writtenPosition'>;
  readonly file: Pick<WrittenFile, 'unwritten'>;
  readonly controller: Pick<ExporterController, 'scheduleCancellableTask' | 'requestRecords'>;
  /**
   * Tells the readers that there are changes which are not yet written to the database file. A reader then asks for them to be
   * written when it runs its next query.
   */
  readonly announce: () => void;
  /** Returns whether somebody needs the next write without asking for it. */
  readonly hasSubscriber: () => boolean;
  /** Writes the changes. It must end by calling `written` or `failed`. */
  readonly write: () => void;
}

export class WriteSchedule {
  /** The highest position that a reader has waited for. */
  #awaitedPosition = 0;
  #writesSinceAwaited = 0;
  /**
   * The log position that was last announced to readers as written. The database may be further ahead, because some records make
   * the projection write without this scheduler.
   */
  #publishedPosition: number;
  #announcement: ScheduledTask | undefined;
  #latestWrite: ScheduledTask | undefined;
  /**
   * Whether a waiting reader may trigger a write now. It is false for a pause after each such write, so that readers
   * cannot cause too many transactions.
   */
  #mayWriteForReader = true;
  #recentQuickWrites = 0;
  #pausesSinceRecord = 0;
  #isFailing = false;

  constructor(private readonly options: WriteScheduleOptions) {
    this.#publishedPosition = options.projection.writtenPosition;
  }

  /** Schedules a write. Call it whenever records have been applied to the projection but not yet written to the database. */
  projected(): void {
    this.#pausesSinceRecord = 0;
    if (this.#isFailing) return;
    this.#latestWrite ??= this.#planLatestWrite(MAX_WRITE_DELAY_MS);
    if (this.#announcement === undefined) this.#planAnnouncement(1);
    this.#writeIfAwaited();
  }

  /** Reports that a reader is waiting until the record at this position is visible. */
  awaited(position: number): void {
    if (position >= this.#awaitedPosition) {
      this.#awaitedPosition = position;
      this.#writesSinceAwaited = 0;
    }
    this.#writeIfAwaited();
  }

  written(): void {
    this.#cancel();
    this.#publishedPosition = this.options.projection.writtenPosition;
    this.#isFailing = false;
    this.#writesSinceAwaited += 1;
    if (this.#writesSinceAwaited >= MAX_WRITES_FOR_POSITION) this.#awaitedPosition = 0;
  }

  /** Reports a failed write. Until the retry, nothing is written, even if readers are waiting. */
  failed(): void {
    this.#cancel();
    this.#isFailing = true;
    this.#latestWrite = this.#after(RETRY_PAUSE_MS, this.options.write);
  }

  /** Whether so little is written that readers may be served at once. */
  get #isQuiet(): boolean {
    return this.options.file.unwritten <= FEW_ROWS && this.#recentQuickWrites < QUICK_WRITES.count;
  }

  get #isAwaited(): boolean {
    return this.#awaitedPosition > this.#publishedPosition;
  }

  #planLatestWrite(waitedMs: number): ScheduledTask {
    const { projection, hasSubscriber, write } = this.options;
    return this.#after(MAX_WRITE_DELAY_MS, () => {
      // Back-pressure measures the pace of a busy partition's history by its writes, so those are not put off.
      const isBusy = projection.position - this.#publishedPosition >= MAX_UNREAD_RECORDS;
      if (isBusy || waitedMs >= UNREAD_WRITE_DELAY_MS || hasSubscriber()) write();
      else this.#latestWrite = this.#planLatestWrite(waitedMs + MAX_WRITE_DELAY_MS);
    });
  }

  /**
   * Schedules the notice that tells readers about unwritten changes. After that notice, a reader's next query forces a database
   * write. So the notice is postponed under load.
   */
  #planAnnouncement(pause: number): void {
    this.#announcement = this.#after(ANNOUNCEMENT_PAUSE_MS, () => {
      this.#announcement = undefined;
      this.#pausesSinceRecord += 1;
      const isBusy =
        this.#pausesSinceRecord < IDLE_ANNOUNCEMENT_PAUSES && this.options.file.unwritten > FEW_ROWS;
      // If any reader is waiting, write the pending rows now. The newest awaited log record may not have arrived yet, but other
      // readers may be waiting for older records.
      if (this.#isAwaited) this.options.write();
      else if (isBusy && pause < MAX_ANNOUNCEMENT_PAUSES) this.#planAnnouncement(pause + 1);
      else this.options.announce();
    });
  }

  #writeIfAwaited(): void {
    const { projection, write } = this.options;
    if (!this.#isAwaited || !this.#mayWriteForReader || this.#isFailing) return;
    const hasArrived = this.#awaitedPosition <= projection.position;
    if (!hasArrived) {
      if (this.#isQuiet) this.options.controller.requestRecords?.();
      if (this.#announcement === undefined && this.#latestWrite !== undefined) this.#planAnnouncement(1);
      return;
    }
    this.#mayWriteForReader = false;
    this.#after(this.#takePauseMs(), () => {
      this.#mayWriteForReader = true;
      this.#writeIfAwaited();
    });
    this.#cancel();
    this.#latestWrite = this.#after(0, write);
  }

  #takePauseMs(): number {
    if (!this.#isQuiet) return WRITE_PAUSE_MS;
    this.#recentQuickWrites += 1;
    this.#after(QUICK_WRITES.windowMs, () => (this.#recentQuickWrites -= 1));
    return QUICK_WRITES.pauseMs;
  }

  #cancel(): void {
    this.#announcement?.cancel();
    this.#latestWrite?.cancel();
    this.#announcement = this.#latestWrite = undefined;
  }

  #after(delayMs: number, task: () => void): ScheduledTask {
    return this.options.controller.scheduleCancellableTask(delayMs, task);
  }
}
