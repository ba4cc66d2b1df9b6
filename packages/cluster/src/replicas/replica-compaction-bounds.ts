/**
 * From where on the other replicas of a partition still have to read its log, as their heartbeats say. Nothing that one of them
 * needs is compacted, unless it has been away for too long: then it begins with a snapshot.
 */
import { ABSENT_REPLICA_MS } from '../limits.js';

interface Bound {
  readonly position: number;
  readonly heardMs: number;
}

export class ReplicaCompactionBounds {
  #bounds = new Map<number, Bound>();

  /** @param others as for `setReplicas` */
  constructor(
    others: readonly number[],
    nowMs: number,
    private readonly timeoutMs = ABSENT_REPLICA_MS,
  ) {
    this.setReplicas(others, nowMs);
  }

  /** @param others node ids. A new one needs everything until it is heard, and one that is left out needs nothing. */
  setReplicas(others: readonly number[], nowMs: number): void {
    const unheard = { position: 0, heardMs: nowMs };
    this.#bounds = new Map(others.map((nodeId) => [nodeId, this.#bounds.get(nodeId) ?? unheard]));
  }

  /** @param position undefined when the replica does not say: it is of a version that has no snapshots */
  heard(nodeId: number, position: number | undefined, nowMs: number): void {
    if (this.#bounds.has(nodeId)) this.#bounds.set(nodeId, { position: position ?? 0, heardMs: nowMs });
  }

  /** Lowest position that one of them needs; infinite when all have been away for too long. */
  lowestPosition(nowMs: number): number {
    const counted = [...this.#bounds.values()].filter(({ heardMs }) => nowMs - heardMs < this.timeoutMs);
    return Math.min(...counted.map(({ position }) => position));
  }
}
