/**
 * A worker for one job type. It polls and streams jobs within one shared limit, and passes them to a handler (spec 02 §3.3).
 *
 * The worker keeps retrying while the gateway is unreachable, and resumes when it is back.
 */
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import { sharedSignal, unlessAborted } from '../abort-signals.js';
import { YIELD_TIMEOUT_MS } from '../limits.js';
import { PLATFORM_RUNTIME } from '../platform-runtime.js';
import type { JobTypes } from '../typed/model-types.js';
import type { JobType } from '../typed/names.js';
import type { Literal } from '../typed/variables.js';
import { waitAtMost } from '../wait-at-most.js';
import type { JobGateway } from './job-gateway.js';
import { JobPoller } from './job-poller.js';
import { JobRunner } from './job-runner.js';
import { JobStream } from './job-stream.js';
import { workerSettings, type JobWorkerOptions, type JobWorkerSettings } from './job-worker-options.js';
import { WorkerCapacity } from './worker-capacity.js';

export interface CloseOptions {
  /** Jobs that are still unfinished after this many ms are abandoned. Without a deadline, closing waits for every job. */
  readonly deadlineMs?: number;
  /** Whether the jobs whose handlers have not started go back to the engine at once, instead of being handled. */
  readonly yieldUnstarted?: boolean;
}

/** A worker for one job type. Its type parameters serve only to type-check the options. */
export class JobWorker<
  T extends JobType = JobType,
  Input = JobTypes<T>['input'],
  Output = JobTypes<T>['output'],
  Result extends Literal = Literal,
> {
  readonly #settings: JobWorkerSettings;
  readonly #stopped = new AbortController();
  readonly #capacity: WorkerCapacity;
  readonly #runner: JobRunner;
  /** Resolves when the worker's poll and stream have ended, and their unread jobs are yielded. */
  readonly #intake: Promise<unknown>;
  readonly #gaveUp = new AbortController();
  readonly #unfinished: ActivatedJob[] = [];
  /** Resolves when the worker has ended. */
  readonly closed: Promise<void>;

  /** Creates the worker, which starts immediately. */
  constructor(gateway: JobGateway, options: JobWorkerOptions<T, Input, Output, Result>);
  constructor(gateway: JobGateway, options: JobWorkerOptions) {
    this.#settings = workerSettings(options, gateway.runtime ?? PLATFORM_RUNTIME);
    const { metrics, maxJobsActive } = this.#settings;
    this.#capacity = new WorkerCapacity(maxJobsActive, (active) => metrics.jobsActive?.(active));
    this.#runner = new JobRunner(gateway, this.#settings, this.#capacity);
    if (options.signal?.aborted === true) this.#stop();
    this.#intake = this.#takeJobs(gateway);
    this.closed = unlessAborted(this.#drain(), this.#gaveUp.signal).catch((error: unknown) => {
      if (!this.#gaveUp.signal.aborted) throw error;
    });
    const stop = (): void => this.#stop();
    sharedSignal(options.signal);
    options.signal?.addEventListener('abort', stop, { once: true });
    void this.closed.then(() => options.signal?.removeEventListener('abort', stop));
  }

  /** Jobs that the worker has, waiting or running. */
  get jobsActive(): number {
    return this.#capacity.active;
  }

  /** Raises the worker's limits on active and running jobs by `jobs`, for instance while some handlers hang. */
  setExtraCapacity(jobs: number): void {
    if (!Number.isInteger(jobs) || jobs < 0)
      throw new RangeError(`Expected the extra capacity to be an integer of at least 0, but was ${jobs}`);
    this.#capacity.extra = jobs;
    this.#capacity.wake();
  }

  /**
   * Stops taking jobs, and resolves when the worker's remaining jobs are handled and reported. Jobs that are still on their way
   * to the worker, or wait in the buffer of its stream, are yielded at once.
   *
   * At the deadline, unstarted jobs are yielded to the gateway. Running handlers have their signals aborted, and their jobs
   * become available when their leases end.
   * @returns the jobs that were not finished
   */
  async close({ deadlineMs, yieldUnstarted }: CloseOptions = {}): Promise<readonly ActivatedJob[]> {
    this.#stop();
    if (yieldUnstarted === true)
      this.#unfinished.push(...(await this.#runner.yieldUnstarted(new Error('The worker was closed'))));
    if (deadlineMs !== undefined) await this.#giveUpAfter(deadlineMs);
    await this.closed;
    return this.#unfinished;
  }

  async #giveUpAfter(deadlineMs: number): Promise<void> {
    const { runtime } = this.#settings;
    if (await waitAtMost(runtime, deadlineMs, this.closed)) return;
    const error = new Error(`The worker was closed, and the job was not finished within ${deadlineMs} ms`);
    const intake = waitAtMost(runtime, YIELD_TIMEOUT_MS, this.#intake);
    this.#unfinished.push(...(await this.#runner.abandon(error)));
    await intake;
    this.#gaveUp.abort();
  }

  #stop(): void {
    this.#stopped.abort();
    this.#capacity.wake();
  }

  async #drain(): Promise<void> {
    await this.#intake;
    while (this.#capacity.active > 0) await this.#capacity.changed();
  }

  #takeJobs(gateway: JobGateway): Promise<unknown> {
    const { signal } = this.#stopped;
    const runner = this.#runner;
    const stream = this.#settings.hasStream
      ? new JobStream(
          gateway,
          this.#settings,
          this.#capacity,
          signal,
          (job, ageMs) => runner.accept([job], 'stream', ageMs),
          () => poller.nudge(),
          () => poller.wake(),
        )
      : undefined;
    const poller = new JobPoller(
      gateway,
      this.#settings,
      this.#capacity,
      signal,
      () => stream?.isSupported ?? false,
      (jobs) => runner.accept(jobs, 'poll'),
    );
    return Promise.all([stream?.run(), poller.run()]);
  }
}
