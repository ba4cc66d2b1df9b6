/**
 * JOB_QUEUE QUERY: which of the jobs that a gateway has handed out are still activated, and which of its polls would get a job.
 * The leader responds without a record (ADR 28).
 */
import type { JobQueueValue, QueriedPoll } from '@grevy/protocol';
import { admissionOf, pollQueues, tenantsOf } from '../../job-policies/polled-queues.js';
import type { EngineState } from '../../state/engine-state.js';

export function queryJobs(state: EngineState, query: JobQueueValue, nowMs: number): JobQueueValue {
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
