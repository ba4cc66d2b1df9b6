/** Which exporter runs under which id, as the configuration says it. Plain data: it is sent to the exporting thread. */
import type { ConfigurationShape, RecordFormat } from '@grevy/exporter-api';
import type { LagPolicy } from './lag-settings.js';
import type { RefusalPolicy } from './refusal-policy.js';

export interface ExporterSpec {
  readonly id: string;
  /** Absolute path or `file:` URL of the module that holds the exporter. */
  readonly module: string;
  /** Named export of the module; `default` if absent. */
  readonly exportName?: string;
  readonly args?: ConfigurationShape;
  /** The version of the records that it gets; `8.3` by default. */
  readonly recordFormat?: RecordFormat;
  /** Whether `recordFormat` is only for a new exporter, while one that has run before keeps its format. */
  readonly isFormatImplied?: boolean;
  /** Whether `JOB COMPLETED` keeps its variables in the record format 8.10. */
  readonly hasJobVariables?: boolean;
  readonly refusal?: RefusalPolicy;
  /** Stands in for the data directory as the place of refused records. Without either, they are only logged. */
  readonly refusedRecordsDirectory?: string;
  readonly lag?: LagPolicy;
  /** Whether every replica of a partition runs it, and not only the one that leads: what it writes stays on its machine. */
  readonly runsOnEachReplica?: boolean;
  /** Whether several partitions may load its module in one thread: it keeps nothing there that belongs to one of them. */
  readonly mayShareThread?: boolean;
  /** The server sets this for a module that does not come with it. A failure of such an exporter never prevents a start. */
  readonly isCustom?: boolean;
  /** Whether the exporter writes the read model. No setting offers this, because a projection also sees internal fields. */
  readonly isProjection?: boolean;
  /** A file that the exporter writes without syncing. The broker syncs the file before storing the exporter's position. */
  readonly unsyncedFile?: string;
  /** The only partition that has it; undefined for all. */
  readonly partitionId?: number;
}
