/** Lists the job policies that a caller may see. */
import type { JobPolicy } from '@grevy/api';
import { isPermitted } from '@grevy/protocol';
import type { Call } from './call.js';

export async function visibleJobPolicies(call: Call): Promise<readonly JobPolicy[]> {
  const { access } = call;
  const readModel = await call.readModel();
  const policies = (await readModel.ask('job-policies', {}, access)).map(({ policy }) => policy);
  const hasAllProcesses =
    isPermitted(access.permissions, 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE') ||
    isPermitted(access.permissions, 'PROCESS_DEFINITION.SUSPEND_PROCESS_INSTANCE');
  if (hasAllProcesses || policies.every(isNarrowed)) return policies;
  // Show a policy for a whole job type only if the caller can see jobs of that type, or it would disclose the job types of other
  // people's processes.
  const ownTypes = new Set((await readModel.ask('job-types', {}, access)).map(({ type }) => type));
  return policies.filter((policy) => isNarrowed(policy) || ownTypes.has(policy.jobType));
}

function isNarrowed({ processDefinitionId }: JobPolicy): boolean {
  return processDefinitionId !== null;
}
