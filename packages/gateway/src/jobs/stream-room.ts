/**
 * Estimates how many more jobs a stream can take. A stream declares no capacity, so the estimate comes from its worker's polls
 * and speed (ADR 28).
 */
import { MAX_STREAM_WINDOW, SILENT_STREAM, STREAM_WINDOW_LEASE_SHARE } from '../limits.js';
import type { HeldJob } from './held-jobs.js';

export class StreamRoom {
  /**
   * The unfinished jobs that the gateway has activated for the job stream. The value is the worker's number of unfinished jobs
   * just after it received that job.
   */
  readonly jobs = new Map<HeldJob, number>();
  /** How many unfinished jobs the worker has from its own polls. */
  polledJobs = 0;
  /** The maximum number of jobs that the worker's last poll asked for. */
  maxJobs = Infinity;
  #window = 1;
  /**
   * How many jobs the worker could run one after the other and still finish well before they time out. It is estimated from the
   * worker's last job.
   */
  #timelyJobs = Infinity;
  #lastChangeMs = 0;
  #suspectUntilMs = 0;

  constructor(readonly connection: object | undefined) {}

  get load(): number {
    return this.jobs.size + this.polledJobs;
  }

  /** Whether the worker has recently let a job time out, which suggests that it hangs. */
  isSuspect(nowMs: number): boolean {
    return nowMs < this.#suspectUntilMs;
  }

  free(nowMs: number, isOnlyWorker: boolean): number {
    const isSilent = isOnlyWorker && nowMs - this.#lastChangeMs >= SILENT_STREAM.silenceMs;
    const probed = isSilent ? Math.min(this.load + 1, SILENT_STREAM.maxJobs, this.#timelyJobs) : 0;
    return Math.min(Math.max(this.#window, probed), this.maxJobs) - this.load;
  }

  add(job: HeldJob): void {
    this.jobs.set(job, this.load + 1);
    this.#lastChangeMs = job.sinceMs;
  }

  /**
   * Records the end of a job that the worker got from the stream or from its own polls. The stream's capacity is adjusted
   * according to how long the job took.
   */
  ended(job: HeldJob, isReported: boolean, nowMs: number): void {
    const heldMs = Math.max(nowMs - job.sinceMs, 1);
    const load = this.jobs.get(job);
    if (!this.jobs.delete(job)) this.polledJobs -= 1;
    this.#lastChangeMs = nowMs;
    const allowedMs = job.leaseMs * STREAM_WINDOW_LEASE_SHARE;
    if (!isReported && heldMs > allowedMs) {
      this.#suspectUntilMs = nowMs + job.leaseMs;
      this.#window = 1;
    } else if (load !== undefined) {
      this.#suspectUntilMs = 0;
      this.#timelyJobs = Math.max(Math.floor((load * allowedMs) / heldMs), 1);
      this.#window = Math.min(Math.max(this.#window, 2 * load), this.#timelyJobs, MAX_STREAM_WINDOW);
    }
  }
}
