/** The options of a job worker and their defaults. */
import type { Runtime } from '@grevy/protocol';
import { exponentialBackoffBy, type Backoff } from '../backoff.js';
import { errorOutput } from '../error-output.js';
import type { JobWorkerMetrics } from '../instrumentation.js';
import {
  DEFAULT_JOB_TIMEOUT_MS,
  DEFAULT_MAX_JOBS_ACTIVE,
  DEFAULT_POLL_INTERVAL_MS,
  DEFAULT_POLL_THRESHOLD,
  DEFAULT_STREAM_LIFETIME_MS,
} from '../limits.js';
import type { ActivatedJob, TenantFilter } from '@grevy/protocol/gateway-messages/client';
import type { JsonObject, Variables } from '../json-mapper.js';
import type { JobTypes } from '../typed/model-types.js';
import type { IfTyped, JobType } from '../typed/names.js';
import type { ExpectedResult, Extensible, Literal, Nothing, NotInferred } from '../typed/variables.js';
import type { JobContext } from './job-context.js';
import { checkedSchema, type StandardSchema } from './standard-schema.js';
import type { WorkerJob } from './worker-job.js';

/**
 * Handles a job: completes or fails it, through the context or a client. With `autoComplete`, the job is completed with
 * what the promise resolves to, an object or the JSON text of one, as its variables. A rejection fails the job with one
 * retry less.
 */
export type JobHandler<
  T extends string = string,
  Input = JobTypes<T>['input'],
  Output = JobTypes<T>['output'],
> = (job: WorkerJob, context: JobContext<T, Input, Output>) => Promise<HandlerResult<Output>>;

type HandlerResult<Output> = Variables extends Output ? unknown : Output | Nothing;

/**
 * The type of a job's variables. It comes from the worker's validation schema if there is one, and otherwise from the types
 * generated for the model.
 */
type Inferred<OfSchema, OfModel> = unknown extends OfSchema ? OfModel : NotInferred<OfSchema>;

type Resolving<Expected> = unknown extends Expected ? unknown : (...args: never) => Promise<Expected>;

/**
 * Keeps `openWorker` compatible with code that was written before it became generic. In a call of `openWorker`, `Use` has its
 * default, and this type adds no constraint. In an override, a mock or `Parameters<…>`, the compiler sets `Use` to `string`, and
 * this type becomes the plain `JobWorkerOptions`.
 */
export type PlainUnlessCalled<Use extends string> = (Record<string, JobWorkerOptions> & {
  call: unknown;
})[Use];

export interface JobWorkerOptions<
  T extends string = JobType,
  Input = JobTypes<T>['input'],
  Output = JobTypes<T>['output'],
  Result = HandlerResult<Output>,
> {
  readonly type: IfTyped<T, string>;
  readonly handler: ((
    job: WorkerJob,
    context: JobContext<
      NotInferred<T>,
      Inferred<Input, JobTypes<T>['input']>,
      Inferred<Output, JobTypes<T>['output']>
    >,
  ) => Promise<Result> | (Variables extends Output ? Promise<Literal> : never)) &
    NotInferred<Resolving<ExpectedResult<Result, Output, JobTypes<T>['input']>>>;
  /** Validates and converts the variables before the handler runs. Invalid ones raise an incident without retries. */
  readonly input?: StandardSchema<unknown, Input>;
  /**
   * Validates and converts the variables that a job is completed with. The schema may include more variables than the BPMN model
   * declares for the job.
   */
  readonly output?: StandardSchema<Output, unknown> &
    StandardSchema<unknown, IfTyped<Extensible<JobTypes<T>['output']>, unknown>>;
  readonly autoComplete?: boolean;
  /** Whether the first handler that returns without ending its job prints a warning; true by default. */
  readonly warnIfUnreported?: boolean;
  /** The worker's name, which appears in jobs and records. */
  readonly name?: string;
  /** How long a job is locked, in ms. */
  readonly timeoutMs?: number;
  /**
   * The total time, in ms, for which a job's lease is kept by renewing it every half `timeoutMs`. By default leases are not
   * renewed.
   */
  readonly renewLeaseForMs?: number;
  /**
   * Whether each job comes with a lease token, which the job's context sends when it completes or fails the job. That call is
   * rejected if the job has been activated again meanwhile. A job that has been leased once is never given to a worker without
   * this option.
   */
  readonly withLease?: boolean;
  /** The maximum number of jobs that the worker has at once, counting waiting and running jobs from both polls and the stream. */
  readonly maxJobsActive?: number;
  /** The maximum number of handlers that run at once. The default is `maxJobsActive`. */
  readonly concurrency?: number;
  /** Whether the gateway pushes new jobs over a stream. The worker still polls for jobs that existed before. */
  readonly stream?: boolean;
  /** The time after which the stream is reopened, in ms. */
  readonly streamLifetimeMs?: number;
  /** The pause after a poll that returned no job, in ms. While a stream is open, the pause grows according to `backoff`. */
  readonly pollIntervalMs?: number;
  /** The worker polls when its active jobs are at most this fraction of `maxJobsActive`. */
  readonly pollThreshold?: number;
  /** How long a poll waits for jobs at the gateway, in ms. If the worker uses a job stream, its polls do not wait. */
  readonly requestTimeoutMs?: number;
  readonly fetchVariables?: readonly IfTyped<
    JobTypes<T>['variableName'] | (keyof NotInferred<Input> & string),
    string
  >[];
  readonly tenantIds?: readonly string[];
  /** `ASSIGNED` takes the jobs of all tenants of the client's token, whatever `tenantIds` says. */
  readonly tenantFilter?: TenantFilter;
  /** Pause after a failed poll or a broken stream. */
  readonly backoff?: Backoff;
  /** Closes the worker when it is aborted, as `close()` does. */
  readonly signal?: AbortSignal;
  /**
   * Receives the errors that reach no caller: handler errors, failed polls, broken streams and failed reports. By default they
   * go to the client's `onError`, or without one to stderr.
   */
  readonly onError?: (error: unknown, job: ActivatedJob | undefined) => void;
  readonly metrics?: JobWorkerMetrics;
}

/** A worker's options with all defaults filled in. */
export interface JobWorkerSettings {
  readonly type: string;
  readonly handler: JobHandler;
  readonly input: StandardSchema<unknown, JsonObject> | undefined;
  readonly output: StandardSchema | undefined;
  readonly autoComplete: boolean;
  readonly warnIfUnreported: boolean;
  readonly name: string;
  readonly timeoutMs: number;
  readonly renewLeaseForMs: number;
  readonly withLease: boolean;
  readonly maxJobsActive: number;
  readonly concurrency: number;
  readonly hasStream: boolean;
  readonly streamLifetimeMs: number;
  readonly pollIntervalMs: number;
  /** The poll threshold as a number of jobs, whereas the option is a fraction. */
  readonly pollThreshold: number;
  readonly requestTimeoutMs: number | undefined;
  readonly fetchVariables: readonly string[] | undefined;
  readonly tenantIds: readonly string[] | undefined;
  readonly tenantFilter: TenantFilter | undefined;
  readonly backoff: Backoff;
  readonly onError: (error: unknown, job: ActivatedJob | undefined) => void;
  readonly metrics: JobWorkerMetrics;
  readonly runtime: Runtime;
}

/**
 * Validates a worker's options, and fills in the defaults.
 * @throws RangeError for an invalid numeric option
 */
export function workerSettings(options: JobWorkerOptions, runtime: Runtime): JobWorkerSettings {
  const maxJobsActive = atLeastOne('maxJobsActive', options.maxJobsActive ?? DEFAULT_MAX_JOBS_ACTIVE);
  const pollThreshold = Math.round(maxJobsActive * (options.pollThreshold ?? DEFAULT_POLL_THRESHOLD));
  return {
    type: options.type,
    handler: options.handler,
    input: checkedSchema('input', options.input),
    output: checkedSchema('output', options.output),
    autoComplete: options.autoComplete ?? false,
    warnIfUnreported: options.warnIfUnreported ?? true,
    name: options.name ?? 'default',
    timeoutMs: atLeastOne('timeoutMs', options.timeoutMs ?? DEFAULT_JOB_TIMEOUT_MS),
    renewLeaseForMs: options.renewLeaseForMs ?? 0,
    withLease: options.withLease ?? false,
    maxJobsActive,
    concurrency: atLeastOne('concurrency', options.concurrency ?? maxJobsActive),
    hasStream: options.stream ?? false,
    streamLifetimeMs: options.streamLifetimeMs ?? DEFAULT_STREAM_LIFETIME_MS,
    pollIntervalMs: options.pollIntervalMs ?? DEFAULT_POLL_INTERVAL_MS,
    pollThreshold: Math.min(pollThreshold, maxJobsActive - 1),
    requestTimeoutMs: options.requestTimeoutMs,
    fetchVariables: options.fetchVariables,
    tenantIds: options.tenantIds,
    tenantFilter: options.tenantFilter,
    backoff: options.backoff ?? exponentialBackoffBy(() => runtime.random()),
    onError: options.onError ?? errorOutput(runtime, `Worker for jobs of type '${options.type}'`),
    runtime,
    metrics: options.metrics ?? {},
  };
}

function atLeastOne(name: string, value: number): number {
  if (Number.isInteger(value) && value >= 1) return value;
  throw new RangeError(`Expected ${name} to be an integer of at least 1, but was ${value}`);
}
