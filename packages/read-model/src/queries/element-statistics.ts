/** How many instances of each element are active, have an incident, were completed or cancelled. */
import type { ElementStatistics } from '@grevy/api';
import { type Access, BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { PROCESS_INSTANCES } from '../entities/process-instances.js';
import { maskedFilter } from '../masking/masked-searches.js';
import { added, combined } from '../merging/combined-rows.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { isVisible, keyOf } from './result-rows.js';
import { matchingCondition } from '../search/matching.js';
import { IS_READ } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE, COMPLETED, TERMINATED, WITH_INCIDENT } from '../storage/states.js';
import type { Filter } from '../query.js';
import { READ_INSTANCES } from '../search/permissions.js';

export interface ElementStatisticsQuery {
  /** Of all instances of a definition that the filter of `process-instances` lets through, or of one instance. */
  readonly of:
    | { readonly processDefinitionKey: string; readonly filter: Filter }
    | { readonly processInstanceKey: string };
}

export const ELEMENT_STATISTICS: QueryDefinition<ElementStatisticsQuery, readonly ElementStatistics[]> = {
  permission: READ_INSTANCES,
  run: elementStatistics,
  merge: async (query, shards) => {
    const { of } = query;
    if ('processInstanceKey' in of) {
      return shards.askOwner(of.processInstanceKey, query);
    }
    const join = added<ElementStatistics>('active', 'canceled', 'incidents', 'completed');
    return combined(await shards.askAll(query), ({ elementId }) => elementId, join);
  },
  mask: hasNoValues,
  maskQuery: async ({ of }, masking) => ({
    of: 'filter' in of ? { ...of, filter: await maskedFilter('process-instances', of.filter, masking) } : of,
  }),
};

export function elementStatistics(
  database: Database,
  { of }: ElementStatisticsQuery,
  access: Access,
): readonly ElementStatistics[] {
  const rows = 'processInstanceKey' in of ? ofInstance() : ofDefinition(of);
  return rows.map((row) => ({
    elementId: String(row['elementId']),
    active: Number(row['active']),
    canceled: Number(row['canceled']),
    incidents: Number(row['incidents']),
    completed: Number(row['completed']),
  }));

  function ofInstance() {
    if (!('processInstanceKey' in of) || !isVisible(database, of.processInstanceKey, access)) return [];
    const key = keyOf(of.processInstanceKey);
    return database.prepare(summed(counted('instance = ?'), 'instance = ?')).all(key, key);
  }

  function ofDefinition({ processDefinitionKey, filter }: Extract<typeof of, { readonly filter: Filter }>) {
    const definition = { operator: '$eq', value: processDefinitionKey } as const;
    const filters = [
      { kind: 'field', field: 'processDefinitionKey', comparison: definition } as const,
      filter,
    ];
    const { sql, parameters } = matchingCondition(
      database,
      PROCESS_INSTANCES,
      { kind: 'all', filters },
      access,
    );
    const hasNoFilter = filter.kind === 'all' && filter.filters.length === 0;
    if (hasNoFilter && sql !== '0') {
      const elements = 'element IN (SELECT id FROM elements WHERE definition = ?)';
      const counters = `SELECT element, state, n FROM elementCounts WHERE ${elements}`;
      const key = keyOf(processDefinitionKey);
      return database.prepare(summed(counters, elements)).all(key, key);
    }
    const instances = `${IS_READ} AND instance IN (SELECT key FROM processInstances WHERE ${sql})`;
    const isOfInstances = `EXISTS (SELECT 1 FROM processInstances WHERE key = elementInstances.instance AND ${sql})`;
    return database.prepare(summed(counted(instances), isOfInstances)).all(...parameters, ...parameters);
  }
}

const BODY = BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY');

/**
 * Counters by element and state, for each element that has any. They count the inner instances of a multi-instance element,
 * so a body that has an incident of its own is added. A migrated instance has run an element id in several versions.
 * @param bodies a condition on the element instances that the counters are about
 */
function summed(counters: string, bodies: string): string {
  const stuckBodies = `
    SELECT element, ${WITH_INCIDENT}, 1 FROM elementInstances
    WHERE incidents > 0 AND type = ${BODY} AND incident IS NOT NULL AND ${bodies}`;
  return `
    SELECT elementId, sum(n * (state = ${ACTIVE})) AS active, sum(n * (state = ${COMPLETED})) AS completed,
      sum(n * (state = ${TERMINATED})) AS canceled, sum(n * (state = ${WITH_INCIDENT})) AS incidents
    FROM elements e JOIN (${counters} UNION ALL ${stuckBodies}) c ON c.element = e.id
    GROUP BY elementId HAVING sum(n) > 0 ORDER BY min(e.id)`;
}

/**
 * The same as `elementCounts` has for all, of some element instances. They are sorted by one number, which takes less time
 * than by two.
 */
function counted(instances: string): string {
  const state = `iif(state = ${ACTIVE} AND incidents > 0, ${WITH_INCIDENT}, state)`;
  return `
    SELECT place / 4 AS element, place % 4 AS state, n FROM (
      SELECT element * 4 + ${state} AS place, count(*) AS n
      FROM elementInstances INDEXED BY elementInstancesByScope WHERE ${instances} AND type <> ${BODY} GROUP BY place)`;
}
