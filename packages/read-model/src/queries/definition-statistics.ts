/**
 * Counts the active instances with and without incidents, by process or by process version. Suspended instances are not counted.
 */
import type { Access } from '@grevy/protocol';
import { IS_DRAINING } from '../entities/process-definitions/fields.js';
import { SUSPENDED_BY_DEFINITION } from '../entities/process-instances/suspension.js';
import { added, combined, EVERY_ROW, mergedStatistics } from '../merging/combined-rows.js';
import { hasNoValues, type QueryDefinition, type QueryShards } from './query-definition.js';
import { pageOf } from './result-rows.js';
import { ofProcess } from '../entities/shared-fields.js';
import { key } from '../search/field.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE, WITH_INCIDENT } from '../storage/states.js';
import type { Page, Row, SortField } from '../query.js';
import { processCondition, READ_INSTANCES } from '../search/permissions.js';

export interface DefinitionStatisticsQuery {
  /**
   * The grouping. The items are the API's ProcessDefinitionInstanceStatisticsResult or …VersionStatisticsResult, respectively.
   */
  readonly by: 'process' | 'version';
  /** Lists only this process. */
  readonly processDefinitionId: string | undefined;
  readonly sort: readonly SortField[];
  readonly from: number;
  readonly limit: number;
}

export type DefinitionStatistics = Page;

const BY_PROCESS = {
  processDefinitionId: 'processId',
  tenantId: 'tenantId',
  // With `max(version)`, SQLite reads `name` from the row that has the highest version.
  latestProcessDefinitionName: 'iif(max(version), name, NULL)',
  hasMultipleVersions: 'count(*) > 1',
  activeInstancesWithoutIncidentCount: 'coalesce(sum(fine.n), 0) - coalesce(sum(suspended.fine), 0)',
  activeInstancesWithIncidentCount: 'coalesce(sum(troubled.n), 0) - coalesce(sum(suspended.troubled), 0)',
};

const BY_VERSION = {
  processDefinitionId: 'processId',
  processDefinitionKey: 'definitions.key',
  processDefinitionName: 'name',
  tenantId: 'tenantId',
  processDefinitionVersion: 'version',
  activeInstancesWithoutIncidentCount: 'coalesce(fine.n, 0) - coalesce(suspended.fine, 0)',
  activeInstancesWithIncidentCount: 'coalesce(troubled.n, 0) - coalesce(suspended.troubled, 0)',
};

/**
 * The FROM clause that gives one row per process definition. With this join order, the versions of a process come out next to
 * each other, so they need no sorting.
 */
const DEFINITIONS = `FROM processes p CROSS JOIN definitions ON process = p.id
  LEFT JOIN instanceCounts fine ON fine.definition = definitions.key AND fine.state = ${ACTIVE}
  LEFT JOIN instanceCounts troubled ON troubled.definition = definitions.key AND troubled.state = ${WITH_INCIDENT}
  LEFT JOIN (${SUSPENDED_BY_DEFINITION}) suspended ON suspended.definition = definitions.key`;

const FIELDS = [
  'processDefinitionId',
  'processDefinitionKey',
  'processDefinitionName',
  'processDefinitionVersion',
  'activeInstancesWithIncidentCount',
  'activeInstancesWithoutIncidentCount',
];

/**
 * The SQL condition that selects the process definitions to report: those that are not deleted, and deleted ones that still have
 * running instances.
 */
const EXISTING = `(isDeleted = 0 OR fine.n > 0 OR troubled.n > 0 OR ${IS_DRAINING})`;

export const DEFINITION_STATISTICS: QueryDefinition<DefinitionStatisticsQuery, DefinitionStatistics> = {
  permission: READ_INSTANCES,
  run: definitionStatistics,
  merge: mergeStatistics,
  mask: hasNoValues,
};

const addCounts = added<Row>('activeInstancesWithoutIncidentCount', 'activeInstancesWithIncidentCount');

/**
 * Merges the statistics of all shards. They may disagree on which versions exist, because a partition keeps a deleted definition
 * until its instances there have ended. The shard of the deployment partition decides.
 */
async function mergeStatistics(
  query: DefinitionStatisticsQuery,
  shards: QueryShards<DefinitionStatisticsQuery, DefinitionStatistics>,
): Promise<DefinitionStatistics> {
  const ofVersions = { ...query, ...EVERY_ROW, by: 'version' } as const;
  const [deployed, pages] = await Promise.all([shards.askDefinitions(ofVersions), shards.askAll(ofVersions)]);
  const deployedKeys = new Set(deployed.items.map(keyOfVersion));
  const versions = combined(
    pages.map(({ items }) => items),
    keyOfVersion,
    addCounts,
  ).filter((version) => deployedKeys.has(keyOfVersion(version)) || hasInstances(version));
  if (query.by === 'version')
    return mergedStatistics([{ items: versions }], ['processDefinitionKey'], query, addCounts);
  const latestFirst = versions.toSorted(
    (one, other) => Number(other.processDefinitionVersion) - Number(one.processDefinitionVersion),
  );
  return mergedStatistics(
    [{ items: latestFirst.map(processOf) }],
    ['processDefinitionId', 'tenantId'],
    query,
    (latest, older) => ({ ...addCounts(latest, older), hasMultipleVersions: true }),
  );
}

function keyOfVersion({ processDefinitionKey }: Row): string {
  return JSON.stringify(processDefinitionKey);
}

function hasInstances(version: Row): boolean {
  return version.activeInstancesWithoutIncidentCount !== 0 || version.activeInstancesWithIncidentCount !== 0;
}

function processOf(version: Row): Row {
  const shared = Object.entries(version).filter(([field]) => field in BY_PROCESS);
  return {
    ...Object.fromEntries(shared),
    latestProcessDefinitionName: version.processDefinitionName ?? null,
    hasMultipleVersions: false,
  };
}

export function definitionStatistics(
  database: Database,
  { by, processDefinitionId, sort, from, limit }: DefinitionStatisticsQuery,
  access: Access,
): DefinitionStatistics {
  const visible = processCondition(database, ofProcess, access);
  const only = processDefinitionId === undefined ? '' : ' AND processId = ?';
  const parameters = [
    ...visible.parameters,
    ...(processDefinitionId === undefined ? [] : [processDefinitionId]),
  ];
  const where = `WHERE ${EXISTING} AND ${visible.sql}${only}`;
  const columns = by === 'process' ? BY_PROCESS : BY_VERSION;
  const rest = `${DEFINITIONS} ${where}${by === 'process' ? ' GROUP BY p.id' : ''}`;
  const last = by === 'process' ? 'processDefinitionId, tenantId' : 'processDefinitionKey';
  const { toJson } = key('processDefinitionKey');
  return pageOf(
    database,
    { columns, rest, parameters },
    { sort, fields: FIELDS, from, limit, last },
    (row) => ({
      ...row,
      ...(by === 'process'
        ? { hasMultipleVersions: row.hasMultipleVersions === 1 }
        : { processDefinitionKey: toJson(Number(row.processDefinitionKey)) }),
    }),
  );
}
