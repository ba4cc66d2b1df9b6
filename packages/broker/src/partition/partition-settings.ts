/**
 * The settings with which a partition is opened. They are plain data, because they may be sent to another thread.
 *
 * Each section is passed unchanged to the component that owns it. To add a setting, add a field to that section and an entry to
 * the table in `@grevy/configuration`.
 */
import type { EngineSettings, StateSettings } from '@grevy/engine';
import type { SegmentLogSettings, VolatileLogSettings } from '@grevy/log';
import type { CoreSettings } from '../core/core-settings.js';
import type { PartitionDirectories } from '../data-directory/data-directory.js';
import type { DiskWatermarks } from '../disk/disk-watermarks.js';
import type { ExporterSpec } from '../exporting/exporter-spec.js';
import type { ExportingSettings } from '../exporting/exporting-settings.js';
import type { MetricsSettings } from '../metrics/metrics-settings.js';
import type { CheckpointSettings } from './checkpoint-schedule.js';

export interface PartitionSettings extends CommonPartitionSettings {
  readonly partitionId: number;
  /** The number of partitions at the cluster's first start. The engine learns of added partitions from its log. */
  readonly partitionCount: number;
  /** The broker version that is written into records, as `major.minor.patch`. */
  readonly brokerVersion: string;
  /** The partition's directories. If they are undefined, the log and the state are kept in memory. */
  readonly directories: PartitionDirectories | undefined;
  readonly exporters: readonly ExporterSpec[];
  /** Whether the clock of the partition can be moved. */
  readonly isClockAdjustable: boolean;
  /** The free space that the disk must have; undefined if the disk is not monitored. */
  readonly diskWatermarks?: DiskWatermarks | undefined;
}

/** What all partitions of a broker have in common. */
export interface CommonPartitionSettings {
  readonly engine?: Partial<EngineSettings>;
  /** How much of the state stays in memory. */
  readonly state?: StateSettings;
  /** How commands are taken and processed. */
  readonly processing?: CoreSettings;
  /** The log settings for a partition that is stored on disk. */
  readonly log?: SegmentLogSettings;
  /** The log settings for a partition that is kept in memory. */
  readonly memoryLog?: VolatileLogSettings;
  readonly checkpoints?: CheckpointSettings;
  readonly exporting?: ExportingSettings;
  readonly metrics?: MetricsSettings;
}
