/**
 * A companion is data outside a partition that is opened, closed and deleted together with that partition. The read model is such
 * a companion.
 */
import type { PartitionDirectories } from '../data-directory/data-directory.js';
import type { ExporterSpec } from '../exporting/exporter-spec.js';
import type { PartitionPort } from '../partition/partition-port.js';

export interface PartitionCompanion {
  /**
   * Called before a partition is opened.
   * @param directories the partition's directories; undefined when everything is kept in memory
   * @returns the exporters that the partition has to run for this companion
   */
  beforeOpen(
    partitionId: number,
    directories: PartitionDirectories | undefined,
  ): Promise<readonly ExporterSpec[]>;
  afterOpen(partition: PartitionPort): void;
  /**
   * Called before a partition is removed from a running broker. When the whole broker closes, the companion's owner closes the
   * companion instead.
   */
  beforeClose(partitionId: number): Promise<void>;
  /** Called after the partition has been removed, or has failed to open. */
  afterClose(partitionId: number): Promise<void>;
  /**
   * Deletes the companion's data, after the partition has closed and the cluster no longer lists this replica. The call may be
   * repeated after a crash.
   */
  delete(partitionId: number): Promise<void>;
}

/**
 * Starts the companion. It is called once this process has locked the data directory, so that its preparations cannot disturb
 * another process.
 * @param partitions the directories of the partitions that open first, by partition ID
 */
export type StartCompanion = (
  partitions: ReadonlyMap<number, PartitionDirectories | undefined>,
) => Promise<PartitionCompanion>;
