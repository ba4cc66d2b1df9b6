/** Loads job policies, and builds the required permissions and the `grevy` command for changing a policy. */
import type { Items, JobPolicy } from '@grevy/api';
import type { PolicyScope } from '@grevy/api/job-policy-words';
import { DEFAULT_TENANT } from '../address.js';
import { commandLine } from '../format/commands.js';
import { get } from '../server/request.js';
import { type QueryState, useQuery } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';
import type { Needs } from '../sign-in/permissions.js';

export const POLICIES_PATH = '/grevy/job-policies';

/**
 * Loads all job policies, and reloads them when they may have changed. The server has no specific notification for a policy
 * change, but sends one with `hasAllDefinitions: false`. So every such notification causes a reload.
 */
export function useJobPolicies(): QueryState<readonly JobPolicy[]> {
  return useQuery(
    'job policies',
    async (signal) => (await get<Items<JobPolicy>>(POLICIES_PATH, signal)).items,
    ({ hasAllDefinitions }) => !hasAllDefinitions,
  );
}

export function needsToChange({ processDefinitionId }: PolicyScope): Needs {
  return NEEDS.suspendInstance(processDefinitionId ?? '*');
}

export function scopeOf({ tenantId, jobType, processDefinitionId, elementId }: PolicyScope): PolicyScope {
  return { tenantId, jobType, processDefinitionId, elementId };
}

export function policyCommand(
  verb: string,
  { tenantId, jobType, processDefinitionId, elementId }: PolicyScope,
): string {
  return commandLine(
    ...['job-policy', verb, jobType],
    ...(processDefinitionId === null ? [] : ['--process', processDefinitionId]),
    ...(elementId === null ? [] : ['--element', elementId]),
    ...(tenantId === DEFAULT_TENANT ? [] : ['--tenant', tenantId]),
  );
}
