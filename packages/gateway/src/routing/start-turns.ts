/**
 * Chooses the partition of a start that has no routing key (spec 01 §3.3). A steady, moderate stream of starts goes to one
 * partition at a time, so that the commands of its instances share appends while the other partitions rest. The turns follow the
 * wall clock, so all gateways agree. All other starts go round robin.
 */
import type { Runtime } from '@grevy/protocol';
import { START_TURNS } from '../limits.js';
import type { PartitionTable } from './partitions.js';
import { RoundRobin } from './round-robin.js';

const MINUTE_MS = 60_000;

export class StartTurns {
  readonly #roundRobin = new RoundRobin();
  #turn = 0;
  #starts = 0;
  /** The numbers of starts in the turns just before this one, without a gap. */
  #earlierStarts: readonly number[] = [];
  /** The number of starts that this turn's partition may get. */
  #share = 0;

  constructor(private readonly runtime: Pick<Runtime, 'now'>) {}

  next(table: PartitionTable): number {
    const { ids } = table;
    // Each partition gets the same number of turns in a minute.
    const turnMs = MINUTE_MS / (ids.length * Math.ceil(MINUTE_MS / START_TURNS.maxMs / ids.length));
    const turn = Math.floor(this.runtime.now() / turnMs);
    if (turn !== this.#turn) this.#begin(turn, turnMs);
    this.#starts += 1;
    const partitionId = this.#starts <= this.#share ? ids[turn % ids.length] : undefined;
    return partitionId !== undefined && table.isEligible(partitionId)
      ? partitionId
      : this.#roundRobin.next(table);
  }

  /** Notes how long a start has taken. A slow one shows that one partition may not be enough, and so ends the steady stream. */
  took(durationMs: number): void {
    if (durationMs > START_TURNS.slowStartMs) [this.#earlierStarts, this.#share] = [[], 0];
  }

  #begin(turn: number, turnMs: number): void {
    const { steadyTurns, burstFactor, maxPerSecond } = START_TURNS;
    this.#earlierStarts =
      turn === this.#turn + 1 ? [...this.#earlierStarts, this.#starts].slice(-steadyTurns) : [];
    const isSteady =
      this.#earlierStarts.length === steadyTurns && this.#starts <= (maxPerSecond * turnMs) / 1_000;
    this.#share = isSteady ? burstFactor * Math.min(...this.#earlierStarts) : 0;
    [this.#turn, this.#starts] = [turn, 0];
  }
}
