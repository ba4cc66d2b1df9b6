/**
 * Takes the jobs that the gateway pushes (StreamActivatedJobs; spec 01 §4.3), and registers anew whenever the
 * stream ends: by an error, by the gateway's end, by its own lifetime.
 *
 * Invariant: nothing is read while the worker has no capacity. What arrives then stays in the connection, and the gateway
 * gives further jobs to other workers once that is full.
 */
import { sleep } from '@grevy/runtime/sleep';
import { GatewayError } from '../gateway-error.js';
import { QUIET_STREAM_MS, READ_AHEAD_MS, STABLE_STREAM_MS } from '../limits.js';
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import { BufferAge } from './buffer-age.js';
import type { JobGateway } from './job-gateway.js';
import type { JobWorkerSettings } from './job-worker-options.js';
import type { WorkerCapacity } from './worker-capacity.js';

export class JobStream {
  #isSupported = true;
  /** Decays exponentially from the time of the last job on. */
  #recent = { jobs: 0, atMs: 0 };

  constructor(
    private readonly gateway: JobGateway,
    private readonly settings: JobWorkerSettings,
    private readonly capacity: WorkerCapacity,
    private readonly stopped: AbortSignal,
    private readonly accept: (job: ActivatedJob, ageMs: number) => void,
    /** There may be jobs now that no stream brings. */
    private readonly onGap: () => void,
    private readonly onEndOfQuiet: () => void,
  ) {}

  /** False once the gateway said that it has no streams. */
  get isSupported(): boolean {
    return this.#isSupported;
  }

  /** Ends when the worker is stopped, or the gateway has no streams. */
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
   * Polls may take the other half of the free capacity. A quiet stream reads little ahead, because its window would stay open
   * while they fill the worker.
   */
  readonly #readAhead = (): number =>
    Math.floor(Math.min(this.capacity.free / 2, this.#recentJobs(this.settings.runtime.monotonicMs())));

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
      // Checked and taken without a pause in between, in which a poll could reserve the last place.
      while (this.capacity.free < 1) await this.capacity.changed();
      this.capacity.take();
      const atMs = runtime.monotonicMs();
      if (atMs - this.#recent.atMs > QUIET_STREAM_MS) this.onEndOfQuiet();
      this.#recent = { jobs: this.#recentJobs(atMs) + 1, atMs };
      this.accept(job, age.ofLastJobMs);
      if (this.capacity.free > 0) continue;
      while (this.capacity.free < 1) await this.capacity.changed();
      // While nothing was read, jobs may have been left to the polls.
      this.onGap();
    }
  }
}

/** The stream has lasted as long as the worker wanted, or as long as its token was valid. */
function isEndOfLife(error: unknown): boolean {
  if (!(error instanceof GatewayError)) return false;
  const hasTokenExpired =
    error.code === 'UNAUTHENTICATED' && error.message.includes('of this stream has expired');
  return error.code === 'DEADLINE_EXCEEDED' || hasTokenExpired;
}
