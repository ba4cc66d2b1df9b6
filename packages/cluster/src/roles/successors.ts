/** Chooses the successor that a leader names when it steps down: the running replica that has read furthest. */
import { HEARTBEAT_MS, IDLE_HEARTBEAT_MS } from '../limits.js';
import type { PartitionHeartbeat } from './node-heartbeat.js';

/** A replica whose heartbeat is overdue by this much is not chosen as the successor. */
const OVERDUE_MS = 2 * HEARTBEAT_MS;

interface Replica {
  readonly entry: number;
  /** The latest time at which the replica's next heartbeat is expected. */
  readonly dueMs: number;
}

export class Successors {
  readonly #followers = new Map<number, Replica>();

  heard(
    nodeId: number,
    { role, entry, isUnhealthy = false }: PartitionHeartbeat,
    isIdle: boolean,
    nowMs: number,
  ): void {
    const dueMs = nowMs + (isIdle ? IDLE_HEARTBEAT_MS : HEARTBEAT_MS);
    if (role === 'follower' && !isUnhealthy) this.#followers.set(nodeId, { entry, dueMs });
    else this.#followers.delete(nodeId);
  }

  /** Returns the best successor, or undefined if no electable broker is running. */
  best(electable: readonly number[], nowMs: number): number | undefined {
    const [first] = [...this.#followers]
      .filter(([nodeId]) => electable.includes(nodeId))
      .filter(([, { dueMs }]) => nowMs - dueMs < OVERDUE_MS)
      .sort(([, one], [, other]) => other.entry - one.entry);
    return first?.[0];
  }
}
