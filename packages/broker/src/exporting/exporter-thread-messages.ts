/** What partitions and their exporting thread tell each other. */
import type { ExporterLogLine } from './exporter-logger.js';
import type { ExportingDirectories, ExportingStart } from './exporting-host.js';
import type { ExportingStatus, RefusedRecordsOperation } from '@grevy/management';
import type { PausablePhase } from './pause-file.js';

/** What the exporting of a partition begins with. */
export interface ExporterThreadData {
  readonly start: ExportingStart;
  readonly directories: ExportingDirectories;
}

export type ToExporting =
  | { readonly kind: 'committed'; readonly position: number }
  | { readonly kind: 'phase'; readonly phase: PausablePhase }
  | { readonly kind: 'giveUp'; readonly exporterId: string }
  | { readonly kind: 'resolveRefused'; readonly id: number; readonly operation: RefusedRecordsOperation }
  | { readonly kind: 'close' };

export type FromExporting =
  /** A `committed` has arrived a moment ago; the next one may be sent. */
  | { readonly kind: 'committedSeen' }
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
  /** No partition is left. */
  | { readonly kind: 'end' };

export interface FromExporterThread {
  readonly partitionId: number;
  readonly message: FromExporting;
}
