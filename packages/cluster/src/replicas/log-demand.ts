/** From where on the log of a partition is still needed: what this replica tells the others, and what it lets go as the leader. */
import type { Runtime } from '@grevy/protocol';
import type { Membership } from '../roles/membership.js';
import type { NodeBeat } from '../roles/node-beat.js';
import type { ReplicaExporting } from './replica-exporting.js';
import { ReplicaNeeds } from './replica-needs.js';

export interface LogDemandOptions {
  readonly partitionId: number;
  /** Node ids of all replicas. */
  readonly replicas: readonly number[];
  readonly membership: Pick<Membership, 'nodeId' | 'onBeat'>;
  readonly exporting: Pick<ReplicaExporting, 'ownPosition' | 'sharedPosition'>;
  /** From where on the next start would read the log, for the state alone. */
  readonly statePosition: () => number;
  readonly runtime: Runtime;
}

export class LogDemand {
  readonly #options: LogDemandOptions;
  readonly #others: ReplicaNeeds;
  readonly #stopListening: () => void;
  /** A backup reads all of it. */
  isBackedUp = false;

  constructor(options: LogDemandOptions) {
    this.#options = options;
    const { replicas, membership, runtime } = options;
    const others = replicas.filter((nodeId) => nodeId !== membership.nodeId);
    this.#others = new ReplicaNeeds(others, runtime.monotonicMs());
    this.#stopListening = membership.onBeat((beat) => this.#heard(beat));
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
    this.#stopListening();
  }

  #heard({ nodeId, partitions }: NodeBeat): void {
    const beat = partitions.find(({ partitionId }) => partitionId === this.#options.partitionId);
    // One that has failed, or stands aside, reads nothing for as long as that takes: it is as good as away.
    if (
      beat === undefined ||
      beat.role === 'failed' ||
      (beat.role === 'follower' && beat.isUnhealthy === true)
    )
      return;
    this.#others.heard(nodeId, beat.neededPosition, this.#options.runtime.monotonicMs());
  }
}
