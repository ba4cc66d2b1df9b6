/**
 * Decides when a leader returns the partition to the preferred replica after a restart, a failover or a late first start. The
 * class is pure: the caller passes in the heartbeats and the time.
 */
import { MAX_REBALANCE_BACKOFF, REBALANCE_SLOT_MS, REBALANCE_SILENCE_MS } from '../limits.js';
import { couldLead } from './could-lead.js';
import type { PartitionHeartbeat, Pauses } from './node-heartbeat.js';
import type { ReplicaSet } from './replica-set.js';

export interface AutoRebalanceOptions {
  readonly delayMs: number;
  readonly replicas: Pick<ReplicaSet, 'electable' | 'isClusterChanging' | 'partitionCount'>;
  /** Returns whether an operator has paused processing or exporting on this replica. */
  readonly pauses: () => Pauses;
}

/** How long the preferred replica has been healthy and in the same role. */
interface Streak {
  readonly member: string;
  readonly role: PartitionHeartbeat['role'];
  readonly sinceMs: number;
  readonly heardMs: number;
}

export class AutoRebalance {
  #streak: Streak | undefined;
  /**
   * The factor for the delay before the leadership returns to the preferred replica. It doubles with each such transfer, and is
   * reset once that replica has stayed the leader for a whole delay.
   */
  #backoff = 1;
  /**
   * Whether the preferred replica has never been the leader. In that case it gets the leadership without the usual delay. That
   * delay is meant for a replica that has just failed (ADR 35).
   */
  #isFirstTransferDue = false;

  constructor(private readonly options: AutoRebalanceOptions) {}

  /**
   * Notes that this replica starts with an empty state, and so replays the whole log. The preferred replica is assumed never to
   * have been the leader, until the replay shows otherwise.
   */
  startsEmpty(): void {
    this.#isFirstTransferDue = true;
  }

  /** Notes that a broker leads the partition, or has led it. */
  leads(nodeId: number): void {
    if (nodeId === this.options.replicas.electable[0]) this.#isFirstTransferDue = false;
  }

  /**
   * Restarts the delay before the leadership returns to the preferred replica. It is called when this replica becomes the leader,
   * so that the cluster has to be stable for the whole delay again.
   */
  restart(): void {
    this.#streak = undefined;
  }

  /**
   * Tracks how long the preferred replica has been healthy. It must be called for every heartbeat from another replica of the
   * partition.
   */
  heard(nodeId: number, member: string, heartbeat: PartitionHeartbeat, nowMs: number): void {
    if (nodeId !== this.options.replicas.electable[0]) return;
    const { role } = heartbeat;
    if (!couldLead(heartbeat, this.options.pauses()) || this.options.replicas.isClusterChanging) {
      this.#streak = undefined;
      return;
    }
    const last = this.#streak;
    const goesOn =
      last?.member === member && last.role === role && nowMs - last.heardMs < REBALANCE_SILENCE_MS;
    this.#streak = goesOn ? { ...last, heardMs: nowMs } : { member, role, sinceMs: nowMs, heardMs: nowMs };
    if (role === 'leader' && nowMs - this.#streak.sinceMs >= this.options.delayMs) this.#backoff = 1;
  }

  /**
   * Decides whether to transfer the leadership to this broker now, and if so records the attempt. The leader calls this right
   * after `heard`.
   */
  takeTransferTo(nodeId: number, partitionId: number, wallMs: number): boolean {
    const { replicas, delayMs } = this.options;
    const streak = this.#streak;
    if (nodeId !== replicas.electable[0] || streak?.role !== 'follower') return false;
    if (this.#isFirstTransferDue) {
      this.#isFirstTransferDue = false;
      return true;
    }
    if (streak.heardMs - streak.sinceMs < delayMs * this.#backoff) return false;
    if (!isTurnOf(partitionId, replicas.partitionCount, wallMs)) return false;
    this.#streak = undefined;
    this.#backoff = Math.min(2 * this.#backoff, MAX_REBALANCE_BACKOFF);
    return true;
  }
}

/**
 * Whether a partition may begin a leadership transfer now. Partitions get time slots by the wall clock, so their leaders need no
 * agreement. A transfer begins in the first third of a slot, which leaves time for the transfer itself and for clock skew.
 */
function isTurnOf(partitionId: number, partitionCount: number, wallMs: number): boolean {
  const intoSlotMs = (wallMs % (partitionCount * REBALANCE_SLOT_MS)) - (partitionId - 1) * REBALANCE_SLOT_MS;
  return intoSlotMs >= 0 && intoSlotMs < REBALANCE_SLOT_MS / 3;
}
