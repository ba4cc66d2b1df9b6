/**
 * Writes the records of a partition into the read model, as an exporter: the broker passes every committed record, and
 * keeps the log until the read model has it.
 */
import type {
  ExportedRecord,
  Exporter,
  ExporterContext,
  ExporterController,
  ExporterLogger,
  ScheduledTask,
} from '@grevy/exporter-api';
import { type AnyRecord, lastPositionOf } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { Housekeeping, MIN_HOUSEKEEPING_PAUSE_MS, staggerMs, SYSTEM_RUNTIME } from '@grevy/runtime';
import type { BroadcastChannel } from 'node:worker_threads';
import { MAX_CLEANUP_PERIOD_MS, MAX_UNWRITTEN_ROWS } from '../limits.js';
import { migrateSomeRows } from '../migrations/run-migrations.js';
import type { Projection } from '../projection/projection.js';
import { Cleanup, type CleanupSettings } from '../retention/cleanup.js';
import { followRetention } from '../retention/followed-retention.js';
import type { Retention } from '../retention/remove-expired.js';
import { type Pass, Sweep } from '../retention/sweep.js';
import { InstanceTrimming } from '../retention/trim-instances.js';
import { removeUnusedRows } from '../retention/unused-rows.js';
import { isDamage, markDamaged } from '../storage/damage.js';
import { WriteSchedule } from './write-schedule.js';
import { WrittenFile } from './written-file.js';
import { awaitedChannel, writtenChannel, type Announced, type Awaited, type Written } from './written.js';

/** The arguments of the exporter. They must be plain data, because they are sent to the exporting thread. */
export interface ReadModelExporterArguments extends Omit<CleanupSettings, 'retention'> {
  readonly file: string;
  /** With `followed`, the server publishes the retention once it knows it, and at each change. */
  readonly retention: Retention | 'followed';
  /**
   * If the read model's database has a gap in its history that could not be filled, this is the reason. The exporter then writes
   * and acknowledges nothing, which keeps the log from being compacted.
   */
  readonly gapFailure?: string;
}

function isArguments(args: object): args is ReadModelExporterArguments {
  return 'file' in args && 'retention' in args;
}

export default class ReadModelExporter implements Exporter {
  readonly readsWholeLog = true;
  #arguments: ReadModelExporterArguments | undefined;
  #partitionId = 0;
  #logger: ExporterLogger | undefined;
  #open: OpenReadModel | undefined;

  configure({ configuration, partitionId, logger }: ExporterContext): void {
    if (!isArguments(configuration.args)) throw new Error('Expected the arguments that startReadModel makes');
    this.#arguments = configuration.args;
    this.#partitionId = partitionId;
    this.#logger = logger;
  }

  open(controller: ExporterController): void {
    if (this.#arguments === undefined || this.#logger === undefined)
      throw new Error('Expected configure first');
    const { gapFailure } = this.#arguments;
    if (gapFailure !== undefined) return controller.reportBlocked?.(gapFailure);
    this.#open = new OpenReadModel(this.#arguments, this.#partitionId, controller, this.#logger);
  }

  export({ record }: ExportedRecord): void {
    this.project([record]);
  }

  /** Projects several records at once. The broker passes a whole batch of the log whenever it can. */
  project(records: readonly AnyRecord[], lagRecords = 0): void {
    this.#open?.project(records, lagRecords);
  }

  close(): void {
    this.#open?.close();
    this.#open = undefined;
  }
}

interface Cleaning {
  readonly cleanup: Cleanup;
  readonly tasks: Set<ScheduledTask>;
}

class OpenReadModel {
  readonly #file: WrittenFile;
  readonly #projection: Projection;
  /** The cleanup and its next steps. There is none while the retention is unknown. */
  #cleaning: Cleaning | undefined;
  readonly #chargeMigration = Housekeeping.of(SYSTEM_RUNTIME).budget('retention');
  readonly #stopFollowing: (() => void) | undefined;
  readonly #schedule: WriteSchedule;
  readonly #channel: BroadcastChannel;
  readonly #awaited: BroadcastChannel;
  /** Whether the last attempt has failed. The failure has then been logged already. */
  #isFailing = false;

  constructor(
    private readonly settings: ReadModelExporterArguments,
    partitionId: number,
    private readonly controller: ExporterController,
    private readonly logger: ExporterLogger,
  ) {
    const { file, projection } = WrittenFile.join(settings.file, partitionId);
    this.#file = file;
    this.#projection = projection;
    this.#schedule = new WriteSchedule({
      projection,
      file,
      controller,
      announce: () => this.#announce(),
      hasSubscriber: () => this.#hasSubscriber,
      write: () => this.#attempt(() => this.#write()),
    });
    this.#channel = writtenChannel(settings.file);
    this.#awaited = awaitedChannel(settings.file);
    this.#awaited.onmessage = (event) => {
      const awaited = (event as { readonly data: Awaited }).data;
      if (awaited.partitionId === partitionId) this.#schedule.awaited(awaited.position);
    };
    if (this.#projection.writtenPosition > 0) {
      controller.updateLastExportedRecordPosition(this.#projection.writtenPosition);
    }
    if (settings.retention !== 'followed') this.#retain(settings.retention);
    else this.#stopFollowing = followRetention(settings.file, (retention) => this.#retain(retention));
    this.#planMigration(MIN_HOUSEKEEPING_PAUSE_MS);
  }

  project(records: readonly AnyRecord[], lagRecords: number): void {
    this.#file.block.noteLag(lagRecords);
    try {
      for (const record of records) {
        if (lastPositionOf(record) <= this.#projection.position) continue;
        this.#projection.apply(record);
        this.#cleaning?.cleanup.observe(record);
      }
      if (this.#projection.unwritten >= MAX_UNWRITTEN_ROWS) this.#write();
      else this.#schedule.projected();
    } catch (error) {
      if (isDamage(error)) markDamaged(this.settings.file);
      throw error;
    }
  }

  close(): void {
    try {
      this.#write();
    } finally {
      this.#stopFollowing?.();
      this.#channel.close();
      this.#awaited.close();
      this.#file.leave(this.#projection);
    }
  }

  get #hasSubscriber(): boolean {
    try {
      return this.#projection.hasSubscriber;
    } catch {
      // The write that follows meets the same failure of the file, and reports it.
      return true;
    }
  }

  #announce(): void {
    const { partitionId, position, tables } = this.#projection;
    const announced: Announced = { kind: 'announced', partitionId, position, change: tables.changes.take() };
    this.#channel.postMessage(announced);
  }

  #write(): void {
    const change = this.#projection.write(this.#file.cachedRows);
    this.#schedule.written();
    const incidents = this.#projection.tables.incidentNotifications.take();
    const written: Written = { kind: 'written', progress: this.#projection.progress, change, incidents };
    this.#channel.postMessage(written);
    this.controller.updateLastExportedRecordPosition(this.#projection.writtenPosition);
    if (this.#isFailing) this.logger.info('The read model is writable again.');
    this.#isFailing = false;
    this.controller.reportBlocked?.(undefined);
  }

  /** Migrates the rows of an older file step by step, within the budget of housekeeping. */
  #planMigration(delayMs: number): void {
    this.controller.scheduleCancellableTask(delayMs, () => {
      const startMs = SYSTEM_RUNTIME.monotonicMs();
      // A step that fails is repeated later.
      let pauseMs: number | undefined = MAX_CLEANUP_PERIOD_MS;
      this.#attempt(() => {
        const hasMigrated = migrateSomeRows(this.#projection.tables.database);
        pauseMs = hasMigrated
          ? this.#chargeMigration({ cpuMs: SYSTEM_RUNTIME.monotonicMs() - startMs })
          : undefined;
      });
      if (pauseMs !== undefined) this.#planMigration(Math.max(pauseMs, MIN_HOUSEKEEPING_PAUSE_MS));
    });
  }

  /** Removes history by this retention from now on. Rounds and passes that have begun under another one are abandoned. */
  #retain(retention: Retention): void {
    for (const task of this.#cleaning?.tasks ?? []) task.cancel();
    const projection = this.#projection;
    const cleanup = new Cleanup(projection, { ...this.settings, retention });
    const cleaning = (this.#cleaning = { cleanup, tasks: new Set() });
    const firstCleanupMs =
      cleanup.periodMs - staggerMs(cleanup.periodMs, { partitionId: projection.partitionId });
    this.#planCleanup(
      cleaning,
      () => cleanup.step(SYSTEM_RUNTIME.now(), () => this.#write()),
      firstCleanupMs,
    );
    const trimming = new InstanceTrimming(projection, retention);
    this.#planSweep(cleaning, (nowMs) => trimming.pass(nowMs));
    this.#planSweep(cleaning, (nowMs) => removeUnusedRows(projection, retention, nowMs));
  }

  #planSweep(cleaning: Cleaning, begin: (nowMs: number) => Pass): void {
    const sweep = new Sweep(this.#projection, cleaning.cleanup, SYSTEM_RUNTIME, begin);
    this.#planCleanup(cleaning, () => sweep.step(() => this.#write()));
  }

  /**
   * Schedules the next step of a cleanup.
   * @param step runs one step and returns the milliseconds until the next one
   */
  #planCleanup(cleaning: Cleaning, step: () => number, delayMs = cleaning.cleanup.periodMs): void {
    const task = this.controller.scheduleCancellableTask(delayMs, () => {
      cleaning.tasks.delete(task);
      if (cleaning !== this.#cleaning) return;
      let nextMs = cleaning.cleanup.periodMs;
      this.#attempt(() => {
        nextMs = step();
      });
      this.#planCleanup(cleaning, step, nextMs);
    });
    cleaning.tasks.add(task);
  }

  /** Runs the work, and schedules a retry of the write if the work fails. No record is acknowledged before it is written. */
  #attempt(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.controller.reportBlocked?.(this.#formatFailure(error));
      if (isDamage(error)) markDamaged(this.settings.file);
      if (!this.#isFailing) this.logger.error(this.#formatFailure(error));
      this.#isFailing = true;
      this.#schedule.failed();
    }
  }

  #formatFailure(error: unknown): string {
    const message = messageOf(error);
    const advice = isDamage(error)
      ? 'The file is damaged. A replica fetches a new one from another broker; a single broker replaces it at its next start.'
      : 'Searches are unavailable until it succeeds; it is retried every second.';
    return `Cannot write the read model ${this.settings.file}: ${message}. ${advice}`;
  }
}
