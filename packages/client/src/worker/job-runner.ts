/**
 * Runs the handlers of a worker's jobs, and reports each outcome to the gateway. Invariants:
 * 1. At most `concurrency` handlers run at once, plus the extra capacity of the worker.
 * 2. If a handler throws, or its report is rejected as invalid, the job is failed, as a rule with one retry less.
 * 3. A report that fails for another reason never counts as a failure of the handler.
 */
import { GatewayError } from '../gateway-error.js';
import type { JobEnd, JobOutcome, JobSource } from '../instrumentation.js';
import type { JsonObject, Variables } from '../json-mapper.js';
import { WAITED_LEASE_SHARE, YIELD_TIMEOUT_MS } from '../limits.js';
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import { DEFAULT_RETRY_POLICY, type RetryPolicy } from '../retry-policy.js';
import { failureOf, JobContext, type JobFailure } from './job-context.js';
import type { JobGateway } from './job-gateway.js';
import { yieldOf } from './job-reference.js';
import type { JobWorkerSettings } from './job-worker-options.js';
import { LazyAbort } from './lazy-abort.js';
import { renewLease, restartLease } from './lease-renewal.js';
import { validated, type StandardSchema } from './standard-schema.js';
import { unreportedJobKeys, unreportedWarning } from './unreported-jobs.js';
import type { WorkerCapacity } from './worker-capacity.js';
import { workerJob } from './worker-job.js';

/** A job that the worker has accepted, with its lease and abort state. */
interface HeldJob {
  /** The job's index in the list of running jobs. */
  place: number;
  readonly job: ActivatedJob;
  /** The monotonic time of the activation or the last renewal. */
  leaseStartMs: number;
  /** Whether the periodic renewal of the job's lease has begun. */
  isRenewed?: true;
  /** Aborted when the job has ended, whatever its outcome. */
  readonly done: LazyAbort;
  /** The signal that is aborted when the job handler's result is no longer needed. */
  readonly useless: LazyAbort;
  /**
   * Set if the handler's report of the job's outcome, such as a completion, was rejected. The job is then failed with this
   * failure, unless the handler sends another report.
   */
  rejection?: JobFailure;
  /** The validated input and the output schema. This object is shared with the job's context. */
  readonly validation: { input?: JsonObject; readonly outputSchema: StandardSchema | undefined };
}

export class JobRunner {
  readonly #waiting: HeldJob[] = [];
  /**
   * The running jobs. This is an array because V8's `Set` keeps deleted entries alive for a while; see PassingValues in
   * @grevy/protocol.
   */
  readonly #running: HeldJob[] = [];
  /** The reason why unstarted jobs are yielded. Once it is set, no more jobs are started. */
  #abandonedFor: Error | undefined;
  /** The retry policy for reports, which retries for as long as the lease may last. */
  readonly #reportRetry: RetryPolicy;
  /** Whether to warn when a handler leaves its job unreported. It becomes false after the first warning. */
  #warnsIfUnreported: boolean;

  constructor(
    private readonly gateway: JobGateway,
    private readonly settings: JobWorkerSettings,
    private readonly capacity: WorkerCapacity,
  ) {
    this.#warnsIfUnreported = settings.warnIfUnreported && !settings.autoComplete;
    this.#reportRetry = {
      ...DEFAULT_RETRY_POLICY,
      maxAttempts: Number.POSITIVE_INFINITY,
      maxTotalMs: settings.timeoutMs,
    };
  }

  /**
   * Accepts jobs that have already been counted against the worker's capacity.
   * @param ageMs how long they have waited in a stream's buffer
   */
  accept(jobs: readonly ActivatedJob[], source: JobSource, ageMs = 0): void {
    const { runtime } = this.settings;
    this.settings.metrics.jobsActivated?.(jobs.length, source);
    for (const job of jobs) {
      const held: HeldJob = {
        place: -1,
        job,
        leaseStartMs: runtime.monotonicMs() - ageMs,
        done: new LazyAbort(),
        useless: new LazyAbort(),
        validation: { outputSchema: this.settings.output },
      };
      if (this.#abandonedFor !== undefined) {
        void this.#yieldJob(held, this.#abandonedFor);
        continue;
      }
      this.#waiting.push(held);
      // A job's lease is first renewed half a lease duration from now. If the job has already used up half of its lease, that
      // renewal would come too late, and another worker might have the job by then. The periodic renewal of such a job therefore
      // begins only after its lease has been restarted, just before its handler runs.
      if (ageMs < this.settings.timeoutMs / 2) this.#keepLease(held);
    }
    this.#startHandlers();
  }

  /**
   * Abandons all jobs. Unstarted jobs are yielded to the gateway, and the signals of running handlers are aborted.
   * @returns the jobs that were not finished
   */
  async abandon(reason: Error): Promise<readonly ActivatedJob[]> {
    const unstarted = this.yieldUnstarted(reason);
    const running = [...this.#running];
    for (const { useless, done } of running) {
      useless.abort(reason);
      done.abort();
    }
    return [...(await unstarted), ...running.map(({ job }) => job)];
  }

  /** Yields the jobs that wait for a handler, and returns them. Every job that arrives later is yielded too. */
  async yieldUnstarted(reason: Error): Promise<readonly ActivatedJob[]> {
    this.#abandonedFor = reason;
    const waiting = this.#waiting.splice(0);
    await Promise.all(waiting.map((held) => this.#yieldJob(held, reason)));
    return waiting.map(({ job }) => job);
  }

  #keepLease(held: HeldJob): void {
    if (this.settings.renewLeaseForMs <= 0 || held.isRenewed === true) return;
    held.isRenewed = true;
    void renewLease(
      held.job,
      this.gateway,
      this.settings,
      held.done.signal,
      (error) => held.useless.abort(error),
      () => (held.leaseStartMs = this.settings.runtime.monotonicMs()),
    );
  }

  #startHandlers(): void {
    while (this.#running.length < this.settings.concurrency + this.capacity.extra) {
      const held = this.#waiting.shift();
      if (held === undefined) return;
      held.place = this.#running.push(held) - 1;
      void this.#handle(held);
    }
  }

  /** Removes a job from the running jobs by moving the last job into its slot. */
  #ended(held: HeldJob): void {
    const last = this.#running.pop();
    if (last === undefined || last === held) return;
    last.place = held.place;
    this.#running[held.place] = last;
  }

  async #handle(held: HeldJob): Promise<void> {
    const { runtime } = this.settings;
    const startedMs = runtime.monotonicMs();
    if (this.#warnsIfUnreported) unreportedJobKeys.add(held.job.key);
    try {
      const outcome = await this.#outcomeOf(held);
      if (outcome === 'unreported') this.#warnOfUnreported(held);
      this.settings.metrics.jobsHandled?.(1, outcome, runtime.monotonicMs() - startedMs);
    } finally {
      unreportedJobKeys.delete(held.job.key);
      held.done.abort();
      this.#ended(held);
      this.capacity.release();
      this.#startHandlers();
    }
  }

  /**
   * Warns that a handler has not ended its job. This bypasses `onError`, because an application may leave jobs open on purpose.
   */
  #warnOfUnreported({ job, useless }: HeldJob): void {
    if (!this.#warnsIfUnreported || useless.aborted || !unreportedJobKeys.has(job.key)) return;
    this.#warnsIfUnreported = false;
    console.warn(unreportedWarning(job, this.settings.timeoutMs));
  }

  async #outcomeOf(held: HeldJob): Promise<JobOutcome> {
    const { job, useless, leaseStartMs } = held;
    const { runtime, timeoutMs } = this.settings;
    if (!useless.aborted && runtime.monotonicMs() - leaseStartMs > timeoutMs * WAITED_LEASE_SHARE.renewed) {
      if (!(await restartLease(job, this.gateway, this.settings, leaseStartMs))) return 'lost';
      this.#keepLease(held);
    }
    // The job's lease was lost before the handler began, so another worker may have the job.
    if (useless.aborted) return 'lost';
    let hasReturned = false;
    const onRejected = async (failure: JobFailure): Promise<void> => {
      if (held.rejection !== undefined) return;
      held.rejection = failure;
      // A handler may return without awaiting its report, so the rejection can arrive afterwards.
      if (hasReturned) await this.#failIfRejected(held, context);
    };
    const context = new JobContext(
      job,
      this.gateway,
      this.gateway.jsonMapper,
      this.#reportRetry,
      useless,
      onRejected,
      held.validation,
    );
    const { aroundJob } = this.gateway.tracing;
    const run = async (): Promise<JobEnd> => {
      const thrown = await this.#runHandler(held, context).finally(() => {
        hasReturned = true;
        return this.#failIfRejected(held, context);
      });
      return { outcome: context.outcome, ...thrown };
    };
    try {
      await (aroundJob === undefined ? run() : aroundJob.call(this.gateway.tracing, job, run));
      return context.outcome;
    } catch (error) {
      this.settings.onError(error, job);
      return context.outcome === 'unreported' ? 'lost' : context.outcome;
    }
  }

  async #failIfRejected({ job, rejection }: HeldJob, context: JobContext): Promise<void> {
    if (rejection === undefined || context.outcome !== 'unreported') return;
    await context.fail(rejection).catch((error: unknown) => {
      // Failing the job is rejected if the handler has already ended it directly through the client. That is not an error.
      const hasEnded =
        error instanceof GatewayError && ['NOT_FOUND', 'FAILED_PRECONDITION'].includes(error.code);
      if (!hasEnded) this.settings.onError(error, job);
    });
  }

  /**
   * Runs the handler and reports its outcome.
   * @returns the handler's error, if the job was failed for one
   * @throws the error that prevented the report
   */
  async #runHandler(held: HeldJob, context: JobContext): Promise<Pick<JobEnd, 'error'>> {
    const { job, useless } = held;
    const hasReported = (): boolean => context.outcome !== 'unreported' || held.rejection !== undefined;
    let result: unknown;
    try {
      const { input } = this.settings;
      if (input !== undefined) held.validation.input = await validated(input, context.variables, 'input');
      result = await this.settings.handler(workerJob(job), context);
    } catch (error) {
      // The job is not failed if the handler has already reported, or if its result is no longer needed.
      if (hasReported() || useless.aborted) throw error;
      this.settings.onError(error, job);
      await context.fail(failureOf(error));
      return { error };
    }
    if (!this.settings.autoComplete || hasReported()) return {};
    if (useless.aborted) useless.signal.throwIfAborted();
    await context.complete(isVariables(result) ? result : undefined);
    return {};
  }

  /**
   * Yields a job with its retries unchanged, so that it can be activated again at once. If this fails, the job waits for its
   * lease to end.
   */
  async #yieldJob({ job, done, useless, leaseStartMs }: HeldJob, reason: Error): Promise<void> {
    done.abort();
    const { runtime, timeoutMs } = this.settings;
    // Once the lease is over, another worker may have the job, and a yield would take it away from that worker.
    const isLost =
      useless.aborted || runtime.monotonicMs() - leaseStartMs > timeoutMs * WAITED_LEASE_SHARE.abandoned;
    try {
      if (!isLost)
        await this.gateway.failJob(yieldOf(job, reason.message), {
          timeoutMs: YIELD_TIMEOUT_MS,
          retry: false,
        });
    } catch (error) {
      this.settings.onError(error, job);
    }
    this.capacity.release();
  }
}

function isVariables(result: unknown): result is Variables {
  return typeof result === 'string' || (typeof result === 'object' && result !== null);
}
