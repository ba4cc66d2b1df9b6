/**
 * Keeps variable values of a parent process instance when that instance is removed from the history (ADR 149).
 * A child instance may contain a copy of a masked value, and masking recognizes the copy only by comparing it with the original.
 * This covers unmasked variables too, because they may be masked later.
 */
import { keepScalars, scalarsIn } from '../../masking/json-tokens.js';
import { prefixOf, TextFinder } from '../../masking/text-finder.js';
import { IN_INSTANCES } from '../../retention/table-rule.js';
import type { Condition } from '../../search/field.js';
import type { Database } from '../../storage/sqlite.js';
import type { RemovedCallerRow } from './row.js';
import { type WrittenValue, writtenValuesOf } from './written-values.js';

const CALLERS_AND_CALLED = `SELECT key, parent, coalesce(root, key) AS root, definition,
    EXISTS (SELECT 1 FROM processInstances WHERE parent = i.key UNION ALL SELECT 1 FROM removedCallers WHERE parent = i.key) AS hasCalled
  FROM processInstances i WHERE key ${IN_INSTANCES} AND (?2 OR parent IS NOT NULL OR hasCalled)`;

export const CALLED_INSTANCES = `
  WITH RECURSIVE tree (key) AS (
    VALUES (?1)
    UNION SELECT i.key FROM tree JOIN processInstances i ON i.parent = tree.key
    UNION SELECT r.instance FROM tree JOIN removedCallers r ON r.parent = tree.key)
  SELECT key FROM tree WHERE key <> ?1`;

/**
 * Selects the error messages of a called instance's incidents and jobs. They are searched for the caller's values too, because a
 * worker's message may quote such a value even if no variable of the called instance has it.
 */
const MESSAGES = `SELECT message FROM incidents WHERE instance = ?1
  UNION SELECT errorMessage FROM jobs WHERE instance = ?1 AND errorMessage IS NOT NULL`;

const INSERT =
  'INSERT OR IGNORE INTO removedCallers (instance, parent, root, definition, writtenValues) VALUES (?, ?, ?, ?, ?)';

const DELETE_UNUSED = `DELETE FROM removedCallers WHERE root IN (
  SELECT listed.value FROM json_each(?2) listed
  WHERE NOT EXISTS (SELECT 1 FROM processInstances WHERE root = listed.value AND key NOT ${IN_INSTANCES}))`;

/**
 * Returns the SQL statements that update the table `removedCallers` when process instances are removed. Call it before the rows
 * of these instances are deleted.
 * @param keys the keys of the instances as a JSON list
 */
export function callerStatements(
  database: Pick<Database, 'prepare'>,
  keys: string,
  isErasure = false,
): readonly Condition[] {
  type Row = Pick<RemovedCallerRow, 'parent' | 'root' | 'definition'> & { key: number; hasCalled: number };
  const rows = database.prepare<Row>(CALLERS_AND_CALLED).all(keys, Number(isErasure));
  if (rows.length === 0) return [];
  // When a parent process instance is removed, some of its variable values are normally kept, so that copies of them in its child
  // instances can still be masked. An erasure keeps no values, because it removes the child instances too.
  const callers = isErasure ? [] : rows.filter(({ hasCalled }) => hasCalled === 1);
  const insertions = callers.map(({ key, parent, root, definition }) => ({
    sql: INSERT,
    parameters: [key, parent, root, definition, JSON.stringify(repeatedValuesOf(database, key))],
  }));
  const roots = JSON.stringify([...new Set(rows.map(({ root }) => root))]);
  return [...insertions, { sql: DELETE_UNUSED, parameters: [keys, roots] }];
}

function repeatedValuesOf(database: Pick<Database, 'prepare'>, key: number): readonly WrittenValue[] {
  const written = writtenValuesOf(database, key);
  const finder = new TextFinder(written.flatMap(({ value }) => scalarsIn(value)));
  const repeated = new Set<string>();
  for (const called of database.prepare<{ key: number }>(CALLED_INSTANCES).all(key)) {
    const messages = database.prepare<{ message: string }>(MESSAGES).all(called.key);
    const scalars = writtenValuesOf(database, called.key).flatMap(({ value }) => scalarsIn(value));
    for (const text of new Set([...scalars, ...messages.map(({ message }) => message)]))
      for (const prefix of finder.prefixesIn(text)) repeated.add(prefix);
  }
  return written
    .map((each) => ({ ...each, value: keepScalars(each.value, (text) => repeated.has(prefixOf(text))) }))
    .filter(({ value }) => scalarsIn(value).length > 0);
}
