/** Lists the job policies that a caller may see, and finds those that govern a job. */
import type { JobPolicy } from '@grevy/api';
import {
  type Access,
  governingJobPolicies,
  hasAccessToTenant,
  JOB_POLICY_PARTITION_ID,
  type JobPolicyScope,
  type PermitLedger,
  permittedIds,
} from '@grevy/protocol';
import type { JobPolicyRow } from '../entities/job-policies/row.js';
import { partitionOf } from '../retention/table-rule.js';
import { READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';

export interface JobPoliciesQuery {
  /** The job types whose policies are listed. The default is all types. */
  readonly jobTypes?: readonly string[] | undefined;
}

export interface ListedJobPolicy extends JobPolicyScope {
  readonly policy: JobPolicy;
  /**
   * The job activations that count against the policy's rate limit. Some of them may already be older than the limit's period.
   */
  readonly activations: PermitLedger['activations'];
}

/**
 * Either of these permissions allows reading a job policy. The second one allows replacing a policy, for which the caller has to
 * see its current fields.
 */
const PERMISSIONS = [READ_INSTANCES, 'PROCESS_DEFINITION.SUSPEND_PROCESS_INSTANCE'] as const;

export const JOB_POLICY_LIST: QueryDefinition<JobPoliciesQuery, readonly ListedJobPolicy[]> = {
  permission: 'of-each-kind',
  run: jobPolicies,
  merge: (query, shards) => shards.askPartition(JOB_POLICY_PARTITION_ID, query),
  mask: hasNoValues,
};

type PolicyColumns = JobPolicyScope & Pick<JobPolicyRow, 'policy'>;

const COLUMNS = 'jobType, tenantId, bpmnProcessId, elementId, policy';

function jobPolicies(
  database: Database,
  { jobTypes }: JobPoliciesQuery,
  access: Access,
): readonly ListedJobPolicy[] {
  const permitted = PERMISSIONS.map((permission) => permittedIds(access.permissions, permission));
  // A policy for a whole job type can govern any process, so the permission for any one process is enough to see it.
  const isVisible = ({ tenantId, bpmnProcessId }: JobPolicyScope) =>
    hasAccessToTenant(access, tenantId) &&
    permitted.some(
      (ids) => ids === undefined || (bpmnProcessId === '' ? ids.length > 0 : ids.includes(bpmnProcessId)),
    );
  return database
    .prepare<PolicyColumns & { activations: string | null }>(
      `SELECT ${COLUMNS}, activations FROM jobPolicies LEFT JOIN rateWindows USING (limitKey)
       WHERE partition = ${JOB_POLICY_PARTITION_ID} AND (?1 IS NULL OR jobType IN (SELECT value FROM json_each(?1)))
       ORDER BY jobType, tenantId, bpmnProcessId, elementId`,
    )
    .all(jobTypes === undefined ? null : JSON.stringify(jobTypes))
    .filter(isVisible)
    .map((row) => ({
      ...row,
      policy: policyOf(row),
      activations: JSON.parse(row.activations ?? '[]') as PermitLedger['activations'],
    }));
}

/** Returns the policies that govern a job, the narrowest first. */
export function policiesOfJob(database: Database, jobKey: number, jobType: string): readonly JobPolicy[] {
  const job = database
    .prepare<Omit<JobPolicyScope, 'jobType'> & { partition: number }>(
      `SELECT tenantId, processId AS bpmnProcessId, elementId, ${partitionOf('j.key')} AS partition
       FROM jobs j JOIN elements e ON e.id = j.element JOIN definitions d ON d.key = e.definition
       JOIN processes p ON p.id = d.process WHERE j.key = ?`,
    )
    .get(jobKey);
  if (job === undefined) return [];
  const candidates = database
    .prepare<PolicyColumns>(
      `SELECT ${COLUMNS} FROM jobPolicies WHERE jobType = ? AND partition = ? AND tenantId = ? AND bpmnProcessId IN ('', ?)`,
    )
    .all(jobType, job.partition, job.tenantId, job.bpmnProcessId);
  return governingJobPolicies(candidates, { ...job, jobType }).map(policyOf);
}

function policyOf({ policy }: PolicyColumns): JobPolicy {
  return JSON.parse(policy) as JobPolicy;
}
