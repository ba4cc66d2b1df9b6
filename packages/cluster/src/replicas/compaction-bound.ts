/**
 * The position from which the log of a partition is still needed. Each replica reports its own, and the leader
 * compacts below the lowest.
 */
import type { Runtime } from '@grevy/protocol';
import type { Membership } from '../roles/membership.js';
import type { NodeHeartbeat } from '../roles/node-heartbeat.js';
import type { ReplicaSet } from '../roles/replica-set.js';
import type { ReplicaExporting } from './replica-exporting.js';
import { ReplicaCompactionBounds } from './replica-compaction-bounds.js';

export interface CompactionBoundOptions {
  readonly partitionId: number;
  readonly replicas: Pick<ReplicaSet, 'others' | 'onChange'>;
  readonly membership: Pick<Membership, 'onHeartbeat'>;
  readonly exporting: Pick<ReplicaExporting, 'ownPosition' | 'sharedPosition'>;
  /** From where on the next start would read the log, for the state alone. */
  readonly statePosition: () => number;
  readonly runtime: Runtime;
}

export class CompactionBound {
  readonly #options: CompactionBoundOptions;
  readonly #others: ReplicaCompactionBounds;
  readonly #stopListening: readonly (() => void)[];
  /** A backup reads all of it. */
  isBackedUp = false;

  constructor(options: CompactionBoundOptions) {
    this.#options = options;
    const { replicas, membership, runtime } = options;
    this.#others = new ReplicaCompactionBounds(replicas.others, runtime.monotonicMs());
    this.#stopListening = [
      membership.onHeartbeat((heartbeat) => this.#heard(heartbeat)),
      replicas.onChange(() => this.#others.setReplicas(replicas.others, runtime.monotonicMs())),
    ];
  }

  /** Of this replica: with its newest checkpoint, a start needs no snapshot. */
  get ownPosition(): number {
    const { statePosition, exporting } = this.#options;
    return Math.min(statePosition(), exporting.ownPosition + 1);
  }

  /** Of everybody, as the leader knows it. */
  get lowestPosition(): number {
    if (this.isBackedUp) return 0;
    const { exporting, runtime } = this.#options;
    return Math.min(
      this.ownPosition,
      exporting.sharedPosition + 1,
      this.#others.lowestPosition(runtime.monotonicMs()),
    );
  }

  close(): void {
    for (const stop of this.#stopListening) stop();
  }

  #heard({ nodeId, partitions }: NodeHeartbeat): void {
    const heartbeat = partitions.find(({ partitionId }) => partitionId === this.#options.partitionId);
    // A replica that has failed or is ineligible to lead reads nothing in the meantime, so it counts as down.
    if (
      heartbeat === undefined ||
      heartbeat.role === 'failed' ||
      (heartbeat.role === 'follower' && heartbeat.isUnhealthy === true)
    )
      return;
    this.#others.heard(nodeId, heartbeat.neededPosition, this.#options.runtime.monotonicMs());
  }
}
