/**
 * Adds the replicas of a worker thread to the heartbeats of their broker.
 *
 * Invariant: heartbeats include only recent reports of the thread. A thread that hangs therefore causes a failover after the
 * election timeout, and a thread that has exited causes one at once.
 */
import type { Runtime } from '@grevy/protocol';
import { SILENT_THREAD_MS } from '../limits.js';
import type { Membership } from '../roles/membership.js';
import type { PartitionHeartbeat } from '../roles/node-heartbeat.js';
import type { FromReplicas } from './replica-messages.js';

export class ThreadHeartbeats {
  #partitions: readonly PartitionHeartbeat[] = [];
  /** For each partition, the function that takes it out of the broker's heartbeats. */
  readonly #added = new Map<number, () => void>();
  #toldMs = 0;
  #hasEnded = false;

  constructor(
    private readonly membership: Pick<Membership, 'add' | 'announce'>,
    private readonly runtime: Pick<Runtime, 'monotonicMs'>,
  ) {}

  received({ partitions, hasChanged }: FromReplicas): void {
    this.#partitions = partitions;
    this.#toldMs = this.runtime.monotonicMs();
    for (const partitionId of this.#added.keys()) {
      if (!partitions.some((each) => each.partitionId === partitionId)) this.forget(partitionId);
    }
    for (const { partitionId } of partitions) {
      if (this.#added.has(partitionId)) continue;
      this.#added.set(
        partitionId,
        this.membership.add(partitionId, () => this.#heartbeatOf(partitionId)),
      );
    }
    if (hasChanged) this.membership.announce();
  }

  /** Removes a replica that has left the broker from the heartbeats. */
  forget(partitionId: number): void {
    this.#added.get(partitionId)?.();
    this.#added.delete(partitionId);
  }

  /** Notes that the thread has exited. Its remaining replicas are reported as failed from then on. */
  ended(): void {
    this.#hasEnded = true;
    if (this.#partitions.length > 0) this.membership.announce();
  }

  #heartbeatOf(partitionId: number): PartitionHeartbeat | undefined {
    const heartbeat = this.#partitions.find((each) => each.partitionId === partitionId);
    if (this.#hasEnded) return heartbeat && { ...heartbeat, role: 'failed' };
    return this.runtime.monotonicMs() - this.#toldMs < SILENT_THREAD_MS ? heartbeat : undefined;
  }
}
