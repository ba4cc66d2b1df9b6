/** Removes finished process instances with all that belongs to them; the counters follow. */
import { KEYS_PER_PARTITION } from '../storage/column-values.js';
import { ACTIVE } from '../storage/states.js';
import { TABLE_RULES } from '../storage/table-rules.js';
import { countElement, countInstance, type CountedElement } from '../entities/process-instances/counters.js';
import type { Tables } from '../projection/tables.js';

/** The key of the process instance `?1` as the API writes it, and as the receivers of a message have it. */
const KEY_TEXT = `CAST(((CAST(?1 AS INTEGER) / ${KEYS_PER_PARTITION}) << 51) + CAST(?1 AS INTEGER) % ${KEYS_PER_PARTITION} AS TEXT)`;
const OTHER_RECEIVERS = `json_each(receivers) WHERE json_extract(value, '$.processInstanceKey') <> ${KEY_TEXT}`;
const IS_RECEIVED = 'key IN (SELECT message FROM correlations WHERE instance = ?1)';

/** Rows that an instance shares with others go with the last of them. A message has a correlation key, and a cause an error text. */
const SHARED_ROW_DELETIONS = [
  `DELETE FROM messages WHERE ${IS_RECEIVED} AND NOT EXISTS (SELECT 1 FROM ${OTHER_RECEIVERS})`,
  `UPDATE messages SET receivers = (SELECT json_group_array(json(value)) FROM ${OTHER_RECEIVERS}) WHERE ${IS_RECEIVED}`,
  `DELETE FROM causes WHERE id IN (SELECT cause FROM incidents WHERE instance = ?1)
     AND NOT EXISTS (SELECT 1 FROM incidents WHERE cause = causes.id AND instance <> ?1)`,
];

/** Statements that take the key of the instance. */
export const INSTANCE_DELETIONS = [
  ...SHARED_ROW_DELETIONS,
  ...Object.entries(TABLE_RULES).flatMap(([table, { ofInstance }]) =>
    ofInstance === undefined ? [] : [`DELETE FROM ${table} WHERE ${ofInstance}`],
  ),
];

const ELEMENTS =
  'SELECT key, element, type, state, incidents, startedMs, endedMs FROM elementInstances WHERE instance = ?';

/**
 * Plans the removal; it is done when the tables are written.
 * @returns whether the instance is finished and was not removed before
 */
export function removeInstance(tables: Tables, key: number): boolean {
  const instance = tables.processInstances.find(key);
  if (instance === undefined || instance.state === ACTIVE) return false;
  const { statements } = tables;
  countInstance(tables, instance, -1);
  // The rows have the columns that were selected.
  const elements = statements.prepared(ELEMENTS).all(key) as CountedElement[];
  for (const element of elements) {
    countElement(tables, element, -1);
    tables.elementInstances.forget(element.key);
  }
  tables.takenFlows.forget(key);
  for (const deletion of INSTANCE_DELETIONS) statements.add(deletion, key);
  tables.processInstances.remove(key);
  return true;
}
