/**
 * Rejects a migration that would move an activated job under the `maxActive` limit of another job policy (spec 38 §4). The job
 * could exceed that limit. This partition does not know whether the limit is already reached, and it cannot take the job back
 * from its worker.
 */
import { jobPolicyName } from '@grevy/protocol';
import type { ElementPlan } from './element-plan.js';
import type { Violation } from './migration.js';

export function bypassedJobLimit({ instance, context, newJob }: ElementPlan): Violation | undefined {
  const { jobs, jobPolicies } = context.processing.state;
  const job = jobPolicies.isInUse ? jobs.get(instance.jobKey) : undefined;
  if (job?.state !== 'ACTIVATED' || newJob !== undefined) return undefined;
  const { bpmnProcessId, elementId } = context.value;
  const occupied = jobPolicies.governing(job.value).map(({ limitKey }) => limitKey);
  const policy = jobPolicies
    .governing({ ...job.value, bpmnProcessId, elementId })
    .find(({ maxActive, limitKey }) => maxActive > 0 && !occupied.includes(limitKey));
  if (policy === undefined) return undefined;
  return (
    `a worker has activated the job of the element with id '${job.value.elementId}', which could exceed maxActive of the job ` +
    `policy '${jobPolicyName(policy)}'. Pause the jobs of the source process, and migrate when this job is no longer active.`
  );
}
