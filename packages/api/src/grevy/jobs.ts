/** Open jobs by type, their workers, and the failures of a job. */
import { listOf, object } from '../schema/composites.js';
import { type Result, typedAs } from '../schema/result.js';
import { date, flag, int64, integer, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';
import { jobPolicy } from './job-policies.js';

export const jobTypeStatus = object({
  type: text,
  /** The number of jobs that are activatable or in a backoff. */
  waiting: int64,
  activated: int64,
  /** The number of jobs that have no retries left. */
  failed: int64,
  /** The date since which the oldest waiting job has waited, or null if no job waits. */
  oldestWaitingDate: nullable(date),
  /** When a worker last activated jobs of this type, or null if no worker has. */
  lastActivationDate: nullable(date),
  /**
   * The process of the oldest waiting job, or of any open job if none waits. One example suffices, because most job types belong
   * to a single element.
   */
  processDefinitionId: text,
  processDefinitionName: nullable(text),
  elementId: text,
  elementName: text,
  /** The tenant of the job that `processDefinitionId` and `elementId` describe. */
  tenantId: text,
});

export type JobTypeStatus = Result<typeof jobTypeStatus>;

export const jobBacklog = object({
  /** Why the jobs wait. WORKER means that a worker could activate them now, and LIMIT that a policy's `maxActive` is reached. */
  reason: typedAs<'WORKER' | 'BACKOFF' | 'PAUSE' | 'LIMIT' | 'RATE'>(text),
  /** The job policy whose pause, limit or rate keeps these jobs waiting. */
  policy: nullable(jobPolicy),
  /**
   * Whether the job policy currently allows no activation at all. If it allows some, these jobs wait because other jobs are ahead
   * of them in the queue.
   */
  isExhausted: flag,
  count: int64,
  /**
   * Since when the oldest of these jobs has waited. It is null for a backoff, and for jobs at the head of a queue that are old
   * only because of a policy.
   */
  oldestDate: nullable(date),
});

export type JobBacklog = Result<typeof jobBacklog>;

export const jobType = object({
  ...jobTypeStatus.fields,
  /** The waiting jobs by the reason for which they wait. */
  backlog: listOf(jobBacklog),
  /** The number of open job streams, which `workers` does not list. */
  streams: integer,
  /** A job type with a similar name that workers poll for while no worker polls for this type. */
  similarType: nullable(text),
  /** The number of workers that poll for `similarType`. */
  similarWorkers: integer,
  workers: listOf(object({ name: text, lastAskedDate: date, waitsUntilDate: date })),
  /**
   * The waiting jobs that no worker can get, because the workers lack the permission or the tenant. They are grouped by process.
   */
  unserved: listOf(
    object({
      processDefinitionId: text,
      processDefinitionName: nullable(text),
      tenantId: text,
      /** The element of one of the jobs. */
      elementId: text,
      elementName: text,
      waiting: int64,
      /** The permission that the workers lack on the process. Null if no worker polls for the tenant. */
      missingPermission: nullable(text),
    }),
  ),
});

export type JobType = Result<typeof jobType>;

export type Worker = JobType['workers'][number];

export const jobFailure = object({
  date,
  /** The position of the failure's record. */
  position: int64,
  /** The name of the worker, or null if it has no name. */
  worker: nullable(text),
  retriesLeft: integer,
  /** The beginning of the error message. */
  errorMessage: text,
});

export type JobFailure = Result<typeof jobFailure>;
