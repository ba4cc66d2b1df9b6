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
  readonly #bounds: Map<number, Bound>;

  /** @param others node ids. Until they are heard, they need everything. */
  constructor(
    others: readonly number[],
    nowMs: number,
    private readonly timeoutMs = ABSENT_REPLICA_MS,
  ) {
    this.#bounds = new Map(others.map((nodeId) => [nodeId, { position: 0, heardMs: nowMs }]));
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
