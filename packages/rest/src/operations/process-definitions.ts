/** Process definitions, with their diagrams, forms and counts. */
import {
  choice,
  EVERYTHING,
  formResult,
  object,
  optional,
  page,
  pageOf,
  processDefinitionElementStatisticsQueryResult,
  processDefinitionInstanceStatisticsResult,
  processDefinitionInstanceVersionStatisticsFilter,
  processDefinitionInstanceVersionStatisticsResult,
  processDefinitionStatisticsFilter,
  type SearchRequest,
  sortOf,
  text,
} from '@grevy/api';
import { narrowedToTenant } from '@grevy/protocol';
import type { DefinitionStatisticsQuery } from '@grevy/read-model';
import { ok, TextResponse } from '../response.js';
import type { Call } from '../call.js';
import { entity, noSuch } from '../entity.js';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { get, search, searchResult } from '../search.js';
import { offsetOf } from '../offset.js';
import { READS_DEFINITIONS, READS_INSTANCES } from '../permissions.js';

const INSTANCE_COUNTS = ['activeInstancesWithIncidentCount', 'activeInstancesWithoutIncidentCount'];

export const PROCESS_DEFINITION_OPERATIONS = [
  search('process-definitions', 'Search process definitions'),
  get('/process-definitions/{processDefinitionKey}', 'A process definition', 'process-definitions'),
  operation({
    method: 'GET',
    path: '/process-definitions/{processDefinitionKey}/xml',
    summary: 'The BPMN file of a process definition',
    permission: READS_DEFINITIONS,
    response: { status: 200, schema: text, contentType: 'text/xml' },
    handle: ({ path }, call) => xmlOf('process-definitions', path.processDefinitionKey, call),
  }),
  operation({
    method: 'GET',
    path: '/process-definitions/{processDefinitionKey}/form',
    summary: 'The form of the start event; 204 if it has none',
    permission: READS_DEFINITIONS,
    response: ok(formResult),
    handle: async ({ path: { processDefinitionKey } }, call) => {
      await entity('process-definitions', processDefinitionKey, call);
      const form = await call.ask('start-form', { processDefinitionKey });
      return form === undefined ? undefined : formOf(form);
    },
  }),
  operation({
    method: 'POST',
    path: '/process-definitions/{processDefinitionKey}/statistics/element-instances',
    summary:
      'For each element, how many process instances are active there, have incidents there, or have ended it',
    writes: false,
    permission: READS_INSTANCES,
    isShared: true,
    query: { count: optional(choice('process-instances', 'element-instances'), 'process-instances') },
    body: optionalJsonBody(
      object({ filter: optional(processDefinitionStatisticsFilter, EVERYTHING) }, 'refused'),
    ),
    response: ok(processDefinitionElementStatisticsQueryResult),
    handle: async ({ path, query, body }, call) => {
      const countsProcessInstances = query.count === 'process-instances';
      const of = {
        processDefinitionKey: path.processDefinitionKey,
        filter: body.filter,
        countsProcessInstances,
      };
      return { items: await call.ask('element-statistics', { of }) };
    },
  }),
  operation({
    method: 'POST',
    path: '/process-definitions/statistics/process-instances',
    summary: 'Running instances by process',
    writes: false,
    permission: READS_INSTANCES,
    isShared: true,
    body: optionalJsonBody(
      object({ sort: sortOf('processDefinitionId', ...INSTANCE_COUNTS), page }, 'refused'),
    ),
    response: ok(pageOf(processDefinitionInstanceStatisticsResult)),
    handle: ({ body }, call) => instanceStatistics('process', undefined, body, call),
  }),
  operation({
    method: 'POST',
    path: '/process-definitions/statistics/process-instances-by-version',
    summary: 'Running instances of a process by version',
    writes: false,
    permission: READS_INSTANCES,
    isShared: true,
    body: jsonBody(
      object(
        {
          filter: processDefinitionInstanceVersionStatisticsFilter,
          sort: sortOf(
            'processDefinitionId',
            'processDefinitionKey',
            'processDefinitionName',
            'processDefinitionVersion',
            ...INSTANCE_COUNTS,
          ),
          page,
        },
        'refused',
      ),
    ),
    response: ok(pageOf(processDefinitionInstanceVersionStatisticsResult)),
    handle: ({ body }, call) => {
      const { processDefinitionId, tenantId } = body.filter;
      return instanceStatistics('version', processDefinitionId, body, call, tenantId);
    },
  }),
];

/**
 * Returns the XML of a process, a decision or a decision requirements graph.
 * @throws Problem (NOT_FOUND)
 */
export async function xmlOf(
  kind: 'process-definitions' | 'decision-definitions' | 'decision-requirements',
  key: string,
  call: Call,
): Promise<TextResponse> {
  const resource = await call.ask('definition-resource', { kind, key });
  if (resource === undefined) throw noSuch(kind, key);
  return new TextResponse('text/xml', resource.content);
}

export function formOf(form: {
  readonly resourceId: string;
  readonly resourceKey: string;
  readonly version: number;
  readonly tenantId: string;
  readonly content: string;
}): object {
  const { resourceId: formId, resourceKey: formKey, version, tenantId, content: schema } = form;
  return { tenantId, formId, schema, version, formKey };
}

async function instanceStatistics(
  by: DefinitionStatisticsQuery['by'],
  processDefinitionId: string | undefined,
  request: Pick<SearchRequest, 'sort' | 'page'>,
  call: Call,
  tenantId?: string,
): Promise<object> {
  const access = tenantId === undefined ? call.access : narrowedToTenant(call.access, tenantId);
  const query = { by, processDefinitionId, sort: request.sort, ...offsetOf(request.page) };
  return searchResult(await call.ask('definition-statistics', query, access));
}
