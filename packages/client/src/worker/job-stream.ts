/**
 * Receives the jobs that the gateway pushes (StreamActivatedJobs; spec 01 §4.3), and reopens the stream whenever it ends.
 *
 * Invariant: nothing is read while the worker has no capacity. Jobs then stay in the connection's buffer, and once that is full,
 * the gateway pushes to other workers.
 */
import { sleep } from '@grevy/runtime/sleep';
import { errorReasonOf } from '@grevy/protocol/error-reason';
import { GatewayError } from '../gateway-error.js';
import { QUIET_STREAM_MS, READ_AHEAD_MS, STABLE_STREAM_MS } from '../limits.js';
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import { BufferAge } from './buffer-age.js';
import type { JobGateway } from './job-gateway.js';
import type { JobWorkerSettings } from './job-worker-options.js';
import type { WorkerCapacity } from './worker-capacity.js';

export class JobStream {
  #isSupported = true;
  /** A count of recently received jobs, which decays exponentially from `atMs`, the time of the last job. */
  #recent = { jobs: 0, atMs: 0 };

  constructor(
    private readonly gateway: JobGateway,
    private readonly settings: JobWorkerSettings,
    private readonly capacity: WorkerCapacity,
    private readonly stopped: AbortSignal,
    private readonly accept: (job: ActivatedJob, ageMs: number) => void,
    /** Called when jobs may have been created that the stream will not deliver. */
    private readonly onGap: () => void,
    private readonly onEndOfQuiet: () => void,
  ) {}

  /** False once the gateway has reported that it does not support job streams. */
  get isSupported(): boolean {
    return this.#isSupported;
  }

  /** Keeps a stream open until the worker is stopped, or the gateway turns out not to support streams. */
  async run(): Promise<void> {
    const { runtime } = this.settings;
    let pauseMs = 0;
    while (!this.stopped.aborted) {
      const openedMs = runtime.monotonicMs();
      try {
        await this.#takeJobs();
        pauseMs = 0;
      } catch (error) {
        if (this.stopped.aborted) return;
        if (isEndOfLife(error) || runtime.monotonicMs() - openedMs >= STABLE_STREAM_MS) pauseMs = 0;
        if (!isEndOfLife(error)) this.settings.onError(error, undefined);
        if (error instanceof GatewayError && error.code === 'UNIMPLEMENTED') {
          this.#isSupported = false;
          this.onGap();
          return;
        }
      }
      pauseMs = this.settings.backoff(pauseMs);
      await sleep(runtime, pauseMs, this.stopped);
    }
  }

  /**
   * Returns how many jobs the stream may receive ahead of the worker. The limit is half of the worker's free capacity, because
   * polls may need the rest. It is also no more than the number of recently received jobs, because a flow-control window that was
   * granted too generously cannot be taken back.
   */
  readonly #readAhead = (): number =>
    Math.floor(Math.min(this.capacity.free / 2, this.#recentJobs(this.settings.runtime.monotonicMs())));

  /** A stopped worker does not wait for capacity, so that its stream ends at once. */
  get #isFull(): boolean {
    return this.capacity.free < 1 && !this.stopped.aborted;
  }

  #recentJobs(nowMs: number): number {
    return this.#recent.jobs * Math.exp((this.#recent.atMs - nowMs) / READ_AHEAD_MS);
  }

  async #takeJobs(): Promise<void> {
    const { type, name, timeoutMs, fetchVariables, tenantIds, tenantFilter, streamLifetimeMs } =
      this.settings;
    this.settings.metrics.streamOpened?.();
    this.onGap();
    const jobs = this.gateway.streamActivatedJobs(
      {
        type,
        worker: name,
        timeout: timeoutMs,
        ...(fetchVariables === undefined ? {} : { fetchVariable: fetchVariables }),
        ...(tenantIds === undefined ? {} : { tenantIds }),
        ...(tenantFilter === undefined ? {} : { tenantFilter }),
        ...(this.settings.withLease && { withLease: true }),
      },
      { signal: this.stopped, timeoutMs: streamLifetimeMs, readAhead: this.#readAhead },
    );
    const { runtime } = this.settings;
    const age = new BufferAge(runtime, this.stopped);
    for await (const job of age.observe(jobs)) {
      // Wait for a free job slot and take it. No `await` lies between the last check and `take`, so a concurrent poll cannot take
      // the slot first.
      while (this.#isFull) await this.capacity.changed();
      this.capacity.take();
      const atMs = runtime.monotonicMs();
      if (atMs - this.#recent.atMs > QUIET_STREAM_MS) this.onEndOfQuiet();
      this.#recent = { jobs: this.#recentJobs(atMs) + 1, atMs };
      this.accept(job, age.ofLastJobMs);
      if (this.capacity.free > 0) continue;
      while (this.#isFull) await this.capacity.changed();
      // The worker was full and did not read the stream. Jobs that the gateway could not push in that time can only be found by a
      // poll.
      this.onGap();
    }
  }
}

/** Whether the stream has ended because its configured lifetime or its token has expired. */
function isEndOfLife(error: unknown): boolean {
  if (!(error instanceof GatewayError)) return false;
  return error.code === 'DEADLINE_EXCEEDED' || errorReasonOf(error.description)?.kind === 'TOKEN_EXPIRED';
}
