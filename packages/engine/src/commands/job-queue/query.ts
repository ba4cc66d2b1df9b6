/**
 * JOB_QUEUE QUERY: which of the jobs that a gateway has handed out are still activated, and which of its polls would get a job.
 * It also names the secrets of a job (ADR 225). The leader responds without a record (ADR 28).
 */
import { counterOfKey, type JobQueueValue, NO_KEY, type QueriedPoll } from '@grevy/protocol';
import { secretPlacesOfJob } from '../../behaviours/jobs/jobs.js';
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
    // JOB COMPLETE also takes the key of a native user task, which has no secrets.
    const task = state.userTasks.native.get(query.reportedJobKey)?.value;
    if (task !== undefined) return { ...query, tenantId: task.tenantId };
    // A deposed leader lacks the jobs of its successor, and their reports must keep their variables.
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
  // The rejection of the activation tells the worker about the hold.
  if (state.imports.isOnHold) return true;
  const { type, withLease, skipsLastAttempts } = poll;
  const processIds = poll.isRestricted ? poll.processIds : undefined;
  if (processIds?.length === 0) return false;
  const tenantIds = tenantsOf(poll);
  const budget = pollQueues(state, poll, { processIds, withLease, skipsLastAttempts }, nowMs);
  for (const key of state.activatableJobs.keysFor(
    type,
    tenantIds,
    withLease,
    admissionOf(budget, processIds),
  )) {
    const { processInstanceKey, bpmnProcessId } = state.jobs.getOrThrow(key).value;
    if (!state.isBanned(processInstanceKey) && processIds?.includes(bpmnProcessId) !== false) return true;
  }
  // Only an activation counts the jobs that a worker misses because it takes no leases.
  return !withLease && state.activatableJobs.countLeased(type, tenantIds, 1) > 0;
}
