/** How many instances of each element are active, have an incident, were completed or cancelled. */
import { BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { PROCESS_INSTANCES } from '../entities/process-instances.js';
import { isVisible, keyOf } from './question.js';
import { matchingCondition } from '../search/matching.js';
import { IS_READ } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE, COMPLETED, TERMINATED, WITH_INCIDENT } from '../storage/states.js';
import type { Filter } from '../query.js';

export interface ElementStatisticsQuestion {
  /** Of all instances of a definition that the filter of `process-instances` lets through, or of one instance. */
  readonly of:
    | { readonly processDefinitionKey: string; readonly filter: Filter }
    | { readonly processInstanceKey: string };
  readonly tenantIds: readonly string[] | undefined;
}

/** `active` are those without an incident; `incidents` those with one, also in what they contain or have called. */
export interface ElementStatistics {
  readonly elementId: string;
  readonly active: number;
  readonly canceled: number;
  readonly incidents: number;
  readonly completed: number;
}

export function elementStatistics(
  database: Database,
  { of, tenantIds }: ElementStatisticsQuestion,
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
    if (!('processInstanceKey' in of) || !isVisible(database, of.processInstanceKey, tenantIds)) return [];
    return database.prepare(summed(counted('instance = ?'))).all(keyOf(of.processInstanceKey));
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
      tenantIds,
    );
    const hasNoFilter = filter.kind === 'all' && filter.filters.length === 0;
    if (hasNoFilter && sql !== '0') {
      return database.prepare(summed('elementCounts', 'definition = ?')).all(keyOf(processDefinitionKey));
    }
    const instances = `${IS_READ} AND instance IN (SELECT key FROM processInstances WHERE ${sql})`;
    return database.prepare(summed(counted(instances))).all(...parameters);
  }
}

const BODY = BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY');

/** Counters by element and state, for each element that has any. */
function summed(counters: string, elements = '1'): string {
  return `
    SELECT elementId, sum(n * (state = ${ACTIVE})) AS active, sum(n * (state = ${COMPLETED})) AS completed,
      sum(n * (state = ${TERMINATED})) AS canceled, sum(n * (state = ${WITH_INCIDENT})) AS incidents
    FROM elements e JOIN ${counters} c ON c.element = e.id WHERE ${elements} GROUP BY e.id HAVING sum(n) > 0`;
}

/**
 * The same as `elementCounts` has for all, of some element instances. They are sorted by one number, which takes less time
 * than by two.
 */
function counted(instances: string): string {
  const state = `iif(state = ${ACTIVE} AND incidents > 0, ${WITH_INCIDENT}, state)`;
  return `(
    SELECT place / 4 AS element, place % 4 AS state, n FROM (
      SELECT element * 4 + ${state} AS place, count(*) AS n
      FROM elementInstances INDEXED BY elementInstancesByScope WHERE ${instances} AND type <> ${BODY} GROUP BY place))`;
}
