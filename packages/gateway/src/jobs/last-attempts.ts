/**
 * A job is on its last attempt if its next timeout raises an incident. A job that crashes its worker makes the worker's other
 * jobs time out too, so last attempts are kept apart from each other (spec 38 §2).
 * Invariant: a worker holds at most one last attempt from this gateway. It still gets other jobs meanwhile, so that a hanging
 * last attempt does not block it.
 */
import type { Key, Runtime } from '@grevy/protocol';
import { HELD_JOB_CHECK_MS } from '../limits.js';
import type { HeldJob, HeldJobs } from './held-jobs.js';
import { type PollRequest, workerIdOf } from './poll.js';

/** Registers that a worker has received a job on its last attempt, which means that the job's next timeout raises an incident. */
export type HoldAlone = (jobKey: Key) => void;

export class LastAttempts {
  /**
   * The job that each worker holds on its last attempt, keyed by `workerIdOf`. On a last attempt, the next timeout raises an
   * incident.
   */
  readonly #held = new Map<string, HeldJob>();
  /**
   * The workers that are in the middle of a job activation which may fetch a last attempt (a job whose next timeout raises an
   * incident).
   */
  readonly #asking = new Set<string>();
  #isClosed = false;

  constructor(
    private readonly heldJobs: HeldJobs,
    private readonly runtime: Runtime,
    private readonly onEnd: (request: PollRequest) => void,
  ) {}

  isHeldBy(request: PollRequest): boolean {
    return this.#held.size > 0 && this.#held.has(workerIdOf(request));
  }

  /**
   * Whether an activation round that starts now may give the worker a job on its last attempt, which is a job whose next timeout
   * raises an incident.
   */
  isAllowedFor(request: PollRequest): boolean {
    return !this.isHeldBy(request) && !this.#asking.has(workerIdOf(request));
  }

  /**
   * Runs one round of job activation for a worker. A last attempt is a job whose next timeout raises an incident, and a worker
   * may hold only one such job. So only one of the worker's concurrent rounds is allowed to fetch a last attempt.
   * @param round runs the activation; its argument is undefined if it must not fetch a last attempt
   */
  async during<Result>(
    request: PollRequest,
    round: (holdAlone: HoldAlone | undefined) => Promise<Result>,
  ): Promise<Result> {
    const id = workerIdOf(request);
    if (this.#held.has(id) || this.#asking.has(id)) return round(undefined);
    this.#asking.add(id);
    try {
      return await round((jobKey) => this.#hold(id, jobKey, request));
    } finally {
      this.#asking.delete(id);
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const job of this.#held.values()) this.heldJobs.end(job);
  }

  #hold(id: string, jobKey: Key, request: PollRequest): void {
    if (this.#isClosed) return;
    const check = (): void => {
      timer = this.runtime.after(HELD_JOB_CHECK_MS, check);
      void this.heldJobs.check([job]);
    };
    let timer = this.runtime.after(HELD_JOB_CHECK_MS, check);
    const job = this.heldJobs.watch(jobKey, request.timeoutMs, () => {
      timer.cancel();
      this.#held.delete(id);
      if (!this.#isClosed) this.onEnd(request);
    });
    this.#held.set(id, job);
  }
}
