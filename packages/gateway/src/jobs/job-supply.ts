/**
 * A gateway's knowledge of the jobs that one partition has for the polls of one scope (ADR 28).
 *
 * The state comes from the responses to activations. A notice comes from an announcement or a query, and entitles one round to an
 * activation. The two are separate because a notice may be newer than the response to an activation that is under way.
 */
import { invariant } from '@grevy/protocol';

export type SupplyState =
  /** No jobs are known to be left. Each activation needs a notice. */
  | 'DRAINED'
  /** The last batch was full, so any number of rounds may activate at the same time, without a notice. */
  | 'BACKLOGGED'
  /** The last notice led to no job, which another gateway took or another tenant owns. A query has to confirm each announcement. */
  | 'CONTESTED';

/** A batch is `full` if more jobs may wait behind it, and `partial` if it has taken the last ones. */
export type ActivationResult = 'full' | 'partial' | 'empty' | 'unreachable';

const NEXT_STATE: Readonly<Record<SupplyState, Readonly<Record<ActivationResult, SupplyState>>>> = {
  DRAINED: { full: 'BACKLOGGED', partial: 'DRAINED', empty: 'CONTESTED', unreachable: 'DRAINED' },
  // An empty batch is the ordinary end of a backlog, and no sign of a competitor.
  BACKLOGGED: { full: 'BACKLOGGED', partial: 'DRAINED', empty: 'DRAINED', unreachable: 'DRAINED' },
  CONTESTED: { full: 'BACKLOGGED', partial: 'DRAINED', empty: 'CONTESTED', unreachable: 'CONTESTED' },
};

type Notice = 'none' | 'announced' | 'confirmed';

export class JobSupply {
  #state: SupplyState = 'DRAINED';
  #notice: Notice = 'none';
  #mayHaveLastAttempts = false;

  /** @param query asks the partition, and calls `confirmed` later if it has jobs */
  constructor(private readonly query: () => void) {}

  get state(): SupplyState {
    return this.#state;
  }

  announced(): void {
    if (this.#notice !== 'none') return;
    if (this.#state === 'CONTESTED') this.query();
    else this.#become(this.#state, 'announced');
  }

  confirmed(): void {
    this.#become(this.#state, 'confirmed');
  }

  /** Replaces an unconfirmed notice by a query. */
  verifyAnnouncement(): void {
    if (this.#notice !== 'announced') return;
    this.#become(this.#state, 'none');
    this.query();
  }

  mayHaveJobs(takesLastAttempts: boolean): boolean {
    return (
      this.#notice !== 'none' ||
      this.#state === 'BACKLOGGED' ||
      (takesLastAttempts && this.#mayHaveLastAttempts)
    );
  }

  /** Consumes the notice, and returns whether the partition may have jobs. */
  claim(takesLastAttempts: boolean): boolean {
    const mayHaveJobs = this.mayHaveJobs(takesLastAttempts);
    this.#become(this.#state, 'none');
    if (takesLastAttempts) this.#mayHaveLastAttempts = false;
    return mayHaveJobs;
  }

  activated(result: ActivationResult): void {
    const next = NEXT_STATE[this.#state][result];
    if (next === 'CONTESTED') this.verifyAnnouncement();
    this.#become(next, this.#notice);
  }

  skippedLastAttempts(): void {
    this.#mayHaveLastAttempts = true;
  }

  #become(state: SupplyState, notice: Notice): void {
    invariant(
      state !== 'CONTESTED' || notice !== 'announced',
      'The announcements of a contested partition must be confirmed',
    );
    invariant(
      this.#notice !== 'confirmed' || notice !== 'announced',
      'An announcement must not replace a confirmed notice',
    );
    this.#state = state;
    this.#notice = notice;
  }
}
