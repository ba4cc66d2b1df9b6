/** Whom a leader that resigns names as the next one: of the replicas that are there, the one that has read furthest. */
import { BEAT_MS } from '../limits.js';
import type { PartitionBeat } from './node-beat.js';

/** A replica that has missed so many beats is not named. */
const BEATS_MISSED = 3;

interface Replica {
  readonly entry: number;
  readonly heardMs: number;
}

export class Successors {
  readonly #followers = new Map<number, Replica>();

  heard(nodeId: number, { role, entry, isUnhealthy = false }: PartitionBeat, nowMs: number): void {
    if (role === 'follower' && !isUnhealthy) this.#followers.set(nodeId, { entry, heardMs: nowMs });
    else this.#followers.delete(nodeId);
  }

  /** Undefined when none is there. */
  best(nowMs: number): number | undefined {
    const [first] = [...this.#followers]
      .filter(([, { heardMs }]) => nowMs - heardMs < BEATS_MISSED * BEAT_MS)
      .sort(([, one], [, other]) => other.entry - one.entry);
    return first?.[0];
  }
}
