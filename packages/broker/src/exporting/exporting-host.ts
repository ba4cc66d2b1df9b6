/** Where the export loop of a partition runs: beside the partition, or in an exporting thread. */
import type { ExporterOperation } from '@grevy/management';
import type { Runtime } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { partitionRoot } from '../data-directory/data-directory.js';
import { ExporterMetricsRegistry } from './exporter-metrics-registry.js';
import type { ExportingSettings } from './exporting-settings.js';
import type { ExportingTiming } from './exporting-timing.js';
import type { ExporterSpec } from './exporter-spec.js';
import type { ExportingObserver } from './exporting-observer.js';
import { loadExporter } from './load-exporter.js';
import { PartitionExporting } from './partition-exporting.js';
import type { PausablePhase } from './pause-file.js';
import { type PositionStore, positionStoreIn } from './position-store.js';
import { refusedRecordsFile, refusedRecordsLog } from './refused-records.js';
import { logDirectorySource, type OpenRecordSource } from './record-source.js';

export interface ExportingHost {
  notifyCommitted(position: number): void;
  setPhase(phase: PausablePhase): void;
  /** Stops an exporter, so that the log can be compacted without waiting for it. */
  giveUp(exporterId: string): void;
  /** See `PartitionExporting.operateExporter`. */
  operateExporter(operation: ExporterOperation): Promise<void>;
  /** The metrics of the exporters. If they run on another thread, the values are slightly out of date. */
  metrics(): Promise<readonly object[]>;
  close(): Promise<void>;
}

/** The arguments with which an export loop starts. They are plain data, because they may be sent to another thread. */
export interface ExportingStart {
  readonly partitionId: number;
  readonly exporters: readonly ExporterSpec[];
  readonly phase: PausablePhase;
  readonly settings: ExportingSettings;
  readonly committedPosition: number;
  readonly isLogInMemory?: boolean;
  readonly timing: ExportingTiming;
}

/** The directories of a partition whose log is on the local disk. */
export interface ExportingDirectories {
  readonly logDirectory: string;
  /** Holds `exporters.json`, the positions of the exporters. */
  readonly partitionDirectory: string;
}

/** A log that the exporters read on the partition's own thread, together with the store for their positions. */
export interface SharedLog {
  readonly openSource: OpenRecordSource;
  readonly positions: PositionStore;
  /** Whether the log ends with the process. */
  readonly isInMemory?: boolean;
  /**
   * The directory for the pause file and for refused records. Without a directory, a pause ends with the process, and refused
   * records are only logged.
   */
  readonly partitionDirectory?: string | undefined;
  /**
   * Whether an exporter's uncaught error stops only that exporter, which makes promises slower. By default, such an error ends
   * the process.
   */
  readonly confinesErrors?: boolean;
}

/** Starts exporting from an open log, on the calling thread. */
export async function startBesideLog(
  start: ExportingStart,
  { openSource, positions, partitionDirectory, confinesErrors = false }: SharedLog,
  runtime: Runtime,
  observer: ExportingObserver,
): Promise<ExportingHost> {
  const metrics = new ExporterMetricsRegistry(start.partitionId);
  const exporting = await PartitionExporting.open({
    ...start,
    exporters: await loadAll(start.exporters),
    openSource,
    positions,
    confinesErrors,
    refusedRecords: ({ id, refusedRecordsDirectory }, logger) => {
      const directory =
        refusedRecordsDirectory === undefined
          ? partitionDirectory
          : partitionRoot(refusedRecordsDirectory, start.partitionId);
      return directory === undefined ? refusedRecordsLog(logger) : refusedRecordsFile(directory, id);
    },
    runtime,
    metrics,
    observer,
  });
  return {
    notifyCommitted: (position) => {
      exporting.notifyCommitted(position);
    },
    setPhase: (phase) => {
      exporting.setPhase(phase);
    },
    giveUp: (exporterId) => {
      exporting.giveUp(exporterId);
    },
    operateExporter: (operation) => exporting.operateExporter(operation),
    metrics: () => metrics.snapshot(),
    close: () => exporting.close(),
  };
}

/** Starts exporting from the log files of a partition, on the calling thread. */
export async function startFromDirectories(
  start: ExportingStart,
  { logDirectory, partitionDirectory }: ExportingDirectories,
  metrics: ExporterMetricsRegistry,
  observer: ExportingObserver,
): Promise<PartitionExporting> {
  return PartitionExporting.open({
    ...start,
    exporters: await loadAll(start.exporters),
    openSource: logDirectorySource(logDirectory),
    positions: positionStoreIn(partitionDirectory),
    refusedRecords: ({ id }) => refusedRecordsFile(partitionDirectory, id),
    runtime: SYSTEM_RUNTIME,
    metrics,
    observer,
    confinesErrors: true,
  });
}

function loadAll(specs: readonly ExporterSpec[]) {
  return Promise.all(specs.map(async (spec) => ({ spec, exporter: await loadExporter(spec) })));
}
