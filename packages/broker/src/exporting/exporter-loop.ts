/**
 * Reads the log for one exporter of a partition, at that exporter's pace, and passes on the records that its filter accepts.
 *
 * Invariants:
 *  1. Records are passed in the order of their positions.
 *  2. An exporter that fails or hangs stops only its own loop.
 */
import {
  ExporterContractError,
  type ExportedPosition,
  type ExportedRecord,
  type ExporterChecks,
  type ExporterLogger,
  type RecordFilter,
  type RecordView,
} from '@grevy/exporter-api';
import { LogError } from '@grevy/log';
import { exporterGapText, type BlockedExport, type ExporterStatus } from '@grevy/management';
import type { AnyRecord, Runtime, RecordFormat } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { sleep } from '@grevy/runtime';
import { RECORDS_PER_EXPORTING_TURN, SPARSE_SHARE } from '../limits.js';
import { TargetBehind, type Delivery } from './delivery.js';
import { ExporterCursor } from './exporter-cursor.js';
import type { ExporterProgress } from './exporter-progress.js';
import type { ExportingTiming } from './exporting-timing.js';
import type { FeedBatch } from './feed-batch.js';
import { isServerExporterId } from './missing-exporters.js';
import type { PausablePhase } from './pause-file.js';
import { oldestBaseOf, type StoredPosition } from './position-store.js';
import type { RecordFeed } from './record-feed.js';
import { RecordSelection } from './record-selection.js';
import { confined } from './uncaught-errors.js';
import type { WakeUp } from './wake-up.js';
import { takesJobVariables, WholeJobs } from './whole-jobs.js';
import { WholeLists } from './whole-lists.js';

/** The dependencies and settings that all exporters of a partition share. */
export interface ExportingContext {
  readonly partitionId: number;
  readonly feed: RecordFeed;
  readonly isLogInMemory: boolean;
  readonly runtime: Runtime;
  readonly timing: ExportingTiming;
  /** Positions of records that no exporter gets. */
  readonly skippedPositions: ReadonlySet<number>;
  /** Whether an uncaught error of an exporter stops only that exporter (uncaught-errors.ts). */
  readonly confinesErrors: boolean;
  readonly phase: () => PausablePhase;
  readonly committedPosition: () => number;
  /** Called with the records that an exporter has received or filtered out. */
  readonly onPassed: (records: readonly (AnyRecord | ExportedRecord)[]) => void;
  /** Called when the status has changed and has to be published at once. */
  readonly onChange: () => void;
}

export interface ExporterLoopOptions {
  readonly id: string;
  readonly context: ExportingContext;
  readonly delivery: Delivery;
  readonly checks: ExporterChecks;
  readonly isCustom: boolean;
  readonly isNamedByUser: boolean;
  readonly isProjection: boolean;
  /** Whether the start fails if the exporter cannot be opened. If false, opening is retried. */
  readonly mustOpenAtStart: boolean;
  readonly progress: ExporterProgress;
  readonly view: RecordView;
  /** The record format that is stored with the position, so that a later start can keep using that format. */
  readonly storedFormat?: RecordFormat | undefined;
  readonly filter: RecordFilter;
  readonly logger: ExporterLogger;
  readonly wakeUp: WakeUp;
  readonly stop: AbortController;
}

interface Retry {
  readonly records: readonly ExportedRecord[];
  resolve(): void;
  reject(error: unknown): void;
}

export class ExporterLoop {
  readonly id: string;
  readonly isCustom: boolean;
  readonly progress: ExporterProgress;
  readonly filter: RecordFilter;
  readonly #options: ExporterLoopOptions;
  readonly #selection: RecordSelection;
  /**
   * Rebuilds whole list variables from the log's updates of single items. It is undefined if the exporter accepts no variable
   * records, or accepts them as they are stored in the log.
   */
  readonly #lists: WholeLists | undefined;
  /**
   * Restores the variable values that job records store only as references to earlier records. It is undefined for the read
   * model, and for an exporter that accepts neither job activations nor job commands.
   */
  readonly #jobs: WholeJobs | undefined;
  #opening: Promise<ExportedPosition | undefined> | undefined;
  readonly #cursor: ExporterCursor;
  #running: Promise<void> = Promise.resolve();
  #blocked: BlockedExport | undefined;
  /** The blockage that the exporter has reported through its controller. */
  #reported: BlockedExport | undefined;
  /** An operator's requests to retry refused records. They wait here until the loop has finished its current record. */
  readonly #retries: Retry[] = [];
  #refusedRecords = 0;
  #failure: string | undefined;
  #recordsInTurn = 0;

  constructor(options: ExporterLoopOptions) {
    this.id = options.id;
    this.isCustom = options.isCustom;
    this.progress = options.progress;
    this.filter = options.filter;
    this.#options = options;
    this.#selection = new RecordSelection([options.filter], options.context.skippedPositions);
    const { context, delivery, view, filter, logger } = options;
    const { feed, committedPosition, isLogInMemory } = context;
    this.#cursor = new ExporterCursor({
      ...options,
      partitionId: context.partitionId,
      feed,
      form: delivery.project === undefined ? view.recordFormat : 'logged',
      stopped: options.stop.signal,
      onChange: () => {
        this.#rejectRetriesIfStuck();
        context.onChange();
      },
    });
    const rebuild = { openSource: feed.open.bind(feed), committedPosition, logger, isLogInMemory };
    if (!view.readsWholeLog && filter.acceptType('EVENT') && filter.acceptValue('VARIABLE')) {
      this.#lists = new WholeLists(rebuild);
    }
    if (delivery.project === undefined && takesJobVariables(filter)) this.#jobs = new WholeJobs(rebuild);
  }

  /** Resumes from the exporter's stored position. */
  restore(stored: StoredPosition): void {
    const { storedFormat: recordFormat, checks, context } = this.#options;
    checks.logEnd = context.committedPosition();
    checks.rejectedPosition = stored.rejectedPosition;
    // A new record format is stored at once, before the first record is exported in that format.
    const isSame = recordFormat === undefined || recordFormat === stored.recordFormat;
    this.progress.restore(isSame ? stored : { ...stored, recordFormat });
    this.#lists?.restore(stored);
    this.#jobs?.restore(stored);
  }

  positionToStore(): StoredPosition {
    const {
      basePosition: _ofLists,
      jobsBasePosition: _ofJobs,
      recordFormat: _former,
      unresolvedRecords: _restored,
      ...effective
    } = this.progress.effective;
    const { unresolvedRecords } = this.progress;
    const { storedFormat: recordFormat } = this.#options;
    const basePosition = this.#lists?.baseNeededAfter(effective.position);
    const jobsBasePosition = this.#jobs?.baseNeededAfter(effective.position);
    return {
      ...effective,
      ...(basePosition !== undefined && { basePosition }),
      ...(jobsBasePosition !== undefined && { jobsBasePosition }),
      ...(unresolvedRecords > 0 && { unresolvedRecords }),
      ...(recordFormat !== undefined && { recordFormat }),
      ...(this.isCustom && { isChecked: true }),
      ...(this.#options.isNamedByUser && isServerExporterId(this.id) && { isNamedByUser: true }),
    };
  }

  get isGivenUp(): boolean {
    return this.progress.effective.isGivenUp === true;
  }

  status(): ExporterStatus {
    const { id, progress } = this;
    const { gapAfter } = this.#cursor;
    const { partitionId } = this.#options.context;
    return {
      id,
      exportedPosition: progress.exportedPosition,
      acknowledgedPosition: progress.effective.position,
      storedPosition: progress.stored.position,
      // An exporter that waits at a gap needs all that is left of the log, even if its stored position is ahead of its target.
      basePosition: gapAfter === undefined ? oldestBaseOf(progress.stored) : gapAfter + 1,
      blocked: this.#blocked ?? this.#reported,
      refusedRecords: this.#refusedRecords,
      unresolvedRecords: progress.unresolvedRecords,
      failure: gapAfter === undefined ? this.#failure : exporterGapText(id, gapAfter, partitionId),
      gapAfter,
      // Take the flag from the stored progress and not from memory. The flag lets the log be compacted past the exporter's
      // position. That is safe only once the exporter's disabled state has been stored durably.
      isGivenUp: progress.stored.isGivenUp === true,
      isReleased: progress.stored.isReleased === true,
    };
  }

  /**
   * Opens the exporter if `mustOpenAtStart` is set. An exporter that hangs delays the start only briefly.
   * @throws {Error} when it cannot be opened, or the log lacks records that the read model needs
   */
  async open(): Promise<void> {
    const { context, isProjection, mustOpenAtStart, stop } = this.#options;
    if (isProjection) await this.#cursor.seek(this.progress.exportedPosition);
    if (!mustOpenAtStart) return;
    this.#opening = this.#asExporter(() => this.#open());
    // This only prevents an unhandled rejection. If opening fails after the timeout below, the export loop handles the error when
    // it awaits `#opening`.
    this.#opening.catch(() => undefined);
    await Promise.race([this.#opening, sleep(context.runtime, context.timing.slowExportMs, stop.signal)]);
  }

  start(): void {
    this.#running = this.#asExporter(() => this.#run());
  }

  changeBlocked(blocked: BlockedExport | undefined): void {
    this.#blocked = blocked;
    this.#rejectRetriesIfStuck();
    this.#options.context.onChange();
  }

  reportBlocked(message: string | undefined): void {
    if (message === undefined && this.#reported === undefined) return;
    const position = this.progress.acknowledged.position + 1;
    const attempts = (this.#reported?.attempts ?? 0) + 1;
    this.#reported = message === undefined ? undefined : { position, attempts, message };
    this.#options.context.onChange();
  }

  /**
   * Retries records that were refused earlier, if the exporter's filter still accepts them.
   * @throws {Error} when the exporter is not exporting, or its target fails
   */
  retry(refused: readonly AnyRecord[]): Promise<void> {
    const records = this.#options.view.show(refused);
    return new Promise((resolve, reject) => {
      this.#retries.push({ records: records.filter((each) => this.#selection.has(each)), resolve, reject });
      this.#rejectRetriesIfStuck();
      this.#options.wakeUp.call();
    });
  }

  /** Lets an exporter that has stopped at a gap continue with the oldest record of the log. */
  acceptGap(): void {
    this.#cursor.acceptGap();
  }

  countRefused(count: number): void {
    this.#refusedRecords += count;
    this.progress.countUnresolved(count);
  }

  /** Stops this exporter until the partition is opened again. */
  fail(error: unknown): void {
    this.#failure ??= messageOf(error);
    if (error instanceof ExporterContractError) this.progress.reject(error.positionBeyondLog);
    this.#end();
  }

  /** Stops this exporter, and lets the log be compacted without regard to it. */
  giveUp(): void {
    // A repeated call does nothing. The export director calls this on every status change until the decision is stored.
    if (this.isGivenUp && this.#options.stop.signal.aborted) return;
    this.progress.giveUp();
    this.#end();
  }

  /** Stops after the current callback and closes the exporter. */
  async close(): Promise<void> {
    this.#end();
    await this.#running;
    await this.#cursor.close();
    await this.#asExporter(() => this.#options.delivery.close());
  }

  #asExporter<Result>(work: () => Result): Result {
    return this.#options.context.confinesErrors ? confined((error) => this.fail(error), work) : work();
  }

  #end(): void {
    this.#options.stop.abort();
    this.#rejectRetriesIfStuck();
    this.#options.context.onChange();
    this.#options.wakeUp.call();
  }

  /**
   * Fails an operator's pending requests to retry refused records if the exporter cannot make progress. Ordinary records simply
   * wait, but the operator is waiting for a response.
   */
  #rejectRetriesIfStuck(): void {
    const obstacle = this.#obstacleToRetries();
    if (obstacle === undefined) return;
    for (const { reject } of this.#retries.splice(0)) reject(new Error(obstacle));
  }

  #obstacleToRetries(): string | undefined {
    const { stop, context } = this.#options;
    if (stop.signal.aborted || this.#cursor.gapAfter !== undefined) return 'The exporter has stopped.';
    if (context.phase() !== 'EXPORTING') return 'Exporting is paused; resume it first.';
    return this.#blocked && `The exporter is blocked: ${this.#blocked.message}`;
  }

  async #open(): Promise<ExportedPosition | undefined> {
    try {
      return await this.#options.delivery.open();
    } catch (cause) {
      if (cause instanceof ExporterContractError) throw cause;
      throw new Error(`Cannot open exporter [${this.id}]: ${messageOf(cause)}`, { cause });
    }
  }

  async #run(): Promise<void> {
    try {
      const target = await (this.#opening ?? this.#openUntilItWorks());
      if (this.#options.stop.signal.aborted) return;
      if (target !== undefined) await this.#moveTo(target);
      else if (!this.#options.isProjection) await this.#cursor.seek(this.progress.exportedPosition);
      while (!this.#options.stop.signal.aborted)
        await this.#exportUntilStopped().catch((error: unknown) => {
          if (!(error instanceof TargetBehind)) throw error;
          return this.#moveTo({ position: error.position, metadata: this.progress.acknowledged.metadata });
        });
    } catch (error) {
      // The exporter has not failed if the log was closed. This happens when a replica shuts down without a quorum: it closes its
      // log first and its exporters afterwards. Exporting resumes at the next start.
      if (error instanceof LogError && error.code === 'CLOSED') this.#end();
      else this.fail(error);
    }
  }

  /** Continues after the position that the exporter has found in its target. The stored position is kept while there is a gap. */
  async #moveTo({ position, metadata }: ExportedPosition): Promise<void> {
    await this.#cursor.seek(position);
    if (this.#options.stop.signal.aborted) return;
    this.#lists?.moved(this.progress.effective.position, position);
    this.#jobs?.moved(position);
    this.progress.moveTo(position, metadata);
  }

  async #openUntilItWorks(): Promise<ExportedPosition | undefined> {
    const { context, logger, stop } = this.#options;
    const { retryDelaysMs, slowExportMs } = context.timing;
    for (let attempts = 1; !stop.signal.aborted; attempts++) {
      const block = (message: string) => {
        logger.warn(message);
        this.changeBlocked({ position: this.progress.effective.position + 1, attempts, message });
      };
      const slow = context.runtime.after(slowExportMs, () => {
        block(`The exporter has not returned from open() for ${slowExportMs} ms`);
      });
      try {
        const target = await this.#open().finally(() => slow.cancel());
        if (this.#blocked !== undefined) this.changeBlocked(undefined);
        return target;
      } catch (error) {
        if (error instanceof ExporterContractError) throw error;
        block(messageOf(error));
      }
      const delayMs = retryDelaysMs[Math.min(attempts, retryDelaysMs.length) - 1] ?? 0;
      await sleep(context.runtime, delayMs, stop.signal);
    }
    return undefined;
  }

  async #exportUntilStopped(): Promise<void> {
    const { context, delivery, stop, wakeUp } = this.#options;
    const { phase, committedPosition, onChange } = context;
    while (!stop.signal.aborted) {
      const retry = this.#retries.shift();
      if (retry !== undefined) await delivery.retry(retry.records).then(retry.resolve, retry.reject);
      const batch = phase() === 'PAUSED' ? undefined : await this.#cursor.next(committedPosition());
      if (batch !== undefined) {
        if (!this.#project(batch)) await this.#exportAll(batch);
        else if (this.#endsTurn(batch.logged().length)) await this.#nextTurn();
        continue;
      }
      const settling = delivery.settle();
      if (settling !== undefined) await settling;
      else if (this.#retries.length === 0 && !stop.signal.aborted) {
        onChange();
        await wakeUp.sleep();
      }
    }
  }

  /**
   * Passes a whole batch at once to the exporter that writes the read model. Returns false if that is not possible, so that the
   * records must be passed one by one.
   */
  #project(batch: FeedBatch): boolean {
    const { context, delivery, stop } = this.#options;
    const isWanted = this.#selection.hasAll && batch.firstPosition > this.progress.exportedPosition;
    if (!isWanted || stop.signal.aborted || context.phase() === 'PAUSED') return false;
    const lagRecords = context.committedPosition() - batch.lastPosition;
    if (delivery.project?.(batch.logged(), lagRecords) !== true) return false;
    this.progress.passed(batch.lastPosition);
    context.onPassed(batch.logged());
    return true;
  }

  async #exportAll(batch: FeedBatch): Promise<void> {
    const { context, delivery, view } = this.#options;
    const { progress } = this;
    const records = batch.exported(view.recordFormat);
    const wholeJobs = this.#jobs && (await this.#jobs.wholeRecordsOf(batch));
    const wanted = records.filter(
      (exported) => (!exported.isLeftOut || view.readsWholeLog) && this.#selection.has(exported),
    );
    // A record keeps its whole batch in memory, and an exporter may buffer records. If the exporter wants only a few records of
    // this batch, they are therefore detached from the batch.
    const isSparse = wanted.length < records.length * SPARSE_SHARE;
    if (!(await this.#mayGoOn())) return;
    let next = 0;
    for (const logged of records) {
      const listUpdate = this.#lists?.observe(logged);
      const isWanted = logged === wanted[next];
      if (isWanted) next += 1;
      // The first batch may begin with records that have been exported already.
      if (logged.position <= progress.exportedPosition) continue;
      let exported = isWanted ? view.withSettingsApplied(logged) : undefined;
      const wholeJob = isWanted ? wholeJobs?.get(logged.position) : undefined;
      if (wholeJob !== undefined) [exported] = view.show([wholeJob]);
      if (listUpdate !== undefined && this.#selection.has(logged)) {
        exported = await this.#lists?.wholeRecordOf(listUpdate, logged);
      }
      if (exported === undefined) {
        progress.passedBy(logged.position);
        continue;
      }
      if (isSparse) exported.detach();
      const running = delivery.offer(exported);
      if (running !== undefined) await running;
      const hasEnded = this.#endsTurn(1);
      if (hasEnded) await this.#nextTurn();
      if ((running !== undefined || hasEnded || this.#failure !== undefined) && !(await this.#mayGoOn()))
        return;
    }
    context.onPassed(records);
    if (this.#endsTurn(records.length - wanted.length)) await this.#nextTurn();
  }

  /** Waits while exporting is paused. Returns false if exporting has stopped. */
  async #mayGoOn(): Promise<boolean> {
    const { context, delivery, stop, wakeUp } = this.#options;
    while (context.phase() === 'PAUSED' && !stop.signal.aborted) {
      this.#rejectRetriesIfStuck();
      await delivery.settle();
      await wakeUp.sleep();
    }
    return !stop.signal.aborted;
  }

  /** Counts the records, and returns whether the loop has to yield to the event loop. */
  #endsTurn(records: number): boolean {
    this.#recordsInTurn += records;
    return this.#recordsInTurn >= RECORDS_PER_EXPORTING_TURN;
  }

  /** Lets messages, timers and the other exporters of this thread have their turn. */
  async #nextTurn(): Promise<void> {
    const { runtime, onChange } = this.#options.context;
    this.#recordsInTurn = 0;
    onChange();
    await new Promise<void>((resolve) => {
      runtime.defer(resolve);
    });
  }
}
