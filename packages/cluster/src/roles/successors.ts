/** Whom a leader that steps down names as the next one: of the replicas that are there, the one that has read furthest. */
import { HEARTBEAT_MS } from '../limits.js';
import type { PartitionHeartbeat } from './node-heartbeat.js';

/** A replica that has missed so many heartbeats is not named. */
const HEARTBEATS_MISSED = 3;

interface Replica {
  readonly entry: number;
  readonly heardMs: number;
}

export class Successors {
  readonly #followers = new Map<number, Replica>();

  heard(nodeId: number, { role, entry, isUnhealthy = false }: PartitionHeartbeat, nowMs: number): void {
    if (role === 'follower' && !isUnhealthy) this.#followers.set(nodeId, { entry, heardMs: nowMs });
    else this.#followers.delete(nodeId);
  }

  /** Undefined when none of the electable brokers is there. */
  best(electable: readonly number[], nowMs: number): number | undefined {
    const [first] = [...this.#followers]
      .filter(([nodeId]) => electable.includes(nodeId))
      .filter(([, { heardMs }]) => nowMs - heardMs < HEARTBEATS_MISSED * HEARTBEAT_MS)
      .sort(([, one], [, other]) => other.entry - one.entry);
    return first?.[0];
  }
}
