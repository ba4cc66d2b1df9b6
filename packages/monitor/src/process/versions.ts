/** The deployed versions of a process. */
import type { ProcessDefinition, SearchPage } from '@grevy/api';
import { DEFAULT_TENANT } from '../address.js';
import { post } from '../server/request.js';

export const MAX_VERSIONS = 1_000;

/** Loads the deployed versions of a process, newest first. */
export function versionsOf(
  processDefinitionId: string,
  signal: AbortSignal,
): Promise<SearchPage<ProcessDefinition>> {
  const sort = [{ field: 'version', order: 'DESC' }];
  const request = { filter: { processDefinitionId }, sort, page: { limit: MAX_VERSIONS } };
  return post('/process-definitions/search', request, signal);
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
