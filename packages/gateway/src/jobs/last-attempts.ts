/**
 * Keeps apart the jobs whose next timeout raises an incident, so that one that crashes its worker takes no other with it (spec 38 §2).
 *
 * Invariant: a worker has at most one last attempt from this gateway. Other jobs wait for it only briefly, because it may hang.
 */
import type { Key, Runtime } from '@grevy/protocol';
import { HELD_JOB_CHECK_MS, LAST_ATTEMPT_HEAD_START_MS } from '../limits.js';
import type { HeldJob, HeldJobs } from './held-jobs.js';
import { type PollRequest, workerIdOf } from './poll.js';

/** A round calls it with the last attempt that it has delivered. */
export type HoldAlone = (jobKey: Key) => void;

export class LastAttempts {
  /** By `workerIdOf`. */
  readonly #held = new Map<string, { readonly job: HeldJob; readonly headStart: Promise<void> }>();
  /** The workers for which a round is running that may bring a last attempt. */
  readonly #asking = new Set<string>();
  #isClosed = false;

  constructor(
    private readonly heldJobs: HeldJobs,
    private readonly runtime: Runtime,
    private readonly onEnd: (jobType: string) => void,
  ) {}

  /** @param round gets undefined if it has to skip last attempts */
  async during<Result>(
    request: PollRequest,
    round: (holdAlone: HoldAlone | undefined) => Promise<Result>,
  ): Promise<Result> {
    const id = workerIdOf(request);
    const held = this.#held.get(id);
    if (held !== undefined) await held.headStart;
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
    for (const { job } of this.#held.values()) this.heldJobs.end(job);
  }

  #hold(id: string, jobKey: Key, { jobType, timeoutMs }: PollRequest): void {
    if (this.#isClosed) return;
    let endHeadStart: () => void;
    const headStart = new Promise<void>((resolve) => (endHeadStart = resolve));
    const check = (): void => {
      if (this.runtime.monotonicMs() - job.sinceMs >= LAST_ATTEMPT_HEAD_START_MS) endHeadStart();
      timer = this.runtime.after(HELD_JOB_CHECK_MS, check);
      void this.heldJobs.check([job]);
    };
    let timer = this.runtime.after(HELD_JOB_CHECK_MS, check);
    const job = this.heldJobs.watch(jobKey, timeoutMs, () => {
      timer.cancel();
      this.#held.delete(id);
      endHeadStart();
      if (!this.#isClosed) this.onEnd(jobType);
    });
    this.#held.set(id, { job, headStart });
  }
}
