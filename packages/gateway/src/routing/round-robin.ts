/** Round robin over the partitions (spec 01 §3.2). */
import type { PartitionTable } from './partitions.js';

/** The partition that receives deployments. It is also the fallback while no partition has a leader. */
export const FIRST_PARTITION = 1;

export class RoundRobin {
  #counter = 0;

  /** The next eligible partition; the first partition if none has a leader. Skipped partitions count as visited. */
  next(table: PartitionTable): number {
    for (let tries = 0; tries < table.ids.length; tries++) {
      const partitionId = table.ids[this.#counter++ % table.ids.length];
      if (partitionId !== undefined && table.isEligible(partitionId)) return partitionId;
    }
    return FIRST_PARTITION;
  }
}
