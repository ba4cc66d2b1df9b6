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
 * Records the poll at its job queues, and returns the permits that it may use. Returns undefined if no queue applies to the poll.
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
 * Returns a predicate for whether a poll may take jobs from a job's subgroup. The queued jobs of a subgroup belong to one
 * process, so one permission check covers them all.
 */
export function admissionOf(
  budget: PermitBudget | undefined,
  processIds: readonly string[] | undefined,
): (job: Job) => boolean {
  return (job) =>
    budget?.admits(job) !== false &&
    !(job.policyState.isQueued && processIds?.includes(job.value.bpmnProcessId) === false);
}
