/** What an exporter is given to configure itself (spec 04 §A2). */
import type { ExporterConfiguration } from './exporter-configuration.js';
import type { RecordFilter } from './record-filter.js';

export interface ExporterLogger {
  debug(message: string): void;
  info(message: string): void;
  warn(message: string): void;
  error(message: string): void;
}

export interface ExporterContext {
  /** A logger whose name contains the exporter's id. */
  readonly logger: ExporterLogger;
  readonly configuration: ExporterConfiguration;
  readonly partitionId: number;
  /** Restricts the records that are exported. By default all records are exported. */
  setFilter(filter: RecordFilter): void;
}
