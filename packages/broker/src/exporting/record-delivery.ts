/**
 * Passes records one by one to an exporter that acknowledges them itself.
 *
 * Invariant: callbacks and scheduled tasks of the exporter go through its executor, one after the other.
 */
import type {
  ExportedRecord,
  Exporter,
  ExporterChecks,
  ExporterController,
  ExporterLogger,
  ScheduledTask,
} from '@grevy/exporter-api';
import type { AnyRecord, Runtime, Timer } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { Delivery } from './delivery.js';
import type { ExporterProgress } from './exporter-progress.js';
import type { RetryingExport } from './retrying-export.js';
import { SerialExecutor } from './serial-executor.js';

/** The exporter that writes the read model. It takes every record, so it gets whole batches without any wrapping or filtering. */
interface ProjectingExporter extends Exporter {
  /**
   * Has the effect of `export` for each record, and for each member of a document of variables. Both methods ignore what has been
   * projected before.
   */
  project(records: readonly AnyRecord[], lagRecords: number): void;
}

function canProject(exporter: Exporter): exporter is ProjectingExporter {
  return 'project' in exporter;
}

export interface RecordDeliveryOptions {
  readonly exporter: Exporter;
  readonly checks: ExporterChecks;
  readonly isProjection: boolean;
  readonly progress: ExporterProgress;
  readonly retryingExport: RetryingExport;
  readonly runtime: Runtime;
  readonly logger: ExporterLogger;
  /** Called when a scheduled task has failed, or the controller has got a wrong value: the exporter must stop. */
  readonly onFailure: (error: unknown) => void;
  /** Called when the exporter reports that it is blocked, or that it has recovered. */
  readonly onReported: (reason: string | undefined) => void;
  /** Called when a projection asks for the next records without a delay. */
  readonly onRecordsRequested?: (() => void) | undefined;
}

export class RecordDelivery implements Delivery {
  readonly project: Delivery['project'];
  readonly #options: RecordDeliveryOptions;
  readonly #executor = new SerialExecutor();
  readonly #timers = new Set<Timer>();
  #isOpen = false;
  #hasMisusedController = false;

  constructor(options: RecordDeliveryOptions) {
    this.#options = options;
    const { exporter, isProjection } = options;
    if (isProjection && canProject(exporter))
      this.project = (records, lagRecords) => this.#project(exporter, records, lagRecords);
  }

  async open(): Promise<undefined> {
    const { exporter } = this.#options;
    // A failed attempt to open the exporter may have scheduled tasks. They are cancelled, because this attempt schedules them
    // again.
    this.#cancelTasks();
    await this.#executor.run(() => exporter.open(this.#controller()));
    this.#isOpen = true;
  }

  offer(exported: ExportedRecord): Promise<void> | undefined {
    const { progress } = this.#options;
    const { position } = exported;
    if (position <= progress.acknowledged.position) return undefined;
    const running = this.#export(exported);
    if (running !== undefined) return this.#untilTaken(exported, running);
    progress.passed(position);
    return undefined;
  }

  async retry(records: readonly ExportedRecord[]): Promise<void> {
    for (const exported of records) {
      await this.#options.retryingExport.once([exported], this.#export(exported) ?? Promise.resolve());
    }
  }

  settle(): undefined {
    return undefined;
  }

  async close(): Promise<void> {
    this.#cancelTasks();
    if (!this.#isOpen) return;
    const { exporter, logger } = this.#options;
    try {
      await this.#executor.run(() => exporter.close());
    } catch (error) {
      logger.error(`Error on close: ${messageOf(error)}`);
    }
  }

  #cancelTasks(): void {
    for (const timer of this.#timers) timer.cancel();
    this.#timers.clear();
  }

  #project(exporter: ProjectingExporter, records: readonly AnyRecord[], lagRecords: number): boolean {
    if (this.#executor.isBusy) return false;
    try {
      exporter.project(records, lagRecords);
      return true;
    } catch {
      // Returning false makes the loop offer the records one by one, so that the failing record is reported and retried.
      return false;
    }
  }

  /** Makes one attempt. Returns undefined if the exporter has taken the record synchronously. */
  #export(exported: ExportedRecord): Promise<void> | undefined {
    const { exporter, checks } = this.#options;
    try {
      return this.#executor.run(() => {
        checks.receives(exported.position);
        return exporter.export(exported);
      });
    } catch (error) {
      return Promise.reject(error instanceof Error ? error : new Error(messageOf(error)));
    }
  }

  async #untilTaken(exported: ExportedRecord, running: Promise<void>): Promise<void> {
    const { progress, retryingExport } = this.#options;
    const again = () => this.#export(exported) ?? Promise.resolve();
    const outcome = await retryingExport.untilTaken([exported], running, again);
    if (outcome === 'taken') progress.passed(exported.position);
    if (outcome === 'refused') progress.passedBy(exported.position);
  }

  #controller(): ExporterController {
    const { checks, isProjection, progress, onReported, onRecordsRequested } = this.#options;
    return {
      updateLastExportedRecordPosition: (position, metadata) =>
        this.#checked(() => {
          // The position that the read model acknowledges is not validated. A read model that was copied from another replica may
          // legitimately be ahead of this replica's log.
          const given = isProjection
            ? { position, metadata }
            : checks.acknowledgement(position, metadata, progress.acknowledged.position);
          const copy = given.metadata && Uint8Array.from(given.metadata);
          this.#executor.afterCurrent(() => progress.acknowledge(given.position, copy));
        }),
      replaceMetadata: (metadata) =>
        this.#checked(() => {
          const copy = Uint8Array.from(checks.metadata('replaceMetadata()', metadata));
          this.#executor.afterCurrent(() => progress.replaceMetadata(copy));
        }),
      getLastExportedRecordPosition: () => progress.effective.position,
      readMetadata: () => progress.effective.metadata,
      scheduleCancellableTask: (delayMs, task) => this.#schedule(delayMs, task),
      reportBlocked: (reason: unknown) => {
        onReported(reason === undefined || reason === null ? undefined : messageOf(reason));
      },
      ...(isProjection && onRecordsRequested && { requestRecords: onRecordsRequested }),
    };
  }

  /**
   * Runs an exporter's call to its controller, and stops the exporter with a failure if the call is invalid. The error is not
   * thrown to the exporter, which might swallow it or call from a place where nothing catches it.
   */
  #checked(call: () => void): void {
    try {
      if (!this.#hasMisusedController) call();
    } catch (error) {
      this.#hasMisusedController = true;
      this.#options.onFailure(error);
    }
  }

  #schedule(delayMs: number, task: () => void | Promise<void>): ScheduledTask {
    const { runtime, onFailure } = this.#options;
    let cancelled = false;
    const runTask = async () => {
      try {
        await this.#executor.run(() => (cancelled ? undefined : task()));
      } catch (error) {
        onFailure(`A scheduled task of the exporter failed: ${messageOf(error)}`);
      }
    };
    const timer = runtime.after(delayMs, () => {
      this.#timers.delete(timer);
      void runTask();
    });
    this.#timers.add(timer);
    return {
      cancel: () => {
        cancelled = true;
        timer.cancel();
        this.#timers.delete(timer);
      },
    };
  }
}
