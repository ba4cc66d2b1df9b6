/** The operations that search and resolve incidents. */
import {
  incidentProcessInstanceStatisticsByDefinitionFilter,
  incidentProcessInstanceStatisticsByDefinitionResult,
  incidentProcessInstanceStatisticsByErrorResult,
  incidentResource,
  object,
  operationReferenceRequest,
  page,
  pageOf,
  type SearchRequest,
  sortOf,
} from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { resolveIncident } from '@grevy/gateway/commands/resolve-incident';
import type { IncidentStatisticsQuery } from '@grevy/read-model';
import { ok } from '../response.js';
import type { Call } from '../call.js';
import { entity } from '../entity.js';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { offsetOf } from '../offset.js';
import { type Operation, operation } from '../operation.js';
import { found, get, search, searchResult } from '../search.js';
import { READS_INSTANCES } from '../permissions.js';
import { commandOperation } from '../command-operation.js';
import { allOf, is } from '../conditions.js';

export const INCIDENT_OPERATIONS = [
  search('incidents', 'Search incidents'),
  get('/incidents/{incidentKey}', 'An incident', 'incidents'),
  commandOperation({
    method: 'POST',
    path: '/incidents/{incidentKey}/resolution',
    summary: 'Try again what an incident stopped',
    command: resolveIncident,
    body: optionalJsonBody(operationReferenceRequest),
    request: ({ path, body }) => ({
      incidentKey: givenKey(path.incidentKey),
      operationReference: body.operationReference,
    }),
  }),
  operation({
    method: 'POST',
    path: '/incidents/statistics/process-instances-by-error',
    summary: 'Running instances with an incident, by error message',
    writes: false,
    permission: READS_INSTANCES,
    body: optionalJsonBody(
      object({ sort: sortOf('errorMessage', 'activeInstancesWithErrorCount'), page }, 'refused'),
    ),
    response: ok(pageOf(incidentProcessInstanceStatisticsByErrorResult)),
    handle: ({ body }, call) => statistics('error', body, call),
  }),
  operation({
    method: 'POST',
    path: '/incidents/statistics/process-instances-by-definition',
    summary: 'Running instances with one error message, by process definition',
    writes: false,
    permission: READS_INSTANCES,
    body: jsonBody(
      object(
        {
          filter: incidentProcessInstanceStatisticsByDefinitionFilter,
          sort: sortOf('activeInstancesWithErrorCount', 'processDefinitionKey', 'tenantId'),
          page,
        },
        'refused',
      ),
    ),
    response: ok(pageOf(incidentProcessInstanceStatisticsByDefinitionResult)),
    handle: ({ body }, call) => statistics(body.filter, body, call),
  }),
];

/** Builds a search for the incidents of an instance and of the instances that it has called. */
export function incidentsWithin(path: string, kind: 'process-instances' | 'element-instances'): Operation {
  const field = kind === 'process-instances' ? 'withinProcessInstanceKey' : 'withinElementInstanceKey';
  return operation({
    method: 'POST',
    path,
    summary: 'Search incidents in an instance and in the ones that it called',
    writes: false,
    permission: READS_INSTANCES,
    body: optionalJsonBody(incidentResource.searchRequest),
    response: ok(pageOf(incidentResource.searchResult)),
    handle: async ({ path: parameters, body }, call) => {
      const value = Object.values(parameters as object).join();
      await entity(kind, value, call);
      const within = is(field, value);
      return found('incidents', { ...body, filter: allOf(within, body.filter) }, call);
    },
  });
}

async function statistics(
  by: IncidentStatisticsQuery['by'],
  request: Pick<SearchRequest, 'sort' | 'page'>,
  call: Call,
): Promise<object> {
  const query = { by, sort: request.sort, ...offsetOf(request.page) };
  return searchResult(await call.ask('incident-statistics', query));
}
