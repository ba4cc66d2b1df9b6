/** Checks that the replicas of a partition have the same state when they have read the log up to the same position. */
import type { Checkpoints } from '@grevy/store';

export class ReplicaStates {
  /** The number of times that two replicas were compared at the same position. */
  compared = 0;

  /**
   * Compares a replica's newest checkpoint with the checkpoints of the other replicas that are at the same position.
   * @throws {Error} if the states differ
   */
  compare(partitionId: number, one: Checkpoints, others: readonly Checkpoints[]): void {
    for (const other of others) {
      if (other === one || other.position !== one.position) continue;
      this.compared += 1;
      const difference = differenceOf(one, other);
      if (difference === undefined) continue;
      throw new Error(
        `Two replicas of partition ${partitionId} differ at position ${one.position}: ${difference}.`,
      );
    }
  }
}

/** Describes the first difference between two checkpoints, or returns undefined if they are equal. */
function differenceOf(one: Checkpoints, other: Checkpoints): string | undefined {
  const [counters, otherCounters] = [one, other].map(({ metadata }) => Buffer.from(metadata).toString());
  if (counters !== otherCounters) return `${counters} and ${otherCounters}`;
  for (const table of new Set([...one.tables, ...other.tables])) {
    const entities = new Map(one.scan(table));
    for (const [key, bytes] of other.scan(table)) {
      const own = entities.get(key);
      if (own === undefined || Buffer.compare(own, bytes) !== 0) return `${key} of table ${table}`;
      entities.delete(key);
    }
    for (const key of entities.keys()) return `${key} of table ${table}`;
  }
  return undefined;
}
