/**
 * Tracks whether one partition has jobs for a group of similar long polls (ADR 28). The results of past job activations determine
 * a `SupplyState`. In addition, the gateway may send one more activation whenever it learns of new jobs. That permission is
 * stored apart from the state, so that a late response to an older activation cannot erase it.
 */
import { invariant } from '@grevy/protocol';

export type SupplyState =
  /** No jobs are known to be left, so each activation needs an announcement or a query result first. */
  | 'DRAINED'
  /**
   * The last batch was full, and has probably left jobs behind. Any number of activations may run at once, without waiting for an
   * announcement of new jobs.
   */
  | 'BACKLOGGED'
  /**
   * The last activation found no job, because another gateway took it or another tenant owns it. When the partition next
   * announces jobs, the gateway first asks whether they are still there before it sends an activation.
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

  /**
   * @param query a callback that asks the partition whether it has jobs. If the partition has some, the callback calls the method
   * `confirmed`.
   */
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

  /** If the partition has only announced new jobs, asks it whether they are still there instead of trusting the announcement. */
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

  /**
   * Returns whether the partition may have jobs, so that a job activation should be sent. If the partition has announced new
   * jobs, this call uses up that announcement, because each announcement justifies only one activation.
   */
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
