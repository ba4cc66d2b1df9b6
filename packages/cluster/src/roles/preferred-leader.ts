/**
 * Decides when a leader steps down for the preferred replica after a change of the cluster. Priorities change one step at a time,
 * so the leader waits for the partition's last step, and clients see at most one pause.
 */
import type { PartitionHeartbeat } from './node-heartbeat.js';
import type { ReplicaSet } from './replica-set.js';

export class PreferredLeader {
  #preferred: number | undefined;
  /** Whether a change has affected the partition, and the preferred replica has not led since. */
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
   * The leader calls this with a follower's heartbeat.
   * @returns whether to transfer the leadership to that follower, which is true once for each change
   */
  takeTransferTo(nodeId: number, { isCaughtUp, isUnhealthy }: PartitionHeartbeat): boolean {
    if (!this.#isTransferDue || nodeId !== this.#preferred || this.replicas.isChanging) return false;
    if (isCaughtUp !== true || isUnhealthy === true) return false;
    this.#isTransferDue = false;
    return true;
  }
}
