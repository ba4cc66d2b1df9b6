/** JOB_BATCH (spec 03 §8.16): activation of jobs by a worker. */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  STORED_ONLY,
  STORED_ONLY_SINCE_1_2,
  STORED_ONLY_SINCE_2_0,
  STORED_ONLY_SINCE_8_10,
  STORED_ONLY_SINCE_HARDENING,
} from '../schema/since.js';
import { job } from './job.js';

export const jobBatch = object((field) => ({
  type: field.identifier(),
  worker: field.identifier(''),
  /** Lock time in milliseconds. */
  timeout: field.long(-1),
  /** The number of jobs that the worker requested; -1 in the ACTIVATED event of a job push. */
  maxJobsToActivate: field.int(-1),
  /** The keys of the activated jobs, in the order of `jobs`. */
  jobKeys: field.keys(),
  /** The activated jobs with their deadline, worker and variables. Pushed jobs have no variables in this record. */
  jobs: field.listOf(job),
  /** Whether more jobs were available but did not fit into the maximum message size. */
  truncated: field.boolean(false),
  tenantIds: field.identifiers(),
  /** Names of the variables to fetch; empty for all. */
  variables: field.identifiers(STORED_ONLY),
  /**
   * Whether to fill `businessIds` and `rootProcessInstanceKeys`. Gateways ask for them, but a stored command below feature level
   * 4 does not.
   */
  fetchesBusinessIds: field.boolean(false, STORED_ONLY_SINCE_HARDENING),
  /**
   * The business ID of each job's process instance, in the order of `jobs`, or an empty string. The list is empty if no instance
   * has one.
   */
  businessIds: field.identifiers(STORED_ONLY_SINCE_HARDENING),
  /** The root process instance of each job, in the order of `jobs`. The list is empty if no job belongs to a called instance. */
  rootProcessInstanceKeys: field.keys(STORED_ONLY_SINCE_HARDENING),
  /** Whether each job gets a new lease token. */
  withLease: field.boolean(false, STORED_ONLY_SINCE_8_10),
  /**
   * How to treat a job on its last attempt, which gets an incident if it times out again (spec 38 §2). `ALONE` activates it in a
   * batch of its own, and `SKIPPED` leaves it out. `MIXED` treats it like any other job.
   */
  lastAttempts: field.enumeration(['MIXED', 'ALONE', 'SKIPPED'] as const, 'MIXED', STORED_ONLY_SINCE_1_2),
  /** Whether the batch consists of a single job on its last attempt, whose next timeout raises an incident. */
  isLastAttempt: field.boolean(false, STORED_ONLY_SINCE_1_2),
  /** Whether to fill `isDrained`. Gateways always set it. */
  reportsDrained: field.boolean(false, STORED_ONLY_SINCE_2_0),
  /** Whether the activation has left no job that the same request could get, which the size of a full batch does not show. */
  isDrained: field.boolean(false, STORED_ONLY_SINCE_2_0),
}));
export type JobBatchValue = Infer<typeof jobBatch>;

export const jobBatchIntents = {
  ACTIVATE: command(0),
  ACTIVATED: event(1),
} as const;
