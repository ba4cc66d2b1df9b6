/** JOB_POLICY, JOB_QUEUE and JOB_PERMIT events, and what the events of a job change for its policies (spec 38 §1). */
import { jobPolicyId, permitBalance, type JobPolicyValue, type JobValue, type Key } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import {
  hasLimit,
  isEmptyPolicy,
  jobQueue,
  queueIdOf,
  restrictsActivation,
  withHigherTotals,
  type JobPolicies,
} from '../state/job-policies.js';
import { NO_POLICY_STATE, type JobPolicyState } from '../state/job.js';
import type { Applier } from './applier.js';

export const jobPolicySet: Applier<'JOB_POLICY'> = ({ jobPolicies, partitionId }, key, policy) => {
  const previous = jobPolicies.delete(key, policy);
  if (previous?.limitKey !== policy.limitKey) deletePermits(jobPolicies, previous);
  jobPolicies.table.put(key, policy);
  if (hasLimit(policy)) {
    const balance =
      jobPolicies.accounts.get(policy.limitKey)?.balance ?? permitBalance.create({ partitionId });
    // The partition gives back the job permits that it has not used, because the policy's new limit may be lower.
    jobPolicies.accounts.put(policy.limitKey, {
      balance: { ...balance, settled: balance.granted },
      owesReport: true,
    });
  }
  updateQueue(jobPolicies, policy);
};

export const jobPolicyDeleted: Applier<'JOB_POLICY'> = ({ jobPolicies }, key, policy) => {
  deletePermits(jobPolicies, jobPolicies.delete(key, policy));
  updateQueue(jobPolicies, policy);
};

export const jobPolicyConfigured: Applier<'JOB_POLICY'> = ({ jobPolicies: { configured } }, _key, policy) => {
  if (isEmptyPolicy(policy)) configured.delete(jobPolicyId(policy));
  else configured.put(jobPolicyId(policy), policy);
};

function deletePermits({ accounts, ledgers }: JobPolicies, policy: JobPolicyValue | undefined): void {
  if (policy === undefined || !hasLimit(policy)) return;
  accounts.delete(policy.limitKey);
  ledgers.delete(policy.limitKey);
}

function updateQueue(policies: JobPolicies, { tenantId, jobType }: JobPolicyValue): void {
  const id = queueIdOf({ tenantId, jobType });
  const queue = policies.queues.get(id);
  const isRestricted = policies.ofType(id).some(restrictsActivation);
  if (isRestricted && queue?.isRestricted !== true)
    policies.queues.put(id, jobQueue.create({ tenantId, jobType }));
  else if (queue !== undefined) policies.queues.put(id, { ...queue, isRestricted });
  policies.changedQueueIds.add(id);
}

export const jobQueueFilled: Applier<'JOB_QUEUE'> = ({ jobs, jobPolicies }, _key, value) => {
  const { jobKeys, lastDeadline, lastJobKey, isFilled } = value;
  for (const key of jobKeys)
    jobs.update(key, (job) => ({ ...job, policyState: { ...job.policyState, isQueued: true } }));
  jobPolicies.queues.update(queueIdOf(value), (queue) => ({ ...queue, lastDeadline, lastJobKey, isFilled }));
};

export const jobQueueClosed: Applier<'JOB_QUEUE'> = ({ jobPolicies }, _key, value) => {
  jobPolicies.queues.delete(queueIdOf(value));
};

export const permitsReported: Applier<'JOB_PERMIT'> = ({ jobPolicies }, _key, { limitKey, balance }) => {
  jobPolicies.accounts.put(limitKey, { balance, owesReport: false });
};

export const permitsGranted: Applier<'JOB_PERMIT'> = ({ jobPolicies }, _key, grant) => {
  jobPolicies.accounts.update(grant.limitKey, ({ balance, owesReport }) => ({
    balance: withHigherTotals(balance, grant.balance),
    owesReport: owesReport || grant.requestsReply || grant.balance.settled > balance.settled,
  }));
};

export const permitsAllocated: Applier<'JOB_PERMIT'> = ({ jobPolicies }, _key, { limitKey, ledger }) => {
  jobPolicies.ledgers.put(limitKey, ledger);
};

/** An activation uses one permit of each limit that governs the job. */
export function usePermits({ jobPolicies }: EngineState, job: JobValue): void {
  if (jobPolicies.accounts.size === 0) return;
  for (const { limitKey } of jobPolicies.governing(job).filter(hasLimit)) {
    jobPolicies.accounts.update(limitKey, ({ balance }) => ({
      balance: { ...balance, settled: balance.settled + 1, used: balance.used + 1 },
      owesReport: true,
    }));
  }
}

/**
 * Computes the policy state to store with a job that has changed. If a policy restricts the job's type, the job is marked as
 * queued.
 */
export function nextPolicyState(
  { jobs, jobPolicies }: EngineState,
  key: Key,
  job: JobValue,
  change?: 'failure' | 'timeout' | 'resolution',
): JobPolicyState {
  if (!jobPolicies.isInUse) return NO_POLICY_STATE;
  const previous = jobs.get(key)?.policyState ?? NO_POLICY_STATE;
  const queue = jobPolicies.queueOf(job);
  const isQueued = queue !== undefined && (queue.isRestricted || previous.isQueued);
  let { failures, timeouts } = change === 'resolution' ? NO_POLICY_STATE : previous;
  if (change === 'failure' && jobPolicies.governing(job).some((each) => each.initialBackoffMs > 0))
    failures += 1;
  if (change === 'timeout' && jobPolicies.governing(job).some((each) => each.maxTimeouts > 0)) timeouts += 1;
  return isQueued || failures + timeouts > 0 ? { isQueued, failures, timeouts } : NO_POLICY_STATE;
}
