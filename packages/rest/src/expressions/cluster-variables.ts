/**
 * Reads cluster variables with their untruncated values from the read model. The value of a masked variable is replaced with the
 * masking placeholder.
 */
import { type ClusterVariable, MAX_PAGE_ITEMS } from '@grevy/api';
import type { ClusterVariableTexts } from '@grevy/gateway';
import { type Access, narrowedToTenant } from '@grevy/protocol';
import { clusterVariableId, type Query, type ReadModel } from '@grevy/read-model';
import { wholeValues } from '../whole-values.js';

export function withWholeValues(
  rows: readonly ClusterVariable[],
  readModel: ReadModel,
  access: Access,
): Promise<readonly ClusterVariable[]> {
  return wholeValues(rows, access, ({ tenantId, name }) =>
    readModel.find('cluster-variables', clusterVariableId(tenantId, name), access),
  );
}

/** Returns the contents of `camunda.vars` for an expression that is evaluated for the tenant. */
export async function clusterVariablesOfTenant(
  tenantId: string,
  readModel: ReadModel,
  callerAccess: Access,
): Promise<ClusterVariableTexts> {
  const access = narrowedToTenant(callerAccess, tenantId);
  const values = { GLOBAL: new Map<string, string>(), TENANT: new Map<string, string>() };
  let page: Query['page'] = { kind: 'offset', from: 0, limit: MAX_PAGE_ITEMS };
  for (;;) {
    const query: Query = { filter: { kind: 'all', filters: [] }, sort: [], page };
    const { items, endCursor } = await readModel.search('cluster-variables', query, access);
    for (const { scope, name, value } of await withWholeValues(items, readModel, access))
      values[scope].set(name, value);
    if (items.length < MAX_PAGE_ITEMS || endCursor === null) break;
    page = { kind: 'after', cursor: endCursor, limit: MAX_PAGE_ITEMS };
  }
  return values;
}
