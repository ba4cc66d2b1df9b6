/** Replaces the job policies with those of the engine's state. */
import { PRESENT, type Restoring } from '../../restoring/restoring.js';
import { putJobPolicy, putRateWindow } from './projection.js';
import type { JobPolicyTables } from './row.js';

export const JOB_POLICY_RESTORING: Restoring<JobPolicyTables> = {
  fromState: ({ tables, running, partitionId }) => {
    tables.statements.add('DELETE FROM jobPolicies WHERE partition = ?', partitionId);
    for (const { value } of running.jobPolicies) putJobPolicy(tables, partitionId, value);
    for (const permits of running.permitLedgers) putRateWindow(tables, permits);
  },
  olderRows: { jobPolicies: PRESENT, rateWindows: PRESENT },
};
