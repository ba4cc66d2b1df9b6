/** Running instances with an incident, by error message or, for one message, by definition. */
import { pageOf } from './result-rows.js';
import { tenantCondition } from '../search/tenants.js';
import { ofInstance, TENANT_ID } from '../entities/sources.js';
import { key } from '../search/field.js';
import type { Database } from '../storage/sqlite.js';
import type { Page, SortField } from '../query.js';

export interface IncidentStatisticsQuery {
  /** Items are the contract's IncidentProcessInstanceStatisticsByErrorResult, or …ByDefinitionResult. */
  readonly by: 'error' | { readonly errorHashCode: number };
  readonly sort: readonly SortField[];
  readonly from: number;
  readonly limit: number;
  readonly tenantIds: readonly string[] | undefined;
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

export function incidentStatistics(
  database: Database,
  { by, sort, from, limit, tenantIds }: IncidentStatisticsQuery,
): IncidentStatistics {
  const tenants = tenantCondition(database, ofInstance(TENANT_ID), tenantIds);
  const page = { sort, fields: FIELDS, from, limit };
  if (by === 'error') {
    const rest = `FROM incidents WHERE state = 0 AND ${tenants.sql} GROUP BY messageHash`;
    const query = { columns: BY_ERROR, rest, parameters: tenants.parameters };
    return pageOf(database, query, { ...page, last: 'errorHashCode' }, (row) => row);
  }
  const counting = `
    SELECT definition, count(DISTINCT instance) AS n
    FROM incidents JOIN processInstances i ON i.key = incidents.instance
    WHERE incidents.state = 0 AND messageHash = ? AND ${tenants.sql} GROUP BY definition`;
  const rest = `FROM definitions d JOIN processes p ON p.id = d.process JOIN (${counting}) c ON c.definition = d.key`;
  const parameters = [by.errorHashCode, ...tenants.parameters];
  const { toJson } = key('processDefinitionKey');
  const query = { columns: BY_DEFINITION, rest, parameters };
  return pageOf(database, query, { ...page, last: 'processDefinitionKey' }, (row) => ({
    ...row,
    processDefinitionKey: toJson(Number(row['processDefinitionKey'])),
  }));
}
