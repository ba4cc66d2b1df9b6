/**
 * When a follower may try to lead. Pure: it is told what was heard, and the time.
 *
 * Trying too early costs an initial entry on the log, never a record: the log decides (ADR 35).
 */
import { CANDIDATE_STEP_MS, NO_LEADER_MS } from '../limits.js';

export interface LeaderFailureDetectorSettings {
  /** A leader that says nothing for so long hangs, or is cut off. */
  readonly electionTimeoutMs: number;
  /** Place among the replicas of the partition, 0 for the preferred leader: the later ones wait longer. */
  readonly rank: number;
  /** Node ids of the replicas in that order. Without them, the place of a leader that is gone is waited for as well. */
  readonly replicas?: readonly number[];
}

export class LeaderFailureDetector {
  /** Undefined until one was heard of. */
  #leader: { readonly nodeId: number; readonly epoch: number } | undefined;
  #heardMs: number;
  /** Since when it is known that nobody leads. */
  #goneSinceMs: number | undefined;
  /** Place among those who may try to lead. */
  #turn: number;

  constructor(
    private readonly settings: LeaderFailureDetectorSettings,
    nowMs: number,
  ) {
    this.#heardMs = nowMs;
    this.#turn = settings.rank;
  }

  get leaderId(): number | undefined {
    return this.#leader?.nodeId;
  }

  /** The highest epoch that was heard of; 0 before. */
  get epoch(): number {
    return this.#leader?.epoch ?? 0;
  }

  /** A heartbeat or an initial entry says who leads. One of an earlier epoch is out of date. */
  leads(nodeId: number, epoch: number, nowMs: number): void {
    if (epoch < this.epoch) return;
    // What has gone does not come back in the same epoch, but for a leader that was only slow.
    this.#leader = { nodeId, epoch };
    this.#heardMs = nowMs;
    this.#goneSinceMs = undefined;
    this.#turn = this.settings.rank;
  }

  /** The process of a broker has ended. */
  gone(nodeId: number, nowMs: number): void {
    if (nodeId === this.leaderId) this.#goneSinceMs ??= nowMs;
  }

  /**
   * The leader has given up its epoch, or has failed.
   * @param isNamed whether it has named this replica as the next leader; undefined when it has named none
   */
  steppedDown(nodeId: number, epoch: number, nowMs: number, isNamed?: boolean): void {
    if (nodeId !== this.leaderId || epoch < this.epoch) return;
    this.#goneSinceMs ??= nowMs;
    // The others wait: two that try at once only hold each other up.
    if (isNamed !== undefined) this.#turn = isNamed ? 0 : this.settings.rank + 1;
  }

  /** The time at which to try to lead, unless something is heard before. */
  get candidateAtMs(): number {
    const silenceMs = this.#leader === undefined ? NO_LEADER_MS : this.settings.electionTimeoutMs;
    const goneMs = Math.min(this.#goneSinceMs ?? Infinity, this.#heardMs + silenceMs);
    return goneMs + (this.#turn - this.#placesFreed) * CANDIDATE_STEP_MS;
  }

  /** Who is behind the leader that is gone moves up. */
  get #placesFreed(): number {
    const { replicas = [] } = this.settings;
    const place = this.leaderId === undefined ? -1 : replicas.indexOf(this.leaderId);
    return place >= 0 && place < this.settings.rank && this.#turn > 0 ? 1 : 0;
  }
}
