/**
 * Decides when a leader steps down in favour of the preferred replica after the cluster was reconfigured. A reconfiguration
 * changes the replicas' priorities in several steps. The leader waits for the last one, so that clients see at most one
 * leadership transfer.
 */
import type { PartitionHeartbeat } from './node-heartbeat.js';
import type { ReplicaSet } from './replica-set.js';

export class PreferredLeader {
  #preferred: number | undefined;
  /**
   * Whether leadership should move to the preferred replica. This is set when a configuration change affects the partition, and
   * cleared once that replica leads.
   */
  #isTransferDue: boolean;

  constructor(private readonly replicas: Pick<ReplicaSet, 'electable' | 'isChanging'>) {
    [this.#preferred] = replicas.electable;
    this.#isTransferDue = replicas.isChanging;
  }

  configurationChanged(): void {
    const [preferred] = this.replicas.electable;
    this.#isTransferDue ||= this.replicas.isChanging || preferred !== this.#preferred;
    this.#preferred = preferred;
  }

  /** Notes which broker leads the partition, which may be this broker. */
  leads(nodeId: number): void {
    if (nodeId === this.#preferred && !this.replicas.isChanging) this.#isTransferDue = false;
  }

  /**
   * Decides from a follower's heartbeat whether the leader should transfer its leadership to that follower. It returns true at
   * most once after each change of the cluster's configuration.
   */
  takeTransferTo(nodeId: number, { isCaughtUp, isUnhealthy }: PartitionHeartbeat): boolean {
    if (!this.#isTransferDue || nodeId !== this.#preferred || this.replicas.isChanging) return false;
    if (isCaughtUp !== true || isUnhealthy === true) return false;
    this.#isTransferDue = false;
    return true;
  }
}
