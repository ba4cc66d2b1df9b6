/** Which partition a round of activation asks first: a round robin per job type (spec 01 §4.1). */
import { getOrCreate } from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import { MAX_REMEMBERED_JOB_TYPES } from '../limits.js';
import type { PartitionTable } from '../routing/partitions.js';
import { RoundRobin } from '../routing/round-robin.js';

export class StartPartitions {
  /**
   * The round robin of each job type. When the map is full, the oldest type is evicted, and its round robin later starts over.
   */
  readonly #byType = new BoundedMap<string, RoundRobin>(MAX_REMEMBERED_JOB_TYPES);

  next(jobType: string, table: PartitionTable): number {
    const roundRobin = getOrCreate(this.#byType, jobType, () => new RoundRobin());
    return roundRobin.next(table);
  }
}
