/** The externally visible status of exporting, which health, metrics and log compaction use. */
import type { ValueType } from '@grevy/protocol';

/**
 * - `EXPORTING`: records are exported and acknowledged positions are stored.
 * - `PAUSED`: no record is read; exporters may still acknowledge.
 * - `SOFT_PAUSED`: records are exported, but acknowledged positions are only remembered, so the log stays as it is.
 * - `CLOSED`: nothing runs.
 */
export type ExporterPhase = 'EXPORTING' | 'PAUSED' | 'SOFT_PAUSED' | 'CLOSED';

/** A record that an exporter repeatedly fails to export. */
export interface BlockedExport {
  readonly position: number;
  /** Failed attempts so far. */
  readonly attempts: number;
  readonly message: string;
}

export interface ExporterStatus {
  readonly id: string;
  /**
   * The position of the last record that was passed to the exporter, or skipped because the exporter does not want it; -1 if
   * none.
   */
  readonly exportedPosition: number;
  /** The last position that the exporter has acknowledged and that has taken effect; -1 if none. */
  readonly acknowledgedPosition: number;
  /** The last acknowledged position that is stored durably; -1 if none. */
  readonly storedPosition: number;
  /**
   * The position from which the log must be read after a restart, if that is before `storedPosition`. The exporter needs those
   * earlier records to rebuild output collections, which the log stores item by item (ADR 244).
   */
  readonly basePosition?: number | undefined;
  readonly blocked: BlockedExport | undefined;
  /** The number of records that the target has permanently refused since the start. They are in the file of refused records. */
  readonly refusedRecords?: number;
  /**
   * The number of records that the export target has refused, and that have been neither retried nor discarded. It is stored with
   * the exporter's position, so it is still known if the files with those records are lost.
   */
  readonly unresolvedRecords?: number;
  /** Why this exporter has stopped. It stays stopped until the partition is reopened, while the other exporters continue. */
  readonly failure?: string | undefined;
  /**
   * Set while the exporter is stopped because the log no longer has the records after this position. It continues when an
   * operator accepts the gap.
   */
  readonly gapAfter?: number | undefined;
  /** Whether the exporter was given up because it was too far behind. The log then does not retain records for it. */
  readonly isGivenUp?: boolean;
  /**
   * Whether the log has stopped keeping records for the exporter while it was missing from the settings. That lasts until the
   * exporter has made progress again.
   */
  readonly isReleased?: boolean;
  /** The exporter's lag, as a share of the most that the log may retain for it. At 1, the limit is reached. */
  readonly lagShare?: number;
}

/** An exporter that has a stored position, but is not in the settings. It does not affect the broker's health. */
export type MissingExporter = Pick<
  ExporterStatus,
  'id' | 'storedPosition' | 'basePosition' | 'isGivenUp' | 'isReleased'
>;

export interface ExportingStatus {
  readonly phase: ExporterPhase;
  readonly exporters: readonly ExporterStatus[];
  readonly missing?: readonly MissingExporter[];
  /**
   * The number of records that were offered to the exporters, by value type. `skipped` counts the records that were not offered,
   * because no exporter could want them.
   */
  readonly exported: Readonly<Partial<Record<ValueType, number>>>;
  readonly skipped: Readonly<Partial<Record<ValueType, number>>>;
  /** Why positions cannot be stored at present. Storing is retried, and exporting continues meanwhile. */
  readonly storeFailure: string | undefined;
  /** Why exporting as a whole has stopped, until the partition is opened again. */
  readonly failure: string | undefined;
}

/**
 * Returns the position up to which every exporter's work is durable: -1 if one has no position, and infinity without exporters.
 * Exporters that were given up or released are ignored.
 */
export function lowestStoredPosition(exporters: readonly MissingExporter[]): number {
  return exporters.reduce(
    (lowest, { storedPosition, isGivenUp, isReleased }) =>
      isGivenUp === true || isReleased === true ? lowest : Math.min(lowest, storedPosition),
    Infinity,
  );
}

/** Returns why an exporter is stuck, or undefined if it makes progress. */
export function exporterProblem(exporter: ExporterStatus, exporting: ExportingStatus): string | undefined {
  const givenUp =
    exporter.isGivenUp === true ? 'It was too far behind and is disabled until the next start.' : undefined;
  return exporter.failure ?? exporting.failure ?? exporter.blocked?.message ?? givenUp;
}

/** Whether exporting is healthy. It is not while any failure or blocked exporter could make the log grow without limit. */
export function isHealthy(exporting: ExportingStatus): boolean {
  const { exporters, storeFailure, failure } = exporting;
  return (
    failure === undefined &&
    storeFailure === undefined &&
    exporters.every((exporter) => exporterProblem(exporter, exporting) === undefined)
  );
}
