/**
 * What one partition is told when it is opened. Plain data: it is also sent to another thread.
 *
 * Each section belongs to the part that it goes to, unchanged. A new setting is a field there, and an entry of the table
 * in `@grevy/configuration` that names it.
 */
import type { EngineSettings, StateSettings } from '@grevy/engine';
import type { SegmentLogSettings, VolatileLogSettings } from '@grevy/log';
import type { CoreSettings } from '../core/partition-core.js';
import type { PartitionDirectories } from '../data-directory/data-directory.js';
import type { DiskWatermarks } from '../disk/disk-watermarks.js';
import type { ExporterSpec } from '../exporting/exporter-spec.js';
import type { ExportingSettings } from '../exporting/exporting-settings.js';
import type { MetricsSettings } from '../metrics/metrics-settings.js';
import type { CheckpointSettings } from './checkpoint-schedule.js';

export interface PartitionSettings extends CommonPartitionSettings {
  readonly partitionId: number;
  /** That of the cluster's first start. The engine learns of added partitions from its log. */
  readonly partitionCount: number;
  /** Version in records, `major.minor.patch`. */
  readonly brokerVersion: string;
  /** Undefined keeps log and state in memory. */
  readonly directories: PartitionDirectories | undefined;
  readonly exporters: readonly ExporterSpec[];
  /** Whether the clock of the partition can be moved. */
  readonly isClockAdjustable: boolean;
  /** Undefined if the disk is not monitored. */
  readonly diskWatermarks?: DiskWatermarks | undefined;
}

/** What all partitions of a broker have in common. */
export interface CommonPartitionSettings {
  readonly engine?: Partial<EngineSettings>;
  /** How much of the state stays in memory. */
  readonly state?: StateSettings;
  /** How commands are taken and processed. */
  readonly processing?: CoreSettings;
  /** Of a partition with a directory. */
  readonly log?: SegmentLogSettings;
  /** Of a partition without one. */
  readonly memoryLog?: VolatileLogSettings;
  readonly checkpoints?: CheckpointSettings;
  readonly exporting?: ExportingSettings;
  readonly metrics?: MetricsSettings;
}
