/**
 * Decides when a follower may try to become the leader. The class is pure: the caller passes in the heartbeats and the time.
 * Trying too early is safe, because the log decides who leads. It only adds a new leader's initial entry to the log, and loses no
 * record (ADR 35).
 */
import {
  CANDIDATE_STEP_MS,
  ELECTION_BACKOFF,
  FIRST_LEADER_MS,
  LEADERLESS_MS,
  NO_LEADER_MS,
} from '../limits.js';
import type { ReplicaSet } from './replica-set.js';

export interface LeaderFailureDetectorSettings {
  /** A leader that is silent for this long is assumed to be hung or unreachable. */
  readonly electionTimeoutMs: number;
  /** The partition's replicas. The later a broker comes in `electable`, the longer it waits before it tries to lead. */
  readonly replicas: Pick<ReplicaSet, 'nodeId' | 'electable'>;
}

export class LeaderFailureDetector {
  /** The last known leader; undefined until a leader has been heard of. */
  #leader: { readonly nodeId: number; readonly epoch: number } | undefined;
  #heardMs: number;
  /** The time since which the partition is known to have no leader. */
  #goneSinceMs: number | undefined;
  /** Whether the leader has named this replica as its successor; undefined if the leader has named no successor. */
  #isNamed: boolean | undefined;
  #awaitsPreferredUntilMs = -Infinity;
  #backoff = { factor: 1, untilMs: -Infinity };

  constructor(
    private readonly settings: LeaderFailureDetectorSettings,
    nowMs: number,
  ) {
    this.#heardMs = nowMs;
  }

  get leaderId(): number | undefined {
    return this.#leader?.nodeId;
  }

  /** The highest known epoch; 0 if no leader has been heard of. */
  get epoch(): number {
    return this.#leader?.epoch ?? 0;
  }

  isLeaderless(nowMs: number): boolean {
    return nowMs - this.#heardMs >= LEADERLESS_MS;
  }

  /** Notes that the replica has read nothing yet, so the partition may never have had a leader. */
  startsEmpty(nowMs: number): void {
    this.#awaitsPreferredUntilMs = nowMs + FIRST_LEADER_MS;
  }

  /**
   * Notes that a broker is running. If that broker is the preferred leader of a new partition, this replica postpones its own
   * candidacy, so that the preferred leader can go first (ADR 35).
   */
  heardBroker(nodeId: number, nowMs: number): void {
    if (this.#leader !== undefined || nowMs >= this.#awaitsPreferredUntilMs) return;
    if (nodeId === this.settings.replicas.electable[0]) this.#heardMs = nowMs;
  }

  /** Notes the leader that a heartbeat or an initial entry names. A leader of an earlier epoch is ignored. */
  leads(nodeId: number, epoch: number, nowMs: number): void {
    if (epoch < this.epoch) return;
    // The leader is accepted even if it had been presumed dead in this epoch, because its message proves that it was only slow.
    this.#leader = { nodeId, epoch };
    this.#heardMs = nowMs;
    this.#goneSinceMs = undefined;
    this.#isNamed = undefined;
  }

  /** Notes that the process of a broker has ended. */
  gone(nodeId: number, nowMs: number): void {
    if (nodeId === this.leaderId) this.#goneSinceMs ??= nowMs;
  }

  /**
   * Notes that the leader has stepped down or failed.
   * @param isNamed whether the leader has named this replica as its successor; undefined if it has named none
   */
  steppedDown(nodeId: number, epoch: number, nowMs: number, isNamed?: boolean): void {
    if (nodeId !== this.leaderId || epoch < this.epoch) return;
    this.#goneSinceMs ??= nowMs;
    this.#isNamed = isNamed ?? this.#isNamed;
  }

  /**
   * Notes that this replica has lost the leadership, and raises its election timeout. The cause may be a slow command that
   * delayed this replica's heartbeats. The next leader has to process the same command, so this replica gives it more time, or
   * else that leader would be deposed too.
   */
  deposed(nowMs: number): void {
    const { multiplier, maxFactor, durationMs } = ELECTION_BACKOFF;
    const factor = Math.min(this.#backoffFactorAt(nowMs) * multiplier, maxFactor);
    this.#backoff = { factor, untilMs: nowMs + durationMs };
  }

  /**
   * The time at which this replica tries to lead, unless it hears of a leader first; infinite if the replica is not electable.
   */
  get candidateAtMs(): number {
    const { nodeId, electable } = this.settings.replicas;
    const rank = electable.indexOf(nodeId);
    if (rank < 0) return Infinity;
    const backoff = this.leaderId === nodeId ? 1 : this.#backoffFactorAt(this.#heardMs);
    const silenceMs = this.#leader === undefined ? NO_LEADER_MS : this.settings.electionTimeoutMs * backoff;
    const goneMs = Math.min(this.#goneSinceMs ?? Infinity, this.#heardMs + silenceMs);
    return goneMs + this.#turnOf(rank, electable) * CANDIDATE_STEP_MS;
  }

  #backoffFactorAt(timeMs: number): number {
    return timeMs < this.#backoff.untilMs ? this.#backoff.factor : 1;
  }

  /** Returns this replica's place in the order of candidates. */
  #turnOf(rank: number, electable: readonly number[]): number {
    if (this.#isNamed === true) return 0;
    // If the leader has named another replica as its successor, this replica moves back by one place, because two simultaneous
    // candidates only delay each other.
    const turn = this.#isNamed === false ? rank + 1 : rank;
    // If the lost leader comes before this replica in the order of candidates, this replica moves up by one place.
    return electable.slice(0, rank).some((nodeId) => nodeId === this.leaderId) ? turn - 1 : turn;
  }
}
