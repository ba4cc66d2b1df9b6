/** Jobs, their failures and their results are removed with their process instance. */
import {
  PART_OF_INSTANCE,
  partitionOf,
  type TableRule,
  type TableRules,
} from '../../retention/table-rule.js';
import type { JobTables } from './row.js';

const OF_JOB: TableRule = {
  partition: partitionOf('job'),
  ofInstance: 'job IN (SELECT key FROM jobs WHERE instance = ?1)',
};

/** An older release removes jobs without knowing these tables, so their rows also expire when the job is gone. */
const ADDED_TO_JOB: TableRule = { ...OF_JOB, expired: 'NOT EXISTS (SELECT 1 FROM jobs WHERE key = job)' };

export const JOB_RETENTION: TableRules<JobTables> = {
  jobFailures: OF_JOB,
  jobPriorities: OF_JOB,
  leasedJobs: OF_JOB,
  listenerResults: ADDED_TO_JOB,
  uncaughtErrors: ADDED_TO_JOB,
  jobs: PART_OF_INSTANCE,
  jobActivations: { partition: null, kept: 'The table has one row for each job type.' },
};
