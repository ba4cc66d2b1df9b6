/**
 * JOB_QUEUE QUERY: a gateway asks which of the jobs that it has handed out are still activated, and which of its waiting polls
 * would get a job. It can also ask which secrets a job refers to (ADR 225). The leader responds without writing to the log (ADR
 * 28).
 */
import {
  counterOfKey,
  isKey,
  type JobQueueValue,
  type JobStreamSpec,
  type Key,
  NO_KEY,
  type QueriedPoll,
} from '@grevy/protocol';
import { secretPlacesOfJob } from '../../behaviours/jobs/jobs.js';
import { PermitBudget } from '../../job-policies/permit-budget.js';
import { admissionOf, pollQueues, tenantsOf } from '../../job-policies/polled-queues.js';
import type { EngineState } from '../../state/engine-state.js';

export function queryJobs(state: EngineState, query: JobQueueValue, nowMs: number): JobQueueValue {
  if (query.reportedJobKey !== NO_KEY) return querySecrets(state, query);
  const jobKeys = query.jobKeys.filter((key) => {
    const job = state.jobs.get(key);
    // The job of a banned instance never times out.
    return job?.state === 'ACTIVATED' && !state.isBanned(job.value.processInstanceKey);
  });
  const pollsToSend = query.polls.flatMap((poll, index) =>
    needsActivation(state, poll, nowMs) ? index : [],
  );
  return { ...query, jobKeys, polls: [], pollsToSend };
}

function querySecrets(state: EngineState, query: JobQueueValue): JobQueueValue {
  const job = state.jobs.get(query.reportedJobKey)?.value;
  if (job === undefined) {
    // The key may belong to a native user task, because JOB COMPLETE accepts such keys too. A user task has no secrets.
    const task = state.userTasks.native.get(query.reportedJobKey)?.value;
    if (task !== undefined) return { ...query, tenantId: task.tenantId };
    // The job is not in the state. If this leader has already issued the job's key, the job has certainly ended. A higher key
    // proves nothing: this leader may have been replaced, and its successor may have created the job.
    return { ...query, hasJobEnded: counterOfKey(query.reportedJobKey) <= state.keys.counter };
  }
  const names = secretPlacesOfJob(state, job, []).flatMap(({ references }) =>
    references.map(({ name }) => name),
  );
  return {
    ...query,
    tenantId: job.tenantId,
    wasJobActivated: job.deadline >= 0,
    secretNames: [...new Set(names)],
  };
}

function needsActivation(state: EngineState, poll: QueriedPoll, nowMs: number): boolean {
  // During an import or export hold, the poll must reach the engine, so that the rejection tells the worker about the hold.
  if (state.imports.isOnHold) return true;
  const { type, withLease, skipsLastAttempts } = poll;
  const processIds = poll.isRestricted ? poll.processIds : undefined;
  if (processIds?.length === 0) return false;
  const tenantIds = tenantsOf(poll);
  pollQueues(state, poll, { processIds, withLease, skipsLastAttempts }, nowMs);
  if (nextJobFor(state, { jobType: type, tenantIds, processIds, withLease }) !== undefined) return true;
  // A worker that does not use leases cannot get jobs that were leased before. If such jobs are waiting, the result is true
  // anyway, so that the gateway sends an activation and the engine counts the jobs as skipped.
  return !withLease && state.activatableJobs.countLeased(type, tenantIds, 1) > 0;
}

/**
 * Returns the first job that an activation for this job stream would get. Job policies do not count this call as a worker's poll,
 * as they do the command JOB_QUEUE QUERY.
 */
export function nextJobFor(
  state: EngineState,
  {
    jobType,
    tenantIds,
    processIds,
    withLease,
  }: Pick<JobStreamSpec, 'jobType' | 'tenantIds' | 'processIds' | 'withLease'>,
  maxExaminedJobs = Infinity,
): Key | undefined {
  const { activatableJobs, jobPolicies, jobs } = state;
  const admits = jobPolicies.isInUse ? admissionOf(new PermitBudget(jobPolicies), processIds) : undefined;
  let examined = 0;
  for (const key of activatableJobs.keysFor(jobType, tenantIds, withLease === true, admits)) {
    if ((examined += 1) > maxExaminedJobs) break;
    const { processInstanceKey, bpmnProcessId } = jobs.getOrThrow(key).value;
    if (isKey(key) && !state.isBanned(processInstanceKey) && processIds?.includes(bpmnProcessId) !== false)
      return key;
  }
  return undefined;
}
