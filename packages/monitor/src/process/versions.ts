/** The deployed versions of a process. */
import type { ProcessDefinition, ProcessInstance, SearchPage } from '@grevy/api';
import { DEFAULT_TENANT } from '../address.js';
import { post } from '../server/request.js';
import { useNewDefinitions, useQuery } from '../server/use-query.js';

export const MAX_VERSIONS = 1_000;
const SAMPLED_INSTANCES = 20;

/** Loads the deployed versions of a process, newest first. */
export function versionsOf(
  processDefinitionId: string,
  signal: AbortSignal,
): Promise<SearchPage<ProcessDefinition>> {
  const sort = [{ field: 'version', order: 'DESC' }];
  const request = { filter: { processDefinitionId }, sort, page: { limit: MAX_VERSIONS } };
  return post('/process-definitions/search', request, signal);
}

/** Loads the versions of a process in all tenants, and reloads them after a deployment. */
export function useVersions(processDefinitionId: string): readonly ProcessDefinition[] | undefined {
  const newDefinitions = useNewDefinitions();
  return useQuery(
    processDefinitionId,
    async (signal) => newDefinitions.list(await versionsOf(processDefinitionId, signal)),
    newDefinitions.concerns,
  ).value?.items;
}

/**
 * Returns the definitions of one tenant. Two tenants may have a process or decision with the same ID.
 * @param tenantId the tenant; null selects the default tenant if it has a definition, and otherwise the first definition's tenant
 */
export function ofOneTenant<Definition extends { readonly tenantId: string }>(
  versions: readonly Definition[],
  tenantId: string | null,
): readonly Definition[] {
  const wanted =
    tenantId ?? (versions.find((each) => each.tenantId === DEFAULT_TENANT) ?? versions[0])?.tenantId;
  return versions.filter((each) => each.tenantId === wanted);
}

/**
 * Returns the versions that have an instance which matches the filter. Each search leaves out the versions found so far, so one
 * search is enough unless there are many instances.
 */
export async function versionsWith(
  filter: object,
  versions: readonly ProcessDefinition[],
  signal: AbortSignal,
): Promise<readonly ProcessDefinition[]> {
  if (versions.length === 0) return [];
  const processDefinitionKey = { $in: versions.map((version) => version.processDefinitionKey) };
  const request = { filter: { ...filter, processDefinitionKey }, page: { limit: SAMPLED_INSTANCES } };
  const { items } = await post<SearchPage<ProcessInstance>>('/process-instances/search', request, signal);
  const keys = new Set(items.map((instance) => instance.processDefinitionKey));
  const others = versions.filter((version) => !keys.has(version.processDefinitionKey));
  const further = items.length < SAMPLED_INSTANCES ? [] : await versionsWith(filter, others, signal);
  return versions.filter((version) => keys.has(version.processDefinitionKey) || further.includes(version));
}
