/**
 * Decides when a leader gives way to the preferred replica after a change of the cluster. Priorities change one step at a time,
 * so it waits for the last step of the partition: clients then see one pause at most.
 */
import type { PartitionHeartbeat } from './node-heartbeat.js';
import type { ReplicaSet } from './replica-set.js';

export class PreferredLeader {
  #preferred: number | undefined;
  /** A change has concerned the partition, and the preferred replica has not led since. */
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

  /** Is told who leads, which may be this broker. */
  leads(nodeId: number): void {
    if (nodeId === this.#preferred && !this.replicas.isChanging) this.#isTransferDue = false;
  }

  /**
   * For the leader, with the heartbeat of a follower.
   * @returns whether to give way to it; that is true once for each change
   */
  takeTransferTo(nodeId: number, { isCaughtUp, isUnhealthy }: PartitionHeartbeat): boolean {
    if (!this.#isTransferDue || nodeId !== this.#preferred || this.replicas.isChanging) return false;
    if (isCaughtUp !== true || isUnhealthy === true) return false;
    this.#isTransferDue = false;
    return true;
  }
}
