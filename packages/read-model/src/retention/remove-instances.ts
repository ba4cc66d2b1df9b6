/** Removes finished process instances with all of their rows, and corrects the counters. */
import { keepAuditEntries } from '../entities/audit-logs/removed-instances.js';
import { type CountedElement, countElement } from '../entities/element-instances/counters.js';
import { countInstance } from '../entities/process-instances/counters.js';
import { TABLE_RULES } from '../entities/table-rules.js';
import { callerStatements } from '../entities/variables/removed-callers.js';
import type { Tables } from '../projection/tables.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE } from '../storage/states.js';
import { IN_INSTANCES } from './table-rule.js';

/** Statements that take a JSON list with the keys of the instances. */
export const INSTANCE_DELETIONS = [
  ...Object.values(TABLE_RULES).flatMap(({ sharedWithInstance = [] }) => sharedWithInstance),
  ...Object.entries(TABLE_RULES).flatMap(([table, { ofInstance }]) =>
    ofInstance === undefined ? [] : [`DELETE FROM ${table} WHERE ${ofInstance}`],
  ),
];

const ELEMENTS = `SELECT key, element, type, state, incidents, startedMs, endedMs FROM elementInstances WHERE instance ${IN_INSTANCES}`;

/**
 * Queues the removal, which runs when the tables are written. Each table gets one statement for the whole set.
 * @param deletedMs the time of the record that deletes the instances, or null if no record deletes them
 * @returns how many of the instances are finished and were not removed before
 */
export function removeInstances(
  tables: Tables,
  keys: readonly number[],
  deletedMs: number | null = null,
  isErasure = false,
): number {
  const instances = keys
    .flatMap((key) => tables.processInstances.find(key) ?? [])
    .filter(({ state }) => state !== ACTIVE);
  if (instances.length === 0) return 0;
  const { statements } = tables;
  const database: Pick<Database, 'prepare'> = { prepare: (sql) => statements.prepared(sql) };
  const list = JSON.stringify(instances.map(({ key }) => key));
  for (const instance of instances) {
    countInstance(tables, instance, -1);
    tables.processInstances.remove(instance.key);
  }
  for (const element of database.prepare<CountedElement>(ELEMENTS).all(list)) {
    countElement(tables, element, -1);
    tables.elementInstances.forget(element.key);
  }
  tables.takenFlows.forget(list);
  tables.documents.unindex(list);
  keepAuditEntries(tables, instances, deletedMs);
  for (const { sql, parameters } of callerStatements(database, list, isErasure))
    statements.add(sql, ...parameters);
  for (const deletion of INSTANCE_DELETIONS) statements.add(deletion, list);
  return instances.length;
}
