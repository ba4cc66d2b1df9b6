/** What can be seen of exporting from outside: for health, metrics and the trimming of the log. */
import type { ValueType } from '@grevy/protocol';

/**
 * - `EXPORTING`: records are exported and acknowledged positions are stored.
 * - `PAUSED`: no record is read; exporters may still acknowledge.
 * - `SOFT_PAUSED`: records are exported, but acknowledged positions are only remembered, so the log stays as it is.
 * - `CLOSED`: nothing runs.
 */
export type ExporterPhase = 'EXPORTING' | 'PAUSED' | 'SOFT_PAUSED' | 'CLOSED';

/** A record that an exporter refuses again and again. */
export interface BlockedExport {
  readonly position: number;
  /** Failed attempts so far. */
  readonly attempts: number;
  readonly message: string;
}

export interface ExporterStatus {
  readonly id: string;
  /** Last record handed over, or passed by because the exporter does not want it; -1 if none. */
  readonly exportedPosition: number;
  /** Last position that the exporter acknowledged and that counts; -1 if none. */
  readonly acknowledgedPosition: number;
  /** Last position that survives a crash; -1 if none. */
  readonly storedPosition: number;
  /** An earlier position from which a restart needs the log, to rebuild output collections (ADR 244). */
  readonly basePosition?: number | undefined;
  readonly blocked: BlockedExport | undefined;
  /** Records that the target has refused for good since the start; they are in the file of refused records. */
  readonly refusedRecords?: number;
  /** Refused records that nobody has retried or discarded. This count is stored with the position, so it outlives their files. */
  readonly unresolvedRecords?: number;
  /** Why this exporter has stopped until the partition is opened again; the others go on. */
  readonly failure?: string | undefined;
  /** The log no longer keeps records for it, because it was too far behind. */
  readonly isGivenUp?: boolean;
  /** Which part of the records that the log may keep for this exporter it does keep; 1 is the bound. */
  readonly lagShare?: number;
}

export interface ExportingStatus {
  readonly phase: ExporterPhase;
  readonly exporters: readonly ExporterStatus[];
  /** Records offered to the exporters, and records that none of them could want. */
  readonly exported: Readonly<Partial<Record<ValueType, number>>>;
  readonly skipped: Readonly<Partial<Record<ValueType, number>>>;
  /** Why positions cannot be stored at present, which is tried again and again; exporting goes on. */
  readonly storeFailure: string | undefined;
  /** Why exporting as a whole has stopped, until the partition is opened again. */
  readonly failure: string | undefined;
}

/**
 * The position up to which every exporter's work is durable: -1 if one has none, infinite without exporters. Those that
 * were given up do not count.
 */
export function lowestStoredPosition(exporters: readonly ExporterStatus[]): number {
  return exporters.reduce(
    (lowest, { storedPosition, isGivenUp }) =>
      isGivenUp === true ? lowest : Math.min(lowest, storedPosition),
    Infinity,
  );
}

/** Why an exporter gets no further; undefined while it does. */
export function exporterProblem(exporter: ExporterStatus, exporting: ExportingStatus): string | undefined {
  const givenUp =
    exporter.isGivenUp === true ? 'It was too far behind and is disabled until the next start.' : undefined;
  return exporter.failure ?? exporting.failure ?? exporter.blocked?.message ?? givenUp;
}

/** Whether exporting does what it should: it does not while the log would grow without end. */
export function isHealthy(exporting: ExportingStatus): boolean {
  const { exporters, storeFailure, failure } = exporting;
  return (
    failure === undefined &&
    storeFailure === undefined &&
    exporters.every((exporter) => exporterProblem(exporter, exporting) === undefined)
  );
}
