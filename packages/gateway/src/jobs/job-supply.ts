/**
 * Tracks whether one partition has jobs for a set of polls that can get the same jobs (ADR 28).
 * The state comes from the responses to activations. A notice comes from an announcement or a query, and allows one activation.
 * They are kept separately because a notice may be newer than the response to an activation that is in flight.
 */
import { invariant } from '@grevy/protocol';

export type SupplyState =
  /** No jobs are known to be left, so each activation needs an announcement or a query result first. */
  | 'DRAINED'
  /** The last batch was full, so any number of rounds may activate at the same time without waiting for an announcement. */
  | 'BACKLOGGED'
  /**
   * The last activation found no job, because another gateway took it or another tenant owns it. A query must confirm each
   * announcement.
   */
  | 'CONTESTED';

/** The outcome of an activation. `full` means that more jobs may be waiting, and `partial` that the batch took the last ones. */
export type ActivationResult = 'full' | 'partial' | 'empty' | 'unreachable';

const NEXT_STATE: Readonly<Record<SupplyState, Readonly<Record<ActivationResult, SupplyState>>>> = {
  DRAINED: { full: 'BACKLOGGED', partial: 'DRAINED', empty: 'CONTESTED', unreachable: 'DRAINED' },
  // An empty batch is the normal end of a backlog, and does not mean that another gateway competes for the jobs.
  BACKLOGGED: { full: 'BACKLOGGED', partial: 'DRAINED', empty: 'DRAINED', unreachable: 'DRAINED' },
  CONTESTED: { full: 'BACKLOGGED', partial: 'DRAINED', empty: 'CONTESTED', unreachable: 'CONTESTED' },
};

type Notice = 'none' | 'announced' | 'confirmed';

export class JobSupply {
  #state: SupplyState = 'DRAINED';
  #notice: Notice = 'none';
  #mayHaveLastAttempts = false;

  /** @param query asks the partition whether it has jobs, and calls `confirmed` if it has */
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

  /** Discards an unconfirmed announcement, and queries the partition instead. */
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
