/**
 * The retention rules of job policies, which leave no history. The row that tracks a rate limit's time window is removed once no
 * policy refers to it.
 */
import { FIRST_PARTITION, type TableRules, WHILE_OPEN } from '../../retention/table-rule.js';
import type { JobPolicyTables } from './row.js';

export const JOB_POLICY_RETENTION: TableRules<JobPolicyTables> = {
  rateWindows: {
    partition: FIRST_PARTITION,
    expired: 'limitKey NOT IN (SELECT limitKey FROM jobPolicies)',
    retentionMs: 0,
  },
  jobPolicies: { ...WHILE_OPEN, partition: 'partition' },
};
