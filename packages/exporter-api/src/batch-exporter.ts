/**
 * An exporter that takes records in batches: the plug-in to write for a new target.
 *
 * Invariants it can rely on:
 *  1. Its callbacks run one after the other. Those of other exporters and partitions run beside them.
 *  2. Records come in the order of their positions, at least once: a batch counts as exported when the promise of
 *     `exportBatch` is fulfilled; after a crash what was exported last comes again, perhaps cut into other batches.
 *     `(partitionId, position)` identifies a record.
 *  3. A batch whose export fails is passed again, with the same records, until it succeeds.
 *  4. Only an operator breaks the order, by having refused records exported again: see `RecordBatch.isRetry`.
 */
import type { Runtime } from '@grevy/protocol';
import type { ExporterContext } from './exporter-context.js';
import type { ExporterMetrics } from './exporter-metrics.js';
import type { ExportedRecord } from './exported-record.js';

/** What a callback may return: nothing or a `T`, at once or as a promise. */
// eslint-disable-next-line @typescript-eslint/no-invalid-void-type -- an async method that returns nothing gives Promise<void>
export type Returned<T> = void | T | Promise<void | T>;

/** When gathered records are passed: as soon as one of the limits is reached. */
export interface BatchLimits {
  /** Records in a batch; 1,000 by default. */
  readonly records: number;
  /**
   * Records in a batch when so many are waiting already: fewer and larger batches while there is much to do. As `records` by
   * default.
   */
  readonly waitingRecords?: number;
  /** Bytes of their JSON texts together; 10 MiB by default. The record that reaches it is in the batch. */
  readonly jsonLength: number;
  /** Milliseconds that a record waits for others; 0 by default: what there is goes at once. */
  readonly delayMs: number;
}

export interface BatchExporterContext extends ExporterContext {
  readonly metrics: ExporterMetrics;
  /** Time, timers and randomness: use them instead of the platform's, and tests can let hours pass. */
  readonly runtime: Runtime;
  /** When the broker's process started, in epoch milliseconds. A partition may take commands before its exporters are open. */
  readonly brokerStartedAt?: number;
  /** Limits that are not named keep their defaults. */
  setBatchLimits(limits: Partial<BatchLimits>): void;
}

/** How far an exporter is. */
export interface ExportedPosition {
  /** Position of the last record that is exported; -1 if none. */
  readonly position: number;
  /** What `exportBatch` has returned last, to be kept with the position. */
  readonly metadata: Uint8Array | undefined;
}

export interface RecordBatch {
  /** At least one. */
  readonly records: readonly ExportedRecord[];
  /** Metadata of the batch before, as it was returned then. */
  readonly metadata: Uint8Array | undefined;
  /** Aborted when the exporter must end at once; pass it to whatever waits. */
  readonly signal: AbortSignal;
  /**
   * True when these records were refused earlier and an operator has them exported again. Their positions are below those
   * of the batch before: an exporter that keeps its position in the target must leave it as it is.
   */
  readonly isRetry?: boolean;
}

/** A record that the target does not take because of what is in it. */
export interface RefusedRecord {
  readonly position: number;
  readonly reason: string;
}

export interface BatchResult {
  /** Kept with the position and given back with the next batch, also after a restart. Without it the old one stays. */
  readonly metadata?: Uint8Array;
  /**
   * Records that the target has refused; it has taken all others. The same batch comes again, and after a number of
   * tries the refused ones go into the file of refused records. Throw instead when nothing is known about single records.
   */
  readonly refused?: readonly RefusedRecord[];
}

export interface BatchExporter {
  /** As `Exporter.readsWholeLog`. */
  readonly readsWholeLog?: boolean;
  /** Reads the configuration and sets filter and limits; a throw stops the start. Opens no connections. */
  configure(context: BatchExporterContext): void | Promise<void>;
  /**
   * Called once before the first batch. A failure is tried again like that of a batch.
   * @param last what the engine knows to be exported
   * @returns the position that the target itself has, when the exporter writes it there in the transaction of the
   * records: exporting continues after that position. It must be a number, so convert the text or bigint of a database driver.
   */
  open?(last: ExportedPosition): Returned<ExportedPosition>;
  /** Writes a batch. When it returns or its promise is fulfilled, the target has the records for good. */
  exportBatch(batch: RecordBatch): Returned<BatchResult>;
  /** Called once at the end, if `open` was due. */
  close?(): void | Promise<void>;
}
