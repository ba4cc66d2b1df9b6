/** The recent outcomes of each job type, its next retry, and its workers on all gateways. */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { date, flag, int64, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';

export const jobActivity = object({
  type: text,
  /**
   * The number of completed jobs in each minute, up to the current minute. `failed` counts failures likewise, and a job may fail
   * several times.
   */
  completed: listOf(int64),
  failed: listOf(int64),
  /** When the first backoff ends. */
  nextRetryDate: nullable(date),
  /** The workers, ordered by name. A worker that has active jobs but neither polls nor streams is either at capacity or dead. */
  workers: listOf(object({ name: text, activeJobs: int64, isPolling: flag, isStreaming: flag })),
});

export type JobActivity = Result<typeof jobActivity>;
