/** The messages between partitions and their exporting thread. */
import type { ExporterLogLine } from './exporter-logger.js';
import type { ExportingDirectories, ExportingStart } from './exporting-host.js';
import type { ExportingStatus, ExporterOperation } from '@grevy/management';
import type { PausablePhase } from './pause-file.js';

/** The data with which the thread starts the exporters of a partition. */
export interface ExporterThreadData {
  readonly start: ExportingStart;
  readonly directories: ExportingDirectories;
}

export type ToExporting =
  | { readonly kind: 'committed'; readonly position: number }
  | { readonly kind: 'phase'; readonly phase: PausablePhase }
  | { readonly kind: 'giveUp'; readonly exporterId: string }
  | { readonly kind: 'operateExporter'; readonly id: number; readonly operation: ExporterOperation }
  | { readonly kind: 'close' };

export type FromExporting =
  /** Acknowledges a `committed` message, so that the partition may send the next one. */
  | { readonly kind: 'committedSeen' }
  /** Asks for the next `committed` message at once, because a reader waits for its records. */
  | { readonly kind: 'recordsRequested' }
  | { readonly kind: 'status'; readonly status: ExportingStatus }
  | { readonly kind: 'metrics'; readonly metrics: readonly object[] }
  | { readonly kind: 'log'; readonly line: ExporterLogLine }
  | { readonly kind: 'retried'; readonly id: number; readonly failure: string | undefined }
  | { readonly kind: 'opened' }
  | { readonly kind: 'openFailed'; readonly message: string }
  | { readonly kind: 'closed' };

export type ToExporterThread =
  | { readonly kind: 'open'; readonly data: ExporterThreadData }
  | { readonly kind: 'tell'; readonly partitionId: number; readonly message: ToExporting }
  /** Ends the thread, because no partition uses it any more. */
  | { readonly kind: 'end' };

export interface FromExporterThread {
  readonly partitionId: number;
  readonly message: FromExporting;
}
