/** For each element, how many instances are active there, have an incident there, or have completed or canceled it. */
import type { ElementStatistics } from '@grevy/api';
import { type Access, BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { PROCESS_INSTANCE_FIELDS } from '../entities/process-instances/fields.js';
import { maskedFilter } from '../masking/masked-searches.js';
import { added, combined } from '../merging/combined-rows.js';
import type { Filter } from '../query.js';
import type { Condition } from '../search/field.js';
import { matchingCondition } from '../search/matching.js';
import { READ_INSTANCES } from '../search/permissions.js';
import { NEVER } from '../search/sql-conditions.js';
import { IS_READ } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE, COMPLETED, COUNTED_STATE, TERMINATED, WITH_INCIDENT } from '../storage/states.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { isVisible, keyOf } from './result-rows.js';

interface OfDefinition {
  readonly processDefinitionKey: string;
  /** A filter as in a search of `process-instances`. It selects the instances to count. */
  readonly filter: Filter;
  /** Whether process instances are counted. By default, element instances are counted. */
  readonly countsProcessInstances?: boolean;
}

export interface ElementStatisticsQuery {
  readonly of: OfDefinition | { readonly processInstanceKey: string };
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
  const counts =
    'filter' in of
      ? countsOfDefinition(database, of, access)
      : countsOfInstance(database, of.processInstanceKey, access);
  if (counts === undefined) return [];
  // The counts are summed by element id, because a migrated instance has run the same element in several versions.
  return database
    .prepare<ElementStatistics>(
      `SELECT elementId, sum(n * (state = ${ACTIVE})) AS active, sum(n * (state = ${TERMINATED})) AS canceled,
         sum(n * (state = ${WITH_INCIDENT})) AS incidents, sum(n * (state = ${COMPLETED})) AS completed
       FROM elements e JOIN (${counts.sql}) c ON c.element = e.id
       GROUP BY elementId HAVING sum(n) > 0 ORDER BY min(e.id)`,
    )
    .all(...counts.parameters)
    .map((row) => ({ ...row }));
}

/** A query with the columns `element`, `state` and `n`. */
type Counts = Condition;

function countsOfInstance(
  database: Database,
  processInstanceKey: string,
  access: Access,
): Counts | undefined {
  if (!isVisible(database, processInstanceKey, access)) return undefined;
  const key = keyOf(processInstanceKey);
  return {
    sql: withStuckBodies(elementInstanceCounts('instance = ?'), 'instance = ?', 'elementInstancesByScope'),
    parameters: [key, key],
  };
}

function countsOfDefinition(database: Database, of: OfDefinition, access: Access): Counts | undefined {
  const { processDefinitionKey, filter } = of;
  const comparison = { operator: '$eq', value: processDefinitionKey } as const;
  const filters = [{ kind: 'field', field: 'processDefinitionKey', comparison } as const, filter];
  const { sql, parameters } = matchingCondition(
    database,
    PROCESS_INSTANCE_FIELDS,
    { kind: 'all', filters },
    access,
  );
  if (sql === NEVER.sql) return undefined;
  const instances = `${IS_READ} AND instance IN (SELECT key FROM processInstances WHERE ${sql})`;
  if (of.countsProcessInstances === true) return { sql: processInstanceCounts(instances), parameters };
  if (filter.kind === 'all' && filter.filters.length === 0) {
    const elements = 'element IN (SELECT id FROM elements WHERE definition = ?)';
    const counters = `SELECT element, state, n FROM elementCounts WHERE ${elements}`;
    const key = keyOf(processDefinitionKey);
    return { sql: withStuckBodies(counters, elements), parameters: [key, key] };
  }
  const isOfInstances = `EXISTS (SELECT 1 FROM processInstances WHERE key = elementInstances.instance AND ${sql})`;
  return {
    sql: withStuckBodies(elementInstanceCounts(instances), isOfInstances),
    parameters: [...parameters, ...parameters],
  };
}

const BODY = BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY');
/** The inner instances of a multi-instance element are counted instead of its body, unless the body has an incident of its own. */
const IS_STUCK_BODY = `incidents > 0 AND type = ${BODY} AND incident IS NOT NULL`;

/**
 * Extends the SQL query `counts` by the multi-instance bodies that have an incident of their own.
 * @param bodies an SQL condition that selects the element instances to count
 * @param index the index to force; SQLite would otherwise scan all element instances that the definition has ever run
 */
function withStuckBodies(counts: string, bodies: string, index = 'elementInstancesWithIncident'): string {
  return `${counts} UNION ALL SELECT element, ${WITH_INCIDENT}, 1 FROM elementInstances INDEXED BY ${index}
    WHERE ${IS_STUCK_BODY} AND ${bodies}`;
}

/**
 * Returns SQL that counts the element instances of some process instances, by element and state. Element and state are combined
 * into one number, because grouping by one column is faster than by two.
 */
function elementInstanceCounts(instances: string): string {
  return `
    SELECT place / 4 AS element, place % 4 AS state, n FROM (
      SELECT element * 4 + ${COUNTED_STATE} AS place, count(*) AS n
      FROM elementInstances INDEXED BY elementInstancesByScope WHERE ${instances} AND type <> ${BODY} GROUP BY place)`;
}

/** Returns SQL that counts each process instance once per element id and state, however often it has run the element. */
function processInstanceCounts(instances: string): string {
  return `
    SELECT min(element) AS element, state, count(DISTINCT instance) AS n FROM (
      SELECT element, instance, ${COUNTED_STATE} AS state FROM elementInstances INDEXED BY elementInstancesByScope
      WHERE ${instances} AND (type <> ${BODY} OR ${IS_STUCK_BODY}))
    CROSS JOIN elements ON id = element GROUP BY elementId, state`;
}
