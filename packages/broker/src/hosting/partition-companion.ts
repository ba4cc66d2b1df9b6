/** What is kept for each partition outside of it, and opens, closes and is deleted with it: the read model. */
import type { PartitionDirectories } from '../data-directory/data-directory.js';
import type { ExporterSpec } from '../exporting/exporter-spec.js';
import type { PartitionPort } from '../partition/partition-port.js';

export interface PartitionCompanion {
  /**
   * @param directories undefined when everything is kept in memory
   * @returns the exporters that the partition needs for it
   */
  beforeOpen(
    partitionId: number,
    directories: PartitionDirectories | undefined,
  ): Promise<readonly ExporterSpec[]>;
  afterOpen(partition: PartitionPort): void;
  /** The partition leaves a broker that keeps running. When the broker closes, its owner closes the companion. */
  beforeClose(partitionId: number): Promise<void>;
  /** The partition has left, or could not be opened. */
  afterClose(partitionId: number): Promise<void>;
  /** The partition is closed, and the cluster no longer lists its replica here. It may be called again after a crash. */
  delete(partitionId: number): Promise<void>;
}

/**
 * Called once the data directory belongs to this process, so that what is prepared there disturbs no other one.
 * @param partitions those that open first, by their ids
 */
export type StartCompanion = (
  partitions: ReadonlyMap<number, PartitionDirectories | undefined>,
) => Promise<PartitionCompanion>;
