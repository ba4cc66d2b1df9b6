/**
 * An exporter: a plug-in that receives the committed records of a partition one by one (spec 04 §A2 to A5). One that
 * writes to a server is shorter as a `BatchExporter`.
 *
 * Invariants it can rely on:
 *  1. Its callbacks and scheduled tasks run one after the other. Those of other exporters run beside them.
 *  2. Records come in the order of their positions, at least once: after a restart everything above the last stored
 *     position comes again. `(partitionId, position)` identifies a record.
 *  3. A record whose export fails is passed again until it succeeds, or is refused for good (`RecordRefusedError`).
 */
import type { BatchExporter } from './batch-exporter.js';
import type { ExporterContext } from './exporter-context.js';
import type { ExporterController } from './exporter-controller.js';
import type { ExportedRecord } from './exported-record.js';

export interface Exporter {
  /**
   * True for an exporter that takes every record with all its fields, whatever `recordFormat` is configured. It must cope with
   * value types and intents that later releases add.
   */
  readonly readsWholeLog?: boolean;
  /**
   * Reads the configuration and sets the filter. If it throws, the start fails. It must not open connections, because it may be
   * called on an instance that is never opened.
   */
  configure(context: ExporterContext): void | Promise<void>;
  /** Allocates the exporter's resources. It is called once, before the first record. */
  open(controller: ExporterController): void | Promise<void>;
  /**
   * Exports one record. The next record is passed after the promise settles. If this throws or rejects, the same record is
   * retried after a delay.
   */
  export(record: ExportedRecord): void | Promise<void>;
  /** Closes the exporter, which should flush its records if possible. Positions that it acknowledges here are still stored. */
  close(): void | Promise<void>;
}

/** What a module exports: a class without constructor arguments, or a function that makes an exporter. */
export type ExporterFactory = (new () => Exporter) | (() => Exporter);

/** A class or function that creates a `BatchExporter`. */
export type BatchExporterFactory = (new () => BatchExporter) | (() => BatchExporter);
