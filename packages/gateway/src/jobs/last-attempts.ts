/**
 * Isolates last attempts, the jobs whose next timeout raises an incident, so that a job that crashes its worker does not fail
 * other such jobs with it (spec 38 §2).
 * Invariant: a worker holds at most one last attempt from this gateway. It still gets other jobs meanwhile, because the last
 * attempt may hang.
 */
import type { Key, Runtime } from '@grevy/protocol';
import { HELD_JOB_CHECK_MS } from '../limits.js';
import type { HeldJob, HeldJobs } from './held-jobs.js';
import { type PollRequest, workerIdOf } from './poll.js';

/** Registers that an activation round has delivered a job's last attempt to the worker. */
export type HoldAlone = (jobKey: Key) => void;

export class LastAttempts {
  /** The last attempt that each worker holds, keyed by `workerIdOf`. */
  readonly #held = new Map<string, HeldJob>();
  /** The workers that have a running activation round which is allowed to fetch a last attempt. */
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
   * Runs a round of job activation. A worker may hold only one last attempt (a job whose next timeout raises an incident), so
   * only one of its rounds at a time may fetch one.
   * @param round is called with undefined if it must skip last attempts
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
