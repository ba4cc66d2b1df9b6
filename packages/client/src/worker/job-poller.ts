/**
 * Polls for jobs of one type, with at most one poll open (spec 02 §3.3).
 * Without a job stream, each poll waits at the gateway for jobs.
 * With a stream, polls only collect the jobs that were not pushed. Such a poll returns at once, so that it does not tie up the
 * worker's capacity. The poller backs off while polls find nothing.
 */
import { sleep } from '@grevy/runtime/sleep';
import { GatewayError } from '../gateway-error.js';
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import type { JobGateway } from './job-gateway.js';
import type { JobWorkerSettings } from './job-worker-options.js';
import type { WorkerCapacity } from './worker-capacity.js';

const NO_WAITING = -1;

/**
 * The fraction of the worker's free capacity that a poll may reserve while a job stream is open. If polls reserved all of it, the
 * stream could accept no jobs. The gateway would return those jobs to the queue, and the worker would keep getting them by
 * polling.
 */
const SHARE_BESIDE_STREAM = 0.5;

export class JobPoller {
  #pauseMs: number;
  #resting = new AbortController();
  /**
   * Whether the worker has a job stream, the last poll returned all the jobs that it asked for, and there is still free capacity.
   * If so, the worker polls again without waiting for its active jobs to drop to `pollThreshold`.
   */
  #isFillingUp = false;

  constructor(
    private readonly gateway: JobGateway,
    private readonly settings: JobWorkerSettings,
    private readonly capacity: WorkerCapacity,
    private readonly stopped: AbortSignal,
    private readonly isStreaming: () => boolean,
    private readonly accept: (jobs: readonly ActivatedJob[]) => void,
  ) {
    this.#pauseMs = settings.pollIntervalMs;
    stopped.addEventListener('abort', () => this.#resting.abort(), { once: true });
  }

  /** Polls until the worker is stopped. */
  async run(): Promise<void> {
    while (!this.stopped.aborted) {
      if (!this.#wantsJobs) {
        await this.capacity.changed();
        continue;
      }
      if (!(await this.#pollOnce())) await this.#rest();
    }
  }

  /** Resets the poll backoff and wakes the poller, because there may be jobs that the stream will not deliver. */
  nudge(): void {
    this.#pauseMs = this.settings.pollIntervalMs;
    this.wake();
  }

  /** Ends the poller's current pause. Unlike `nudge`, this does not reset the backoff. */
  wake(): void {
    this.#resting.abort();
  }

  get #wantsJobs(): boolean {
    const { active, free, extra } = this.capacity;
    return (active <= this.settings.pollThreshold + extra || this.#isFillingUp) && free > 0;
  }

  /** Polls once, and returns whether the next poll should follow immediately. */
  async #pollOnce(): Promise<boolean> {
    try {
      const count = await this.#poll();
      if (count > 0) {
        this.#pauseMs = this.settings.pollIntervalMs;
        return true;
      }
      this.#pauseMs = this.isStreaming()
        ? this.settings.backoff(this.#pauseMs)
        : this.settings.pollIntervalMs;
    } catch (error) {
      if (this.stopped.aborted) return false;
      // Back-pressure is not reported as an error, because the worker polls again anyway.
      if (!(error instanceof GatewayError && error.code === 'RESOURCE_EXHAUSTED')) {
        this.settings.onError(error, undefined);
      }
      this.#pauseMs = this.settings.backoff(this.#pauseMs);
    }
    return false;
  }

  async #poll(): Promise<number> {
    const { type, name, timeoutMs, fetchVariables, tenantIds, tenantFilter } = this.settings;
    const requestTimeoutMs = this.isStreaming() ? NO_WAITING : this.settings.requestTimeoutMs;
    const asked = this.capacity.reserve(this.isStreaming() ? SHARE_BESIDE_STREAM : 1);
    let count = 0;
    try {
      const answers = this.gateway.activateJobs(
        {
          type,
          worker: name,
          timeout: timeoutMs,
          maxJobsToActivate: asked,
          ...(requestTimeoutMs === undefined ? {} : { requestTimeout: requestTimeoutMs }),
          ...(fetchVariables === undefined ? {} : { fetchVariable: fetchVariables }),
          ...(tenantIds === undefined ? {} : { tenantIds }),
          ...(tenantFilter === undefined ? {} : { tenantFilter }),
          ...(this.settings.withLease && { withLease: true }),
        },
        { signal: this.stopped },
      );
      for await (const { jobs } of answers) {
        this.capacity.takeReserved(jobs.length, Math.max(0, asked - count));
        count += jobs.length;
        this.accept(jobs);
      }
    } finally {
      this.capacity.releaseReserved(Math.max(0, asked - count));
      this.#isFillingUp = count >= asked && this.isStreaming() && this.capacity.free > 0;
    }
    return count;
  }

  async #rest(): Promise<void> {
    if (this.stopped.aborted) return;
    this.#resting = new AbortController();
    await sleep(this.settings.runtime, this.#pauseMs, this.#resting.signal);
  }
}
