/** Whom a leader that steps down names as the next one: of the replicas that are there, the one that has read furthest. */
import { HEARTBEAT_MS, IDLE_HEARTBEAT_MS } from '../limits.js';
import type { PartitionHeartbeat } from './node-heartbeat.js';

/** A replica whose next heartbeat is so late is not named. */
const OVERDUE_MS = 2 * HEARTBEAT_MS;

interface Replica {
  readonly entry: number;
  /** When its next heartbeat is expected at the latest. */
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

  /** Undefined when none of the electable brokers is there. */
  best(electable: readonly number[], nowMs: number): number | undefined {
    const [first] = [...this.#followers]
      .filter(([nodeId]) => electable.includes(nodeId))
      .filter(([, { dueMs }]) => nowMs - dueMs < OVERDUE_MS)
      .sort(([, one], [, other]) => other.entry - one.entry);
    return first?.[0];
  }
}
