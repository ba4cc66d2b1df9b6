/** JOB_BATCH (spec 03 §8.16): activation of jobs by a worker. */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  STORED_ONLY,
  STORED_ONLY_SINCE_1_2,
  STORED_ONLY_SINCE_8_10,
  STORED_ONLY_SINCE_HARDENING,
} from '../schema/since.js';
import { job } from './job.js';

export const jobBatch = object((field) => ({
  type: field.identifier(),
  worker: field.identifier(''),
  /** Lock time in milliseconds. */
  timeout: field.long(-1),
  /** Requested amount; -1 in the ACTIVATED event of a job push. */
  maxJobsToActivate: field.int(-1),
  /** Activated jobs, in the order of `jobs`. */
  jobKeys: field.keys(),
  /** Activated jobs with deadline, worker and collected variables (pushed jobs: no variables). */
  jobs: field.listOf(job),
  /** More jobs exist but did not fit the message size. */
  truncated: field.boolean(false),
  tenantIds: field.identifiers(),
  /** Names of the variables to fetch; empty for all. */
  variables: field.identifiers(STORED_ONLY),
  /** Whether to fill `businessIds` and `rootProcessInstanceKeys`. An older standalone gateway could not read a response that has them. */
  fetchesBusinessIds: field.boolean(false, STORED_ONLY_SINCE_HARDENING),
  /** Of the jobs' process instances, in the order of `jobs`, with an empty text for none. The list is empty if none has one. */
  businessIds: field.identifiers(STORED_ONLY_SINCE_HARDENING),
  /** In the order of `jobs`. The list is empty if no job belongs to a called instance. */
  rootProcessInstanceKeys: field.keys(STORED_ONLY_SINCE_HARDENING),
  /** Whether each job gets a new lease token. */
  withLease: field.boolean(false, STORED_ONLY_SINCE_8_10),
  /** How the poll takes jobs whose next timeout raises an incident (spec 38 §2). Only an older gateway has them `MIXED` with others. */
  lastAttempts: field.enumeration(['MIXED', 'ALONE', 'SKIPPED'] as const, 'MIXED', STORED_ONLY_SINCE_1_2),
  /** Whether the batch is one such job, which was activated `ALONE`. */
  isLastAttempt: field.boolean(false, STORED_ONLY_SINCE_1_2),
}));
export type JobBatchValue = Infer<typeof jobBatch>;

export const jobBatchIntents = {
  ACTIVATE: command(0),
  ACTIVATED: event(1),
} as const;
