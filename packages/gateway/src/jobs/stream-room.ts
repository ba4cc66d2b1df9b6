/** How many waiting jobs a stream has room for. A stream states no capacity, so its worker's polls and pace decide (ADR 28). */
import { MAX_STREAM_WINDOW, SILENT_STREAM, STREAM_WINDOW_LEASE_SHARE } from '../limits.js';
import type { HeldJob } from './held-jobs.js';

export class StreamRoom {
  /** The unfinished jobs that the gateway has polled for the stream, each with the load that it has brought the worker to. */
  readonly jobs = new Map<HeldJob, number>();
  /** How many unfinished jobs the worker has from its own polls. */
  polledJobs = 0;
  /** What the worker's last poll has asked for. */
  maxJobs = Infinity;
  #window = 1;
  /** How many jobs the worker would finish in time at its last pace, even if it ran them one after the other. */
  #timelyJobs = Infinity;
  #lastChangeMs = 0;
  #suspectUntilMs = 0;

  constructor(readonly connection: object | undefined) {}

  get load(): number {
    return this.jobs.size + this.polledJobs;
  }

  /** Whether the worker has lately let a job time out, and so may hang. */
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

  /** @param job one of the stream, or of its worker's polls */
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
