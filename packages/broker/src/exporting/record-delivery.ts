/**
 * Passes records one by one to an exporter that acknowledges them itself.
 *
 * Invariant: callbacks and scheduled tasks of the exporter go through its executor, one after the other.
 */
import type {
  ExportedRecord,
  Exporter,
  ExporterController,
  ExporterLogger,
  ScheduledTask,
} from '@grevy/exporter-api';
import type { AnyRecord, Runtime, Timer } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { MAX_METADATA_BYTES } from '../limits.js';
import type { Delivery } from './delivery.js';
import type { ExporterProgress } from './exporter-progress.js';
import type { RetryingExport } from './retrying-export.js';
import { SerialExecutor } from './serial-executor.js';

/** The read model. It takes every record of the log, so wrapping, filtering and passing each by itself would be wasted. */
interface ProjectingExporter extends Exporter {
  /** Has the effect of `export` for each record. Both methods ignore a record that has been projected before. */
  project(records: readonly AnyRecord[], lagRecords: number): void;
}

function canProject(exporter: Exporter): exporter is ProjectingExporter {
  return 'project' in exporter;
}

export interface RecordDeliveryOptions {
  readonly id: string;
  readonly exporter: Exporter;
  readonly isProjection: boolean;
  readonly progress: ExporterProgress;
  readonly retryingExport: RetryingExport;
  readonly runtime: Runtime;
  readonly logger: ExporterLogger;
  /** Called with the error of a scheduled task: the exporter must stop. */
  readonly onTaskFailure: (error: unknown) => void;
  /** Called when the exporter itself says that it is blocked, or no longer. */
  readonly onReported: (reason: string | undefined) => void;
}

export class RecordDelivery implements Delivery {
  readonly project: Delivery['project'];
  readonly #options: RecordDeliveryOptions;
  readonly #executor = new SerialExecutor();
  readonly #timers = new Set<Timer>();
  #isOpen = false;

  constructor(options: RecordDeliveryOptions) {
    this.#options = options;
    const { exporter, isProjection } = options;
    if (isProjection && canProject(exporter))
      this.project = (records, lagRecords) => this.#project(exporter, records, lagRecords);
  }

  async open(): Promise<undefined> {
    const { exporter } = this.#options;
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
    for (const timer of this.#timers) timer.cancel();
    this.#timers.clear();
    if (!this.#isOpen) return;
    const { exporter, logger } = this.#options;
    try {
      await this.#executor.run(() => exporter.close());
    } catch (error) {
      logger.error(`Error on close: ${messageOf(error)}`);
    }
  }

  #project(exporter: ProjectingExporter, records: readonly AnyRecord[], lagRecords: number): boolean {
    if (this.#executor.isBusy) return false;
    try {
      exporter.project(records, lagRecords);
      return true;
    } catch {
      // The loop now offers the records one by one, which reports and retries the one that fails.
      return false;
    }
  }

  /** Makes one attempt. Returns undefined if the exporter has taken the record synchronously. */
  #export(exported: ExportedRecord): Promise<void> | undefined {
    const { exporter } = this.#options;
    try {
      return this.#executor.run(() => exporter.export(exported));
    } catch (error) {
      return Promise.reject(error instanceof Error ? error : new Error(String(error)));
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
    const { id, progress, onReported } = this.#options;
    return {
      updateLastExportedRecordPosition: (position, metadata) => {
        const copy = metadata && checkedCopy(metadata, id);
        this.#executor.afterCurrent(() => {
          progress.acknowledge(position, copy);
        });
      },
      replaceMetadata: (metadata) => {
        const copy = checkedCopy(metadata, id);
        this.#executor.afterCurrent(() => {
          progress.replaceMetadata(copy);
        });
      },
      getLastExportedRecordPosition: () => progress.effective.position,
      readMetadata: () => progress.effective.metadata,
      scheduleCancellableTask: (delayMs, task) => this.#schedule(delayMs, task),
      reportBlocked: onReported,
    };
  }

  #schedule(delayMs: number, task: () => void | Promise<void>): ScheduledTask {
    const { runtime, onTaskFailure } = this.#options;
    let cancelled = false;
    const runTask = async () => {
      try {
        await this.#executor.run(() => (cancelled ? undefined : task()));
      } catch (error) {
        onTaskFailure(error);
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

function checkedCopy(metadata: Uint8Array, exporterId: string): Uint8Array {
  if (metadata.length <= MAX_METADATA_BYTES) return Uint8Array.from(metadata);
  throw new RangeError(
    `Expected at most ${MAX_METADATA_BYTES} bytes of metadata (MAX_METADATA_BYTES) from exporter '${exporterId}', but were ${metadata.length}`,
  );
}
