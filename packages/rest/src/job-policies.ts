/** Lists the job policies that a caller may see. */
import type { JobPolicy } from '@grevy/api';
import { isPermitted } from '@grevy/protocol';
import type { Call } from './call.js';

export async function visibleJobPolicies(call: Call): Promise<readonly JobPolicy[]> {
  const { access } = call;
  const policies = (await call.ask('job-policies', {})).map(({ policy }) => policy);
  const hasAllProcesses =
    isPermitted(access.permissions, 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE') ||
    isPermitted(access.permissions, 'PROCESS_DEFINITION.SUSPEND_PROCESS_INSTANCE');
  if (hasAllProcesses || policies.every(isNarrowed)) return policies;
  // A policy that is not limited to a process is shown only if the caller can see jobs of its type. Otherwise the policy would
  // disclose a job type of processes that the caller may not read.
  const ownTypes = new Set((await call.ask('job-types', {})).map(({ type }) => type));
  return policies.filter((policy) => isNarrowed(policy) || ownTypes.has(policy.jobType));
}

function isNarrowed({ processDefinitionId }: JobPolicy): boolean {
  return processDefinitionId !== null;
}
