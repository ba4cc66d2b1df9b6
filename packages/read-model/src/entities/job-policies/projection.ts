/** Projects JOB_POLICY events, and the JOB_PERMIT events that show how much of a policy's rate limit is used. */
import { jobPolicyResult } from '@grevy/api';
import { type JobPermitValue, type JobPolicyValue, NO_KEY } from '@grevy/protocol';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';

export type JobPolicyEvents = 'JOB_POLICY' | 'JOB_PERMIT';

export function projectJobPolicies(tables: Tables): Projector<JobPolicyEvents> {
  return {
    JOB_POLICY: ({ intent, partitionId, value }) => {
      if (intent === 'CONFIGURED') return;
      if (intent === 'DELETED') deleteJobPolicy(tables, partitionId, value);
      else putJobPolicy(tables, partitionId, value);
      // Report all instances as changed, because a policy may change the reason why any of them is waiting.
      tables.changes.touchAll();
    },
    JOB_PERMIT: ({ intent, value }) => {
      if (intent === 'ALLOCATED') putRateWindow(tables, value);
    },
  };
}

export function putJobPolicy({ statements }: Tables, partitionId: number, value: JobPolicyValue): void {
  statements.add(
    `INSERT OR REPLACE INTO jobPolicies (jobType, partition, tenantId, bpmnProcessId, elementId, limitKey, isRestricting, policy)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?)`,
    ...primaryKeyOf(partitionId, value),
    value.limitKey,
    Number(value.paused || value.limitKey !== NO_KEY),
    JSON.stringify(jobPolicyResult(value)),
  );
}

export function putRateWindow(
  { statements }: Tables,
  { limitKey, ledger }: Pick<JobPermitValue, 'limitKey' | 'ledger'>,
): void {
  if (ledger.activations.length === 0) return;
  statements.add(
    'INSERT OR REPLACE INTO rateWindows (limitKey, activations) VALUES (?, ?)',
    limitKey,
    JSON.stringify(ledger.activations),
  );
}

function deleteJobPolicy({ statements }: Tables, partitionId: number, value: JobPolicyValue): void {
  statements.add(
    'DELETE FROM jobPolicies WHERE (jobType, partition, tenantId, bpmnProcessId, elementId) = (?, ?, ?, ?, ?)',
    ...primaryKeyOf(partitionId, value),
  );
}

function primaryKeyOf(partitionId: number, { jobType, tenantId, bpmnProcessId, elementId }: JobPolicyValue) {
  return [jobType, partitionId, tenantId, bpmnProcessId, elementId];
}
