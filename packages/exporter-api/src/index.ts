/** The exporter API: everything a plug-in needs to receive the records of a partition. */
export type { BatchExporterFactory, Exporter, ExporterFactory } from './exporter.js';
export type {
  BatchExporter,
  BatchExporterContext,
  BatchLimits,
  BatchResult,
  ExportedPosition,
  RecordBatch,
  RefusedRecord,
  Returned,
} from './batch-exporter.js';
export { httpRequest, HttpStatusError, type HttpRequest } from './http-request.js';
export type { ExporterMetrics } from './exporter-metrics.js';
export { RecordRefusedError } from './record-refused-error.js';
export { readableRecord, type Readable, type ReadableRecord } from './readable-record.js';
export { ExportedRecord } from './exported-record.js';
export type { ExporterContext, ExporterLogger } from './exporter-context.js';
export type { ExporterController, ScheduledTask } from './exporter-controller.js';
export {
  ExporterConfiguration,
  ExporterConfigurationError,
  type ConfigurationShape,
} from './exporter-configuration.js';
export { ACCEPT_ALL, type RecordFilter } from './record-filter.js';
export { ExporterChecks, ExporterContractError } from './exporter-checks.js';
export { RecordView } from './record-view.js';
export type { RecordFormat } from '@grevy/protocol';
export { repairUnfinishedLine, truncatable, type AppendedFile } from './unfinished-line.js';
