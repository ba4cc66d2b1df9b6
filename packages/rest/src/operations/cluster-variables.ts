/**
 * The REST operations for cluster variables. Global variables and those of a tenant have the same four operations, and share one
 * search.
 */
import {
  clusterVariableResource,
  createClusterVariableRequest,
  flag,
  optional,
  pageOf,
  updateClusterVariableRequest,
  type WholeClusterVariable,
} from '@grevy/api';
import {
  type ChangeClusterVariable,
  changeClusterVariable,
} from '@grevy/gateway/commands/change-cluster-variable';
import { clusterVariableId } from '@grevy/read-model';
import { perResource } from '@grevy/protocol';
import type { Call } from '../call.js';
import { withWholeValues } from '../expressions/cluster-variables.js';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { type Operation, operation } from '../operation.js';
import { notFound } from '../problem.js';
import { NO_CONTENT, ok } from '../response.js';
import { searchResult } from '../search.js';

export const CLUSTER_VARIABLE_OPERATIONS: readonly Operation[] = [
  ...operationsOf('/cluster-variables/global', 'a global cluster variable'),
  ...operationsOf('/cluster-variables/tenants/{tenantId}', 'a cluster variable of a tenant'),
  operation({
    method: 'POST',
    path: '/cluster-variables/search',
    summary: 'Search cluster variables',
    writes: false,
    permission: perResource('CLUSTER_VARIABLE.READ'),
    query: { truncateValues: optional(flag, true) },
    body: optionalJsonBody(clusterVariableResource.searchRequest),
    response: ok(pageOf(clusterVariableResource.searchResult)),
    handle: async ({ body, query }, call) => {
      const readModel = await call.readModel();
      const page = await readModel.search('cluster-variables', body, call.access);
      if (query.truncateValues) return searchResult(page);
      return searchResult({ ...page, items: await withWholeValues(page.items, readModel, call.access) });
    },
  }),
];

type ScopePath = '/cluster-variables/global' | '/cluster-variables/tenants/{tenantId}';

function operationsOf(path: ScopePath, what: string): readonly Operation[] {
  const response = ok(clusterVariableResource.getResult);
  const one = `${path}/{name}` as const;
  return [
    operation({
      method: 'POST',
      path,
      summary: `Create ${what}`,
      writes: true,
      permission: perResource('CLUSTER_VARIABLE.CREATE'),
      body: jsonBody(createClusterVariableRequest),
      response,
      handle: ({ path: parameters, body }, call) =>
        change({ intent: 'CREATE', tenantId: tenantIn(parameters), ...body }, call),
    }),
    operation({
      method: 'GET',
      path: one,
      summary: `Get ${what}`,
      permission: perResource('CLUSTER_VARIABLE.READ'),
      response,
      handle: ({ path: parameters }, call) => find(tenantIn(parameters), parameters.name, call),
    }),
    operation({
      method: 'PUT',
      path: one,
      summary: `Update ${what}`,
      permission: perResource('CLUSTER_VARIABLE.UPDATE'),
      body: jsonBody(updateClusterVariableRequest),
      response,
      handle: ({ path: parameters, body }, call) =>
        change({ intent: 'UPDATE', tenantId: tenantIn(parameters), name: parameters.name, ...body }, call),
    }),
    operation({
      method: 'DELETE',
      path: one,
      summary: `Delete ${what}`,
      permission: perResource('CLUSTER_VARIABLE.DELETE'),
      response: NO_CONTENT,
      handle: async ({ path: parameters }, call) => {
        await change({ intent: 'DELETE', tenantId: tenantIn(parameters), name: parameters.name }, call);
      },
    }),
  ];
}

/** Returns the tenant in the path, or undefined for a global variable, whose path has none. */
function tenantIn(parameters: unknown): string | undefined {
  const hasTenant = typeof parameters === 'object' && parameters !== null && 'tenantId' in parameters;
  return hasTenant ? String(parameters.tenantId) : undefined;
}

async function change(request: ChangeClusterVariable, call: Call): Promise<WholeClusterVariable> {
  const { name, value, scope, kind, ...changed } = await call.send(changeClusterVariable, request);
  const metadata = JSON.parse(changed.metadata) as WholeClusterVariable['metadata'];
  return { name, value, scope, tenantId: request.tenantId ?? null, kind, metadata };
}

async function find(tenantId: string | undefined, name: string, call: Call): Promise<WholeClusterVariable> {
  const readModel = await call.readModel();
  const found = await readModel.find(
    'cluster-variables',
    clusterVariableId(tenantId ?? null, name),
    call.access,
  );
  if (found === undefined)
    throw notFound(`Expected to find a cluster variable with name '${name}', but there is none`);
  const { value, scope, kind, metadata } = found;
  return { name, value, scope, tenantId: found.tenantId, kind, metadata };
}
