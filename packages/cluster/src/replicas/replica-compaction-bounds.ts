/**
 * Tracks from which position each of the other replicas still needs a partition's log, according to their heartbeats. A replica
 * that has been down for too long is ignored, and has to catch up from a snapshot when it returns.
 */
import { ABSENT_REPLICA_MS } from '../limits.js';
import type { PartitionHeartbeat } from '../roles/node-heartbeat.js';

type Condition = Pick<PartitionHeartbeat, 'isBlocked' | 'isHistoryFailing'>;

interface Bound extends Condition {
  readonly position: number;
  readonly heardMs: number;
}

export class ReplicaCompactionBounds {
  #bounds = new Map<number, Bound>();

  /**
   * Creates the tracker of the log positions that the other replicas still need.
   * @param others the node IDs of the other replicas
   */
  constructor(
    others: readonly number[],
    nowMs: number,
    private readonly timeoutMs = ABSENT_REPLICA_MS,
  ) {
    this.setReplicas(others, nowMs);
  }

  /**
   * Sets the node IDs of the other replicas. A new replica needs the whole log until its first heartbeat, and an omitted replica
   * needs nothing.
   */
  setReplicas(others: readonly number[], nowMs: number): void {
    const unheard = { position: 0, heardMs: nowMs };
    this.#bounds = new Map(others.map((nodeId) => [nodeId, this.#bounds.get(nodeId) ?? unheard]));
  }

  /**
   * Notes the position from which a replica needs the log, according to its heartbeat.
   * @param position undefined if the heartbeat names none, in which case the replica needs the whole log
   */
  heard(nodeId: number, position: number | undefined, nowMs: number, condition: Condition = {}): void {
    if (this.#bounds.has(nodeId))
      this.#bounds.set(nodeId, { ...condition, position: position ?? 0, heardMs: nowMs });
  }

  current(nowMs: number): readonly Bound[] {
    return [...this.#bounds.values()].filter(({ heardMs }) => nowMs - heardMs < this.timeoutMs);
  }

  /** Returns the lowest position that another replica needs; infinite if all of them have been down for too long. */
  lowestPosition(nowMs: number): number {
    return Math.min(...this.current(nowMs).map(({ position }) => position));
  }
}
