/**
 * Exporting of one partition: a loop for each exporter, and what they share (spec 04 §A3 to A7).
 * It runs in a thread of its own or beside the partition; it only needs a source of records and a store of positions.
 *
 * Invariants:
 *  1. No exporter waits for another.
 *  2. Positions are stored after they were acknowledged, never before.
 */
import type { BatchLimits, ExporterLogger, RecordFilter } from '@grevy/exporter-api';
import { ACCEPT_ALL, ExporterChecks } from '@grevy/exporter-api';
import type { ExporterPhase, ExportingStatus, ExporterOperation } from '@grevy/management';
import type { RecordFormat, Runtime } from '@grevy/protocol';
import { sleep } from '@grevy/runtime';
import { BatchDelivery, DEFAULT_BATCH_LIMITS } from './batch-delivery.js';
import type { Delivery } from './delivery.js';
import { exporterLogger } from './exporter-logger.js';
import { ExporterLoop, type ExportingContext } from './exporter-loop.js';
import type { ExporterMetricsRegistry } from './exporter-metrics-registry.js';
import { ExporterProgress } from './exporter-progress.js';
import type { ExporterSpec } from './exporter-spec.js';
import type { ExportingObserver } from './exporting-observer.js';
import type { ExportingSettings } from './exporting-settings.js';
import type { ExportingTiming } from './exporting-timing.js';
import { configureExporter, type LoadedExporter } from './load-exporter.js';
import type { PausablePhase } from './pause-file.js';
import { RetryingExport } from './retrying-export.js';
import { PositionKeeper } from './position-keeper.js';
import type { PositionStore } from './position-store.js';
import { RecordDelivery } from './record-delivery.js';
import { RecordFeed } from './record-feed.js';
import { RecordSelection } from './record-selection.js';
import type { OpenRecordSource } from './record-source.js';
import { RecordTally } from './record-tally.js';
import { DEFAULT_REFUSAL_POLICY } from './refusal-policy.js';
import { recordOfRefusedLine } from './refused-line.js';
import type { RefusedRecords } from './refused-records.js';
import { syncingBeforeSave } from './syncing-position-store.js';
import { unconfined } from './uncaught-errors.js';
import { WakeUp } from './wake-up.js';

export interface PartitionExportingOptions {
  readonly partitionId: number;
  readonly exporters: readonly {
    readonly spec: Pick<
      ExporterSpec,
      | 'id'
      | 'args'
      | 'recordFormat'
      | 'isFormatImplied'
      | 'hasJobVariables'
      | 'refusal'
      | 'refusedRecordsDirectory'
      | 'isCustom'
      | 'isNamedByUser'
      | 'isProjection'
      | 'unsyncedFile'
    >;
    readonly exporter: LoadedExporter;
  }[];
  readonly openSource: OpenRecordSource;
  readonly isLogInMemory?: boolean;
  readonly positions: PositionStore;
  readonly refusedRecords: (
    spec: Pick<ExporterSpec, 'id' | 'refusedRecordsDirectory'>,
    logger: ExporterLogger,
  ) => RefusedRecords;
  readonly phase: PausablePhase;
  readonly settings: ExportingSettings;
  /** Position of the last record that is committed now. */
  readonly committedPosition: number;
  readonly timing: ExportingTiming;
  readonly runtime: Runtime;
  readonly metrics: ExporterMetricsRegistry;
  readonly observer: ExportingObserver;
  /** Whether an uncaught error of an exporter stops only that exporter (uncaught-errors.ts). */
  readonly confinesErrors?: boolean;
}

export class PartitionExporting {
  readonly #options: PartitionExportingOptions;
  readonly #feed: RecordFeed;
  readonly #context: ExportingContext;
  readonly #loops: ExporterLoop[] = [];
  readonly #wakeUps: WakeUp[] = [];
  readonly #positions: PositionKeeper;
  /** Aborts the exporters that do not close in time. */
  readonly #kill = new AbortController();
  #tally: RecordTally | undefined;
  #phase: PausablePhase;
  #isClosed = false;
  #committedPosition: number;

  private constructor(options: PartitionExportingOptions) {
    const { partitionId, runtime, timing, settings } = options;
    this.#options = options;
    this.#phase = options.phase;
    this.#committedPosition = options.committedPosition;
    this.#feed = new RecordFeed(options.openSource);
    this.#context = {
      partitionId,
      feed: this.#feed,
      isLogInMemory: options.isLogInMemory ?? false,
      runtime,
      timing,
      skippedPositions: new Set(settings.skippedRecords),
      confinesErrors: options.confinesErrors ?? false,
      phase: () => this.#phase,
      committedPosition: () => this.#committedPosition,
      onPassed: (records) => this.#tally?.passed(records, this.#slowestPosition()),
      onChange: () => {
        this.#publish();
      },
    };
    this.#positions = new PositionKeeper({
      loops: this.#loops,
      store: syncingBeforeSave(
        options.positions,
        options.exporters.flatMap(({ spec }) => spec.unsyncedFile ?? []),
      ),
      runtime,
      log: options.observer.log,
      forgetsMissing: settings.forgetsMissing,
      onAttempt: () => {
        this.#publish();
      },
    });
  }

  /**
   * Configures and opens the exporters and begins where each has stopped.
   * @throws {ExporterLoadError} when an exporter refuses its configuration
   * @throws {Error} when an exporter cannot be opened or the log does not hold what is to be exported
   */
  static async open(options: PartitionExportingOptions): Promise<PartitionExporting> {
    const exporting = new PartitionExporting(options);
    try {
      await exporting.#open();
      return exporting;
    } catch (error) {
      await exporting.close();
      throw error;
    }
  }

  notifyCommitted(position: number): void {
    this.#committedPosition = Math.max(this.#committedPosition, position);
    this.#wakeAll();
  }

  setPhase(phase: PausablePhase): void {
    this.#phase = phase;
    for (const { progress } of this.#loops) progress.hold(phase === 'SOFT_PAUSED');
    this.#publish();
    this.#wakeAll();
  }

  /** Stops an exporter, and lets the log be compacted without regard to it. */
  giveUp(exporterId: string): void {
    this.#loops.find(({ id }) => id === exporterId)?.giveUp();
    this.#positions.release(exporterId);
  }

  /**
   * Applies an operator's decision about one exporter. When a retry resolves, each record is in the target or refused again.
   * @throws {Error} when the exporter is not exporting, or its target fails
   */
  async operateExporter(operation: ExporterOperation): Promise<void> {
    const { exporterId } = operation;
    const loop = this.#loops.find(({ id }) => id === exporterId);
    if (operation.kind === 'remove-exporter') return this.#positions.remove(exporterId);
    if (operation.kind === 'accept-exporter-gap') return loop?.acceptGap();
    if (loop === undefined) throw new Error(`The leader of the partition has no exporter '${exporterId}'.`);
    const isRetry = operation.kind === 'retry-refused-records';
    if (isRetry) await loop.retry(operation.lines.map(recordOfRefusedLine));
    loop.progress.countUnresolved(isRetry ? -operation.lines.length : -Infinity);
    // The stored exporter positions also include the number of unresolved refused records. Store them now, so that a crash does
    // not bring back the old number.
    await this.#positions.storeNow();
  }

  status(): ExportingStatus {
    const phase: ExporterPhase = this.#isClosed ? 'CLOSED' : this.#phase;
    const exporters = this.#loops.map((loop) => loop.status());
    const areAllStopped = exporters.every(({ failure }) => failure !== undefined);
    return {
      phase,
      exporters,
      missing: this.#positions.missing,
      exported: this.#tally?.exported ?? {},
      skipped: this.#tally?.skipped ?? {},
      storeFailure: this.#positions.failure,
      failure: areAllStopped ? exporters[0]?.failure : undefined,
    };
  }

  /** Waits for the exporters' running calls to return, closes the exporters and stores their last positions. */
  async close(): Promise<void> {
    const { runtime, timing } = this.#options;
    const closing = Promise.all(this.#loops.map((loop) => loop.close()));
    // An exporter that hangs must not keep the final positions of the others from being stored.
    const ended = new AbortController();
    const timeout = (async () => {
      await sleep(runtime, timing.closeTimeoutMs / 2, ended.signal);
      this.#kill.abort();
      await sleep(runtime, timing.closeTimeoutMs / 4, ended.signal);
    })();
    await Promise.race([closing, timeout]);
    ended.abort();
    await this.#positions.close();
    await this.#feed.close();
    this.#isClosed = true;
    this.#publish();
  }

  async #open(): Promise<void> {
    const { committedPosition, timing, exporters, positions } = this.#options;
    const stored = exporters.some(({ spec }) => spec.isFormatImplied) ? await positions.load() : undefined;
    for (const { spec, exporter } of exporters)
      this.#loops.push(await this.#configured(spec, exporter, stored?.get(spec.id)?.recordFormat));
    await this.#positions.restore(committedPosition);
    const filters = this.#loops.map(({ filter }) => filter);
    const selection = new RecordSelection(filters, this.#context.skippedPositions);
    this.#tally = new RecordTally(selection, this.#slowestPosition());
    for (const { progress } of this.#loops) progress.hold(this.#phase === 'SOFT_PAUSED');
    await Promise.all(this.#loops.map((loop) => loop.open()));
    this.#positions.start(timing.storePositionsIntervalMs);
    for (const loop of this.#loops) loop.start();
    this.#publish();
  }

  /**
   * Configures an exporter and creates its loop.
   * @throws {ExporterLoadError} when the exporter rejects its configuration
   */
  async #configured(
    spec: PartitionExportingOptions['exporters'][number]['spec'],
    loaded: LoadedExporter,
    formerFormat: RecordFormat | undefined,
  ): Promise<ExporterLoop> {
    const { partitionId, observer, timing, runtime, metrics, refusedRecords } = this.#options;
    const { id, refusal = DEFAULT_REFUSAL_POLICY, isCustom = false } = spec;
    const logger = exporterLogger(id, observer.log);
    const checks = new ExporterChecks(id, logger);
    let filter: RecordFilter = ACCEPT_ALL;
    let limits: BatchLimits = DEFAULT_BATCH_LIMITS;
    const kept =
      spec.isFormatImplied === true && formerFormat !== undefined
        ? { ...spec, recordFormat: formerFormat }
        : spec;
    const view = await configureExporter(loaded, kept, {
      partitionId,
      logger,
      metrics,
      runtime,
      brokerStartedAt: runtime.now() - Math.ceil(process.uptime() * 1_000),
      setFilter: (given) => {
        filter = checks.filter(given);
      },
      setBatchLimits: (given) => {
        limits = checks.limits(given, limits);
      },
    });
    if (kept.recordFormat !== spec.recordFormat && kept.recordFormat === view.recordFormat) {
      logger.info(
        `The exporter '${id}' keeps its record format ${view.recordFormat}. Set its recordFormat or grevy.exporting.recordFormat to change it.`,
      );
    }
    const stop = new AbortController();
    const wakeUp = new WakeUp();
    this.#wakeUps.push(wakeUp);
    const progress = new ExporterProgress(() => {
      this.#positions.storeSoon();
    });
    const retryingExport = new RetryingExport({
      timing,
      runtime,
      logger,
      refusal,
      refusedRecords: refusedRecords(spec, logger),
      onBlocked: (blocked) => {
        loop.changeBlocked(blocked);
      },
      onRefused: (count) => {
        loop.countRefused(count);
      },
      stopped: stop.signal,
    });
    const common = { checks, progress, retryingExport, runtime, logger };
    const delivery: Delivery =
      loaded.kind === 'batch'
        ? new BatchDelivery({
            ...common,
            exporter: loaded.exporter,
            limits,
            signal: this.#kill.signal,
            onDue: () => {
              wakeUp.call();
            },
          })
        : new RecordDelivery({
            ...common,
            exporter: loaded.exporter,
            isProjection: spec.isProjection === true,
            onReported: (reason) => {
              loop.reportBlocked(reason);
            },
            onRecordsRequested: observer.onRecordsRequested,
            onFailure: (error) => {
              loop.fail(error);
            },
          });
    const loop = new ExporterLoop({
      id,
      context: this.#context,
      delivery,
      checks,
      isCustom,
      isNamedByUser: spec.isNamedByUser === true,
      isProjection: spec.isProjection === true,
      mustOpenAtStart: loaded.kind === 'record' && !isCustom,
      progress,
      view,
      storedFormat: spec.recordFormat === undefined || view.readsWholeLog ? undefined : view.recordFormat,
      filter: view.narrow(filter),
      logger,
      wakeUp,
      stop,
    });
    return loop;
  }

  /** The position that all exporters have reached, except for the disabled ones. */
  #slowestPosition(): number {
    return this.#loops.reduce(
      (slowest, { isGivenUp, progress }) =>
        isGivenUp ? slowest : Math.min(slowest, progress.exportedPosition),
      Infinity,
    );
  }

  #wakeAll(): void {
    for (const wakeUp of this.#wakeUps) wakeUp.call();
  }

  #publish(): void {
    unconfined(() => this.#options.observer.onStatus(this.status()));
  }
}
