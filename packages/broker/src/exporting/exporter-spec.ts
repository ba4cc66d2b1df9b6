/** The configuration of one exporter. It is plain data, because it is sent to the exporting thread. */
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
  /** The format version of the records that the exporter gets; `8.3` by default. */
  readonly recordFormat?: RecordFormat;
  /**
   * Whether `recordFormat` is a default and not the user's explicit choice. A default applies only to a new exporter; an exporter
   * that has run before keeps its earlier format.
   */
  readonly isFormatImplied?: boolean;
  /** Whether exported `JOB COMPLETED` records include the job's variables when the record format is 8.10. */
  readonly hasJobVariables?: boolean;
  readonly refusal?: RefusalPolicy;
  /**
   * The directory that stores the records which the export target has refused. It defaults to the data directory, and is ignored
   * if the exporters read the log from its files. A broker with neither directory only logs such records.
   */
  readonly refusedRecordsDirectory?: string;
  readonly lag?: LagPolicy;
  /** Whether every replica runs this exporter, and not only the leader. Such an exporter writes only to its own machine. */
  readonly runsOnEachReplica?: boolean;
  /**
   * Whether several partitions may load the exporter's module in one thread. That is safe only if the module has no per-partition
   * global state.
   */
  readonly mayShareThread?: boolean;
  /**
   * Whether the exporter is a third-party module that does not ship with the server. The broker still starts if such an exporter
   * fails.
   */
  readonly isCustom?: boolean;
  /** Whether a user has named the exporter. Its position is then kept while it is missing, whatever its ID is. */
  readonly isNamedByUser?: boolean;
  /**
   * Whether the exporter is the projection that writes the read model. Users cannot configure this, because such an exporter also
   * receives the internal fields of records.
   */
  readonly isProjection?: boolean;
  /** A file that the exporter writes without syncing. The broker syncs the file before storing the exporter's position. */
  readonly unsyncedFile?: string;
  /** The only partition that runs this exporter. If it is undefined, all partitions run the exporter. */
  readonly partitionId?: number;
}
