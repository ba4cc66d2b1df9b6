/**
 * Finds the job queues, which enforce job policies, that apply to a worker's poll. Job activations and the gateway's queries for
 * available jobs share this code (spec 38 §3, §4).
 */
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import { activatableGroup, type Job } from '../state/job.js';
import type { WorkerScope } from '../state/recent-polls.js';
import { PermitBudget } from './permit-budget.js';

interface PolledType {
  readonly type: string;
  readonly tenantIds: readonly string[];
}

export function tenantsOf({ tenantIds }: PolledType): readonly string[] {
  return tenantIds.length === 0 ? [DEFAULT_TENANT_ID] : tenantIds;
}

/**
 * Records a worker's poll in the job queues that enforce policies for its job type. Returns the budget that limits how many jobs
 * the poll may activate, or undefined if no policy applies.
 */
export function pollQueues(
  { jobPolicies }: EngineState,
  poll: PolledType,
  worker: WorkerScope,
  nowMs: number,
): PermitBudget | undefined {
  if (!jobPolicies.isInUse) return undefined;
  const queueIds = tenantsOf(poll)
    .map((tenantId) => activatableGroup(poll.type, tenantId))
    .filter((id) => jobPolicies.queues.has(id));
  for (const id of queueIds) {
    jobPolicies.recentPolls.add(id, worker, nowMs);
    jobPolicies.changedQueueIds.add(id);
  }
  return queueIds.length === 0 ? undefined : new PermitBudget(jobPolicies);
}

/**
 * Returns a predicate that tells whether a poll may take a job. It applies the job policies and the worker's permissions on
 * processes. Queued jobs are grouped by process, so one call decides for a whole group.
 */
export function admissionOf(
  budget: PermitBudget | undefined,
  processIds: readonly string[] | undefined,
): (job: Job) => boolean {
  return (job) =>
    budget?.admits(job) !== false &&
    !(job.policyState.isQueued && processIds?.includes(job.value.bpmnProcessId) === false);
}
