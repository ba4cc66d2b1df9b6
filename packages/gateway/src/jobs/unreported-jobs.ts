/**
 * Whether a worker behind a proxy is alive (ADR 156). The proxy reads the jobs and answers pings even if the worker is frozen, so
 * the only sign of life is a report: the worker completes or fails a job that was pushed to it, or throws an error for it.
 */
import type { Runtime } from '@grevy/protocol';
import { MAX_UNREPORTED_JOBS, MAX_UNREPORTED_MS } from '../limits.js';

export class UnreportedJobs {
  /** The number of jobs that were pushed to the worker since its last report. */
  #count = 0;
  #firstPushMs = 0;
  #lastPushMs = 0;

  constructor(
    private readonly leaseMs: number,
    private readonly runtime: Runtime,
  ) {}

  /**
   * Whether the worker has so many unreported jobs that others should be preferred. This is briefly true for a healthy worker
   * after a burst.
   */
  get isBehind(): boolean {
    return this.#count >= MAX_UNREPORTED_JOBS && !this.#haveTimedOut;
  }

  get isSilent(): boolean {
    return this.isBehind && this.runtime.monotonicMs() - this.#firstPushMs > MAX_UNREPORTED_MS;
  }

  pushed(): void {
    if (this.#haveTimedOut) this.#count = 0;
    this.#lastPushMs = this.runtime.monotonicMs();
    if (this.#count === 0) this.#firstPushMs = this.#lastPushMs;
    this.#count += 1;
  }

  reported(): void {
    this.#count = 0;
  }

  /**
   * Whether all jobs that were pushed to the worker have timed out. The worker then counts as responsive again, because it may
   * have completed them through another gateway.
   */
  get #haveTimedOut(): boolean {
    return this.runtime.monotonicMs() - this.#lastPushMs > this.leaseMs;
  }
}
