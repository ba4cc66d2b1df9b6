/**
 * Feeds records to an exporter as a server would, for tests without a server.
 *
 * Invariant: failures are not retried, so the test sees the error. To simulate a server's retry, play the same records again. A
 * value that would stop the exporter in a server causes an `ExporterContractError`.
 */
import type { AnyRecord, RecordFormat } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import type { BatchExporter, BatchLimits, ExportedPosition, RefusedRecord } from '../batch-exporter.js';
import type { ExportedRecord } from '../exported-record.js';
import type { Exporter } from '../exporter.js';
import { ExporterChecks } from '../exporter-checks.js';
import { ExporterConfiguration, type ConfigurationShape } from '../exporter-configuration.js';
import type { ExporterLogger } from '../exporter-context.js';
import { ACCEPT_ALL, type RecordFilter } from '../record-filter.js';
import { RecordView } from '../record-view.js';
import { RecordedMetrics } from './recorded-metrics.js';

export interface PlayOptions {
  /** Arguments, as in the configuration of the server. */
  readonly args?: ConfigurationShape;
  /** The record format, as in the server's configuration. The default is `8.3`. */
  readonly recordFormat?: RecordFormat;
  /** The partition's id. The default is 1. */
  readonly partitionId?: number;
  /** The position and metadata to resume from, such as `last` of a previous run. */
  readonly last?: ExportedPosition;
  /**
   * The last position of the simulated log when the exporter starts. In `open`, the exporter must not report a higher position.
   * If this is omitted, `open` may report any position.
   */
  readonly logEnd?: number;
  /** The initial time of the virtual clock, in epoch milliseconds. The default is 0. */
  readonly nowMs?: number;
  /** The start time of the simulated broker. The default is `nowMs`. */
  readonly brokerStartedAt?: number;
}

export class PlayedExporter {
  /** The virtual runtime, whose clock advances only when `pass` is called. */
  readonly runtime: VirtualRuntime;
  readonly metrics = new RecordedMetrics();
  /** What the exporter has logged, each with its level: `warn disk is full`. */
  readonly messages: string[] = [];
  /** Records that the exporter has refused. */
  readonly refused: RefusedRecord[] = [];
  readonly #exporter: Exporter | BatchExporter;
  readonly #view: RecordView;
  readonly #abort = new AbortController();
  readonly #checks = new ExporterChecks('test', this.#logger());
  /**
   * Caches the object that the exporter gets for each record. A real server passes the same objects again when it retries, and an
   * exporter may rely on their identity to recognize the records that it has already sent.
   */
  readonly #shown = new WeakMap<AnyRecord, readonly ExportedRecord[]>();
  /** The first wrong value that the exporter has passed to its controller. */
  #mistake: { readonly error: unknown } | undefined;
  #filter: RecordFilter = ACCEPT_ALL;
  #limits: BatchLimits = { records: 1_000, jsonLength: 10 * 1024 * 1024, delayMs: 0 };
  #last: ExportedPosition;
  #tasks: Promise<void> = Promise.resolve();

  private constructor(
    exporter: Exporter | BatchExporter,
    view: RecordView,
    last: ExportedPosition,
    startMs: number,
  ) {
    this.#view = view;
    this.runtime = new VirtualRuntime({ startMs });
    this.#exporter = exporter;
    this.#last = last;
  }

  /**
   * Configures and opens the exporter.
   * @throws whatever the exporter throws
   */
  static async start(
    exporter: Exporter | BatchExporter,
    {
      args,
      recordFormat,
      partitionId = 1,
      last = { position: -1, metadata: undefined },
      logEnd = Infinity,
      nowMs = 0,
      brokerStartedAt = nowMs,
    }: PlayOptions = {},
  ): Promise<PlayedExporter> {
    const configuration = new ExporterConfiguration('test', args, recordFormat);
    const played = new PlayedExporter(exporter, new RecordView(exporter, configuration), last, nowMs);
    played.#checks.logEnd = logEnd;
    await exporter.configure({
      logger: played.#logger(),
      configuration,
      partitionId,
      metrics: played.metrics,
      runtime: played.runtime,
      brokerStartedAt,
      setFilter: (filter) => {
        played.#filter = played.#checks.filter(filter);
      },
      setBatchLimits: (limits) => {
        played.#limits = played.#checks.limits(limits, played.#limits);
      },
    });
    await played.#open();
    played.#throwMistake();
    return played;
  }

  /** The last acknowledged position and its metadata. Pass it to `start` to test how the exporter resumes after a restart. */
  get last(): ExportedPosition {
    return this.#last;
  }

  /**
   * Passes the records that the exporter wants, in batches if it takes them.
   * @throws whatever the exporter throws
   */
  async play(records: readonly AnyRecord[]): Promise<void> {
    const wanted = records
      .flatMap((record) => this.#show(record))
      .filter(
        ({ recordType, valueType, position }) =>
          position > this.#last.position &&
          this.#filter.acceptType(recordType) &&
          this.#filter.acceptValue(valueType),
      );
    this.#throwMistake();
    if ('exportBatch' in this.#exporter) return this.#playBatches(this.#exporter, wanted);
    if (this.#checks.logEnd === Infinity) this.#checks.logEnd = records.at(-1)?.position ?? Infinity;
    for (const record of wanted) {
      this.#checks.receives(record.position);
      await this.#exporter.export(record);
      this.#throwMistake();
    }
  }

  /** Advances the virtual clock, and runs the exporter's scheduled tasks that become due. */
  async pass(durationMs: number): Promise<void> {
    const end = this.runtime.monotonicMs() + durationMs;
    while (this.runtime.runNext(end - this.runtime.monotonicMs())) await this.#tasks;
    this.runtime.advance(end - this.runtime.monotonicMs());
    this.#throwMistake();
  }

  async stop(): Promise<void> {
    await this.#exporter.close?.();
    this.#abort.abort();
    this.#throwMistake();
  }

  #show(record: AnyRecord): readonly ExportedRecord[] {
    const shown = this.#shown.get(record)?.filter(({ position }) => position === record.position) ?? [];
    if (shown.length === 0) shown.push(...this.#view.show([record]));
    this.#shown.set(record, shown);
    return shown;
  }

  /**
   * Runs `change`. If it throws, the error is saved and later thrown to the test. The exporter must not see the error, because
   * the exporter controller of a real server never throws.
   */
  #unlessMistaken(change: () => void): void {
    try {
      if (this.#mistake === undefined) change();
    } catch (error) {
      this.#mistake = { error };
    }
  }

  #throwMistake(): void {
    if (this.#mistake !== undefined) throw this.#mistake.error;
  }

  async #open(): Promise<void> {
    if ('exportBatch' in this.#exporter) {
      const own = this.#checks.targetPosition(await this.#exporter.open?.(this.#last));
      if (own) this.#last = { position: own.position, metadata: own.metadata ?? this.#last.metadata };
      return;
    }
    await this.#exporter.open({
      updateLastExportedRecordPosition: (position, metadata) =>
        this.#unlessMistaken(() => {
          const given = this.#checks.acknowledgement(position, metadata, this.#last.position);
          if (given.position > this.#last.position)
            this.#last = { position: given.position, metadata: given.metadata ?? this.#last.metadata };
        }),
      replaceMetadata: (metadata) =>
        this.#unlessMistaken(() => {
          this.#last = { ...this.#last, metadata: this.#checks.metadata('replaceMetadata()', metadata) };
        }),
      getLastExportedRecordPosition: () => this.#last.position,
      readMetadata: () => this.#last.metadata,
      scheduleCancellableTask: (delayMs, task) =>
        this.runtime.after(delayMs, () => {
          this.#tasks = this.#tasks.then(task);
        }),
    });
  }

  async #playBatches(exporter: BatchExporter, records: readonly ExportedRecord[]): Promise<void> {
    let batch: ExportedRecord[] = [];
    let jsonLength = 0;
    for (const [index, record] of records.entries()) {
      batch.push(record);
      jsonLength += record.toJsonBytes().length;
      const isFull = batch.length >= this.#limits.records || jsonLength >= this.#limits.jsonLength;
      if (!isFull && index < records.length - 1) continue;
      const returned = await exporter.exportBatch({
        records: [...batch],
        metadata: this.#last.metadata,
        signal: this.#abort.signal,
      });
      const result = this.#checks.batchResult(returned, batch);
      this.refused.push(...(result.refused ?? []));
      this.#last = {
        position: record.record.position,
        metadata: result.metadata ?? this.#last.metadata,
      };
      batch = [];
      jsonLength = 0;
    }
  }

  #logger(): ExporterLogger {
    const at = (level: string) => (message: string) => void this.messages.push(`${level} ${message}`);
    return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
  }
}
