/** The callbacks through which a running export loop reports to its partition. */
import type { ExporterLogLine } from './exporter-logger.js';
import type { ExportingStatus } from '@grevy/management';

export interface ExportingObserver {
  readonly onStatus: (status: ExportingStatus) => void;
  readonly log: (line: ExporterLogLine) => void;
  /** Called when a reader waits for records that the exporters have not got yet. */
  readonly onRecordsRequested?: () => void;
}
