/**
 * Estimates how long a job has waited in the buffers of its job stream. If a fresh job has 30 s left until its deadline, a job
 * with 20 s left has waited for 10 s. Deadlines use the broker's clock, which can be changed, so the estimate is capped by the
 * time since the buffers were last empty.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import { BUFFER_CHECK_MS } from '../limits.js';

export class BufferAge {
  #deadline = 0;
  /**
   * The most time that any job so far had left when it was read: its deadline minus the local monotonic time. The job with the
   * most time left is assumed not to have waited in a buffer, and is the baseline for the other jobs.
   */
  #freshLeadMs = Number.NEGATIVE_INFINITY;
  #emptyAtMs = Number.NEGATIVE_INFINITY;
  /** The time since the last check that the worker has spent busy rather than waiting for the stream. */
  #busyMs = 0;
  #isBusy = false;
  #timer: Timer | undefined;

  /**
   * Creates the estimator of how long the jobs of one stream have waited in buffers.
   * @param stopped a signal that ends the periodic checks. Without it, their timer would keep the process alive if a closed
   * worker's handlers hang.
   */
  constructor(
    private readonly runtime: Runtime,
    private readonly stopped: AbortSignal,
  ) {}

  get ofLastJobMs(): number {
    return this.runtime.monotonicMs() - Math.max(this.#deadline - this.#freshLeadMs, this.#emptyAtMs);
  }

  read(job: ActivatedJob): void {
    this.#deadline = Number(job.deadline);
    this.#freshLeadMs = Math.max(this.#freshLeadMs, this.#deadline - this.runtime.monotonicMs());
  }

  /** Passes the jobs of the stream on, and observes when they are read. */
  async *observe(jobs: AsyncIterable<ActivatedJob>): AsyncGenerator<ActivatedJob> {
    this.#checkLater();
    try {
      for await (const job of jobs) {
        const readMs = this.runtime.monotonicMs();
        this.read(job);
        this.#isBusy = true;
        yield job;
        this.#isBusy = false;
        this.#busyMs += this.runtime.monotonicMs() - readMs;
      }
    } finally {
      this.#timer?.cancel();
    }
  }

  /** Schedules the next buffer check. A late timer means that the process was blocked, so jobs may have arrived unread. */
  #checkLater(): void {
    const startMs = this.runtime.monotonicMs();
    this.#busyMs = 0;
    this.#timer = this.runtime.after(BUFFER_CHECK_MS, () => {
      const lateMs = this.runtime.monotonicMs() - startMs - BUFFER_CHECK_MS;
      if (!this.#isBusy && this.#busyMs + lateMs < BUFFER_CHECK_MS / 2) this.#emptyAtMs = startMs;
      if (!this.stopped.aborted) this.#checkLater();
    });
  }
}
