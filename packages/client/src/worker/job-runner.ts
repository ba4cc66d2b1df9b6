/**
 * Runs the handlers of a worker's jobs and reports how they ended.
 *
 * Invariants: at most `concurrency` handlers run; a handler that throws fails its job with one retry less; a report that
 * fails never counts as a failure of the handler.
 */
import type { JobOutcome, JobSource } from '../instrumentation.js';
import type { Variables } from '../json-mapper.js';
import { YIELD_TIMEOUT_MS } from '../limits.js';
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import { DEFAULT_RETRY_POLICY, type RetryPolicy } from '../retry-policy.js';
import { JobContext } from './job-context.js';
import { type JobGateway, referenceTo } from './job-gateway.js';
import type { JobWorkerSettings } from './job-worker-options.js';
import { LazyAbort } from './lazy-abort.js';
import { renewLease } from './lease-renewal.js';
import type { WorkerCapacity } from './worker-capacity.js';
import { workerJob } from './worker-job.js';

/** A job, and what ends when it does. */
interface HeldJob {
  /** Among the running ones. */
  place: number;
  readonly job: ActivatedJob;
  /** Aborted when the job is done, however. */
  readonly done: LazyAbort;
  /** Aborted when the handler's result is of no use any more. */
  readonly useless: LazyAbort;
}

export class JobRunner {
  readonly #waiting: HeldJob[] = [];
  /** A list, since a `Set` of V8 keeps what has left it alive for a while; see PassingValues in @grevy/protocol. */
  readonly #running: HeldJob[] = [];
  /** Why jobs are not begun any more. */
  #abandonedFor: Error | undefined;
  /** Reports are tried for as long as the lease may last. */
  readonly #reportRetry: RetryPolicy;

  constructor(
    private readonly gateway: JobGateway,
    private readonly settings: JobWorkerSettings,
    private readonly capacity: WorkerCapacity,
  ) {
    this.#reportRetry = {
      ...DEFAULT_RETRY_POLICY,
      maxAttempts: Number.POSITIVE_INFINITY,
      maxTotalMs: settings.timeoutMs,
    };
  }

  /** Takes jobs that the capacity counts already. */
  accept(jobs: readonly ActivatedJob[], source: JobSource): void {
    this.settings.metrics.jobsActivated?.(jobs.length, source);
    for (const job of jobs) {
      const held: HeldJob = { place: -1, job, done: new LazyAbort(), useless: new LazyAbort() };
      if (this.#abandonedFor !== undefined) {
        void this.#yieldJob(held, this.#abandonedFor);
        continue;
      }
      this.#waiting.push(held);
      if (this.settings.renewLeaseForMs > 0) {
        void renewLease(job, this.gateway, this.settings, held.done.signal, (error) =>
          held.useless.abort(error),
        );
      }
    }
    this.#startHandlers();
  }

  /**
   * Gives up all jobs: those that have not begun go back to the gateway, the others are told by their signals.
   * @returns the jobs that were not finished
   */
  async abandon(reason: Error): Promise<readonly ActivatedJob[]> {
    this.#abandonedFor = reason;
    const waiting = this.#waiting.splice(0);
    const running = [...this.#running];
    for (const { useless, done } of running) {
      useless.abort(reason);
      done.abort();
    }
    await Promise.all(waiting.map((held) => this.#yieldJob(held, reason)));
    return [...waiting, ...running].map(({ job }) => job);
  }

  #startHandlers(): void {
    while (this.#running.length < this.settings.concurrency) {
      const held = this.#waiting.shift();
      if (held === undefined) return;
      held.place = this.#running.push(held) - 1;
      void this.#handle(held);
    }
  }

  /** The last one takes its place. */
  #ended(held: HeldJob): void {
    const last = this.#running.pop();
    if (last === undefined || last === held) return;
    last.place = held.place;
    this.#running[held.place] = last;
  }

  async #handle(held: HeldJob): Promise<void> {
    const { runtime } = this.settings;
    const startedMs = runtime.monotonicMs();
    try {
      const outcome = await this.#outcomeOf(held);
      this.settings.metrics.jobsHandled?.(1, outcome, runtime.monotonicMs() - startedMs);
    } finally {
      held.done.abort();
      this.#ended(held);
      this.capacity.release();
      this.#startHandlers();
    }
  }

  async #outcomeOf({ job, useless }: HeldJob): Promise<JobOutcome> {
    // The lease was lost before the handler began: another worker has the job.
    if (useless.aborted) return 'lost';
    const context = new JobContext(job, this.gateway, this.gateway.jsonMapper, this.#reportRetry, useless);
    const { aroundJob } = this.gateway.tracing;
    const run = (): Promise<void> => this.#runHandler(job, context, useless);
    try {
      await (aroundJob === undefined ? run() : aroundJob.call(this.gateway.tracing, job, run));
      return context.outcome;
    } catch (error) {
      this.settings.onError(error, job);
      return context.outcome === 'unreported' ? 'lost' : context.outcome;
    }
  }

  /** @throws what kept a report from the gateway */
  async #runHandler(job: ActivatedJob, context: JobContext, useless: LazyAbort): Promise<void> {
    let result: unknown;
    try {
      result = await this.settings.handler(workerJob(job), context);
    } catch (error) {
      // A handler that throws after its report, or for nobody's good, has nothing to say about the job.
      if (context.outcome !== 'unreported' || useless.aborted) throw error;
      this.settings.onError(error, job);
      await context.fail({ errorMessage: errorText(error) });
      return;
    }
    if (!this.settings.autoComplete || context.outcome !== 'unreported') return;
    if (useless.aborted) useless.signal.throwIfAborted();
    await context.complete(isVariables(result) ? result : undefined);
  }

  /** The job can be activated at once, with all its retries. If that fails, it can be when its lease ends. */
  async #yieldJob({ job, done }: HeldJob, reason: Error): Promise<void> {
    done.abort();
    try {
      await this.gateway.failJob(
        { ...referenceTo(job), retries: job.retries, errorMessage: reason.message },
        { timeoutMs: YIELD_TIMEOUT_MS, retry: false },
      );
    } catch (error) {
      this.settings.onError(error, job);
    }
    this.capacity.release();
  }
}

function isVariables(result: unknown): result is Variables {
  return typeof result === 'string' || (typeof result === 'object' && result !== null);
}

function errorText(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
