/**
 * Collects records and passes them to an exporter in batches. A successful export acknowledges the batch.
 *
 * Invariant: a failed batch is retried with the same records, and no record is added meanwhile.
 */
import type {
  BatchExporter,
  BatchLimits,
  ExportedPosition,
  ExportedRecord,
  ExporterChecks,
  ExporterLogger,
  RecordBatch,
} from '@grevy/exporter-api';
import { invariant, type Runtime, type Timer } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { JSON_LENGTH_OF_EXPORT_BATCH, RECORDS_PER_EXPORT_BATCH } from '../limits.js';
import { TargetBehind, type Delivery } from './delivery.js';
import type { ExporterProgress } from './exporter-progress.js';
import { type RetryingExport, RecordsRefused } from './retrying-export.js';

export const DEFAULT_BATCH_LIMITS: BatchLimits = {
  records: RECORDS_PER_EXPORT_BATCH,
  jsonLength: JSON_LENGTH_OF_EXPORT_BATCH,
  delayMs: 0,
};

export interface BatchDeliveryOptions {
  readonly exporter: BatchExporter;
  readonly checks: ExporterChecks;
  readonly limits: BatchLimits;
  readonly progress: ExporterProgress;
  readonly retryingExport: RetryingExport;
  readonly runtime: Runtime;
  readonly logger: ExporterLogger;
  /** Aborted when the exporter must end at once. */
  readonly signal: AbortSignal;
  /** Called when the collected records have waited long enough and the batch has to be exported. */
  readonly onDue: () => void;
}

export class BatchDelivery implements Delivery {
  readonly #options: BatchDeliveryOptions;
  #gathered: ExportedRecord[] = [];
  #jsonLength = 0;
  #due: Timer | undefined;
  /** Whether the batch is exported as soon as the loop has read all committed records. */
  #isDue = false;
  /** Whether the first record of the batch has waited for the configured delay. */
  #hasWaited = false;
  #isOpen = false;
  #isFlushing = false;
  /** The metadata that the exporter returned for the last batch, even if the target refused some of its records. */
  #metadata: Uint8Array | undefined;

  constructor(options: BatchDeliveryOptions) {
    this.#options = options;
  }

  async open(): Promise<ExportedPosition | undefined> {
    const { exporter, checks, progress } = this.#options;
    const { position, metadata, deliveredPosition = position } = progress.effective;
    this.#isOpen = true;
    const own = checks.targetPosition(await exporter.open?.({ position, metadata }));
    if (own === undefined) return undefined;
    // If the export target reports another position than the broker has stored, exporting resumes from the target's position. A
    // position from `deliveredPosition` up to the broker's position counts as a match. The records in that range were filtered
    // out, so the target never got them.
    if (own.position < deliveredPosition || own.position > position)
      return { position: own.position, metadata: own.metadata ?? metadata };
    progress.replaceMetadata(own.metadata);
    return undefined;
  }

  offer(exported: ExportedRecord): Promise<void> | undefined {
    const { progress, runtime, limits, onDue } = this.#options;
    const { position } = exported;
    if (position <= progress.acknowledged.position) return undefined;
    const { records, waitingRecords = records, jsonLength, delayMs } = limits;
    invariant(!this.#isFlushing, 'A batch must not grow while it is exported');
    const count = this.#gathered.push(exported);
    this.#jsonLength += exported.jsonLength;
    progress.passed(position);
    if (count >= waitingRecords || this.#jsonLength >= jsonLength || this.#hasWaited) return this.#flush();
    // The batch has reached its normal size, so it is due. It is left for `settle` to export, so that further records which are
    // already committed can still join it.
    if (count >= records) this.#isDue = true;
    if (delayMs > 0) {
      this.#due ??= runtime.after(delayMs, () => {
        this.#isDue = this.#hasWaited = true;
        onDue();
      });
    }
    return undefined;
  }

  async retry(records: readonly ExportedRecord[]): Promise<void> {
    const { limits, retryingExport, progress } = this.#options;
    for (let start = 0; start < records.length; start += limits.records) {
      const [first, ...others] = records.slice(start, start + limits.records);
      if (first === undefined) return;
      this.#metadata = undefined;
      await retryingExport.once([first, ...others], this.#export([first, ...others], true));
      progress.replaceMetadata(this.#metadata);
    }
  }

  settle(): Promise<void> | undefined {
    const isDue = this.#isDue || this.#options.limits.delayMs === 0;
    return isDue && this.#gathered.length > 0 ? this.#flush() : undefined;
  }

  async close(): Promise<void> {
    if (!this.#isOpen) return;
    const { exporter, logger } = this.#options;
    try {
      // The last batch is exported before closing, unless an earlier export of it has begun and never finished. That happens only
      // if the exporter has returned an invalid value, and a second attempt would fail in the same way.
      if (this.#gathered.length > 0 && !this.#isFlushing) {
        await this.#export(this.#gathered);
        this.#taken();
      }
    } catch (error) {
      logger.warn(`The last records could not be exported and will be delivered again: ${messageOf(error)}`);
    }
    try {
      await exporter.close?.();
    } catch (error) {
      logger.error(`Error on close: ${messageOf(error)}`);
    }
  }

  async #flush(): Promise<void> {
    const records = this.#gathered;
    const [first, ...others] = records;
    if (first === undefined) return;
    this.#isFlushing = true;
    const attempt = () =>
      this.#export(records).catch((error: unknown) => {
        const position = this.#options.checks.resumePosition(error, first.position);
        throw position === undefined ? error : new TargetBehind(position, messageOf(error));
      });
    const outcome = await this.#options.retryingExport
      .untilTaken([first, ...others], attempt(), attempt)
      .catch((error: unknown) => {
        if (error instanceof TargetBehind) this.#clear();
        throw error;
      });
    this.#isFlushing = false;
    if (outcome !== 'stopped') this.#taken();
  }

  async #export(records: readonly ExportedRecord[], isRetry = false): Promise<void> {
    const { exporter, checks, progress, signal } = this.#options;
    // The exporter gets its own list, so that a retry is complete even if the exporter has taken records out of the list.
    const batch: RecordBatch = {
      records: [...records],
      metadata: progress.acknowledged.metadata,
      signal,
      isRetry,
    };
    const result = checks.batchResult(await exporter.exportBatch(batch), records);
    const { metadata, refused = [], isFinal = false } = result;
    this.#metadata = metadata;
    if (refused.length === 0) return;
    const reasons = new Map(refused.map(({ position, reason }) => [position, reason]));
    throw new RecordsRefused(
      records.flatMap((record) => {
        const reason = reasons.get(record.position);
        return reason === undefined ? [] : [{ record, reason }];
      }),
      isFinal,
    );
  }

  #taken(): void {
    const last = this.#gathered.at(-1);
    if (last !== undefined) this.#options.progress.delivered(last.position, this.#metadata);
    this.#clear();
  }

  #clear(): void {
    this.#gathered = [];
    this.#jsonLength = 0;
    this.#due?.cancel();
    this.#due = undefined;
    this.#isDue = this.#hasWaited = this.#isFlushing = false;
  }
}
