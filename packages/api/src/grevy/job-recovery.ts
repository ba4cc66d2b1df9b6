/** The requests that end the backoffs of jobs or release the jobs of a worker, and their result (spec 38 §5). */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { int64, key, text } from '../schema/scalars.js';
import { optional } from '../schema/schema.js';

const FILTER = { jobType: optional(text), processDefinitionId: optional(text), tenantId: optional(text) };

// The fields that select the jobs to retry. A misspelled field is rejected even if it is empty, because ignoring it would select
// more jobs.
const retryNowFields = object(
  { jobKey: optional(key), processInstanceKey: optional(key), ...FILTER },
  'refused',
);

const RETRY_NOW_FORMS = [
  object({ jobKey: key }),
  object({ processInstanceKey: key }),
  object({ ...FILTER, jobType: text }),
];

/**
 * The request that ends the retry backoff of jobs. It selects them by job key, by process instance key or by job type. OpenAPI
 * shows these as alternatives, and the gateway checks that a request uses exactly one.
 */
export const retryNowRequest: typeof retryNowFields = {
  ...retryNowFields,
  shape: (components) => ({ oneOf: RETRY_NOW_FORMS.map((form) => form.shape(components)) }),
};

/** If a release has `confirmedJobs`, it leaves every other job alone, and also a listed job that has another deadline by now. */
export const releaseJobsRequest = object(
  { worker: text, ...FILTER, confirmedJobs: optional(listOf(object({ jobKey: key, deadline: int64 }))) },
  'refused',
);

export const recoveredJobs = object({ count: int64 });

export type RecoveredJobs = Result<typeof recoveredJobs>;
