/** Running instances with an incident, by error message or, for one message, by definition. */
import type { Access } from '@grevy/protocol';
import type { Masking } from '../masking/masking.js';
import { added, EVERY_ROW, mergedStatistics } from '../merging/combined-rows.js';
import type { QueryDefinition } from './query-definition.js';
import { pageOf } from './result-rows.js';
import { ofInstance, ofProcess } from '../entities/shared-fields.js';
import { key } from '../search/field.js';
import type { Database } from '../storage/sqlite.js';
import type { Page, Row, SortField } from '../query.js';
import { processCondition, READ_INSTANCES } from '../search/permissions.js';

export interface IncidentStatisticsQuery {
  /**
   * The grouping. The items are the API's IncidentProcessInstanceStatisticsByErrorResult or …ByDefinitionResult, respectively.
   */
  readonly by: 'error' | { readonly errorHashCode: number };
  readonly sort: readonly SortField[];
  readonly from: number;
  readonly limit: number;
}

export type IncidentStatistics = Page;

const BY_ERROR = {
  errorHashCode: 'messageHash',
  errorMessage: 'min(message)',
  activeInstancesWithErrorCount: 'count(DISTINCT instance)',
};

const BY_DEFINITION = {
  processDefinitionId: 'processId',
  processDefinitionKey: 'd.key',
  processDefinitionName: 'coalesce(name, processId)',
  processDefinitionVersion: 'version',
  tenantId: 'tenantId',
  activeInstancesWithErrorCount: 'n',
};

const FIELDS = ['errorMessage', 'activeInstancesWithErrorCount', 'processDefinitionKey', 'tenantId'];

export const INCIDENT_STATISTICS: QueryDefinition<IncidentStatisticsQuery, IncidentStatistics> = {
  permission: READ_INSTANCES,
  run: incidentStatistics,
  merge: async (query, shards) => {
    const pages = await shards.askAll({ ...query, ...EVERY_ROW });
    const key = query.by === 'error' ? 'errorHashCode' : 'processDefinitionKey';
    return mergedStatistics(pages, [key], query, added<Row>('activeInstancesWithErrorCount'));
  },
  mask: async (page, { by }, masking) => {
    if (by !== 'error') return page;
    const instances = new Map<Row, unknown>();
    for (const row of page.items)
      instances.set(row, await instanceWithError(Number(row.errorHashCode), masking));
    return { ...page, items: await masking.ofEach(page.items, (row) => instances.get(row)) };
  },
};

export function incidentStatistics(
  database: Database,
  { by, sort, from, limit }: IncidentStatisticsQuery,
  access: Access,
): IncidentStatistics {
  const visible = processCondition(database, (column) => ofInstance(ofProcess(column)), access);
  const page = { sort, fields: FIELDS, from, limit };
  if (by === 'error') {
    const rest = `FROM incidents WHERE state = 0 AND ${visible.sql} GROUP BY messageHash`;
    const query = { columns: BY_ERROR, rest, parameters: visible.parameters };
    return pageOf(database, query, { ...page, last: 'errorHashCode' }, (row) => row);
  }
  const counting = `
    SELECT definition, count(DISTINCT instance) AS n
    FROM incidents JOIN processInstances i ON i.key = incidents.instance
    WHERE incidents.state = 0 AND messageHash = ? AND ${visible.sql} GROUP BY definition`;
  const rest = `FROM definitions d JOIN processes p ON p.id = d.process JOIN (${counting}) c ON c.definition = d.key`;
  const parameters = [by.errorHashCode, ...visible.parameters];
  const { toJson } = key('processDefinitionKey');
  const query = { columns: BY_DEFINITION, rest, parameters };
  return pageOf(database, query, { ...page, last: 'processDefinitionKey' }, (row) => ({
    ...row,
    processDefinitionKey: toJson(Number(row.processDefinitionKey)),
  }));
}

async function instanceWithError(errorHashCode: number, { unmasked }: Masking): Promise<unknown> {
  const { items } = await unmasked.search('incidents', {
    filter: {
      kind: 'all',
      filters: [
        { kind: 'field', field: 'errorHashCode', comparison: { operator: '$eq', value: errorHashCode } },
        { kind: 'field', field: 'state', comparison: { operator: '$eq', value: 'ACTIVE' } },
      ],
    },
    sort: [],
    page: { kind: 'offset', from: 0, limit: 1 },
  });
  return items[0]?.processInstanceKey;
}
