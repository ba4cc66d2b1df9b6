/**
 * Reads the masked values of many process instances with two SQL statements, which is much faster than reading them instance by
 * instance. This works only for "plain" instances, whose masked values are all in untruncated variables of their own or of their
 * callers.
 */
import {
  MAX_CALL_DEPTH,
  MAX_CHAINED_CONDITIONS,
  MAX_PLAIN_VALUE_ROWS,
  PLAIN_VALUES_RESULT_SHARE,
} from '../limits.js';
import { RESULT_LIMIT_BYTES, ResultTooLargeError } from '../result-size.js';
import { type Columns, manyRows, rowsOfText, textOfManyRows } from '../storage/many-rows.js';
import type { Database } from '../storage/sqlite.js';
import { TERMINATED } from '../storage/states.js';
import { rowsByInstance, variablesOf } from '../storage/variables/relations.js';
import { isConnectorError } from './error-sentences.js';
import type { MaskedNames } from './masked-names.js';

interface PlainInstance {
  readonly parent: number | null;
  readonly values: string[];
}

interface ValueRow {
  readonly instance: number;
  readonly name: string;
  readonly value: string;
  readonly isTruncated: number;
}

/**
 * Selects the process instances whose masked values are all in the variables of the instance or of its parent instances. It
 * excludes:
 * - restarted instances and those with trimmed history, which keep values in other tables
 * - root instances with a terminated instance in their hierarchy, which may have thrown an event with values
 */
const PLAIN_INSTANCES = `FROM (
    WITH RECURSIVE chain(key) AS (
      SELECT value FROM json_each(?)
      UNION SELECT parent FROM chain CROSS JOIN processInstances USING (key) WHERE parent IS NOT NULL LIMIT ${MAX_PLAIN_VALUE_ROWS})
    SELECT key FROM chain) listed
  CROSS JOIN processInstances i ON i.key = listed.key
  WHERE NOT EXISTS (SELECT 1 FROM trimmedInstances WHERE instance = i.key)
    AND NOT EXISTS (SELECT 1 FROM instanceRestarts WHERE instance = i.key) AND (i.parent IS NOT NULL
    OR NOT EXISTS (SELECT 1 FROM processInstances WHERE root = coalesce(i.root, i.key) AND +state = ${TERMINATED}))`;

const IS_LISTED = 'IN (SELECT value FROM json_each(?1))';

const VALUE_COLUMNS: Columns<ValueRow> = {
  instance: 'w.instance',
  name: 'n.name',
  value: 'w.value',
  isTruncated: 'w.isTruncated',
};

/**
 * Builds a FROM clause that selects the current and former values of variables that might need masking.
 * @param mayBeMasked builds the SQL condition for such a value, given the alias of the table that holds it
 */
const valuesWhere = (mayBeMasked: (row: string) => string) => `FROM (
    SELECT v.instance, v.name, v.value, v.isTruncated FROM ${variablesOf(IS_LISTED, 'v')} WHERE ${mayBeMasked('v')}
    UNION ALL SELECT v.instance, v.name, f.value, f.isTruncated FROM ${rowsByInstance('v')} CROSS JOIN formerValues f ON f.variable = v.key
    WHERE v.instance ${IS_LISTED} AND ${mayBeMasked('f')}) w
  CROSS JOIN names n ON n.id = w.name LIMIT ${MAX_PLAIN_VALUE_ROWS + 1}`;

/**
 * Returns SQL that selects only the variables that may be masked or have a masked field. `LIKE` looks for the masked names, and
 * ignores ASCII case as masking does. Values with a Unicode escape are always selected, because an escape can disguise a name.
 */
function valuesOfNames({ plainParts }: MaskedNames): string {
  if (plainParts.length > MAX_CHAINED_CONDITIONS) return valuesWhere(() => 'true');
  const mentions = (text: string) => plainParts.map((part) => `${text} LIKE '%${part}%'`).join(' OR ');
  return valuesWhere(
    (row) => `(${row}.isTruncated OR +v.name IN (SELECT id FROM names WHERE ${mentions('name')})
      OR (${row}.value >= '[' AND (${mentions(`${row}.value`)} OR instr(${row}.value, '\\u'))))`,
  );
}

/**
 * Returns, for each process instance, the distinct values to mask, as JSON text. They come from the variables of the instance and
 * of its callers. Instances with truncated values, or with other sources of masked values, are left out of the result.
 */
export function plainValuesOf(
  database: Database,
  names: MaskedNames,
  keys: readonly number[],
): ReadonlyMap<number, readonly string[]> {
  const instances = new Map<number, PlainInstance>(
    manyRows<{ key: number; parent: number | null }>(
      database,
      { key: 'i.key', parent: 'i.parent' },
      PLAIN_INSTANCES,
      [JSON.stringify(keys)],
    ).map(({ key, parent }) => [key, { parent, values: [] }]),
  );
  const rows = valueRowsOf(database, names, [...instances.keys()]);
  if (rows === undefined) return new Map();
  for (const { instance, name, value, isTruncated } of rows) {
    const mayHaveSentences = isConnectorError(value) && names.allValuesIn(name, value).length > 0;
    if (isTruncated === 1 || mayHaveSentences) instances.delete(instance);
    instances.get(instance)?.values.push(...names.valuesIn(name, value));
  }
  const found = new Map<number, readonly string[]>();
  for (const key of keys) {
    const values = withCallers(key, instances);
    if (values !== undefined) found.set(key, values);
  }
  return found;
}

/**
 * Reads the variable values that might need masking in the given process instances. Returns undefined if they exceed the size or
 * row limit for reading several instances together.
 */
function valueRowsOf(
  database: Database,
  names: MaskedNames,
  keys: readonly number[],
): readonly ValueRow[] | undefined {
  try {
    const text = textOfManyRows(database, VALUE_COLUMNS, valuesOfNames(names), [JSON.stringify(keys)]);
    if (text.length > RESULT_LIMIT_BYTES * PLAIN_VALUES_RESULT_SHARE) return undefined;
    const rows = rowsOfText(VALUE_COLUMNS, text);
    return rows.length > MAX_PLAIN_VALUE_ROWS ? undefined : rows;
  } catch (error) {
    if (error instanceof ResultTooLargeError) return undefined;
    throw error;
  }
}

/**
 * Returns the masked values of an instance and its callers. Returns undefined if any of these instances is missing from
 * `instances`.
 */
function withCallers(
  key: number,
  instances: ReadonlyMap<number, PlainInstance>,
): readonly string[] | undefined {
  const values = new Set<string>();
  let instance = instances.get(key);
  for (let depth = 0; instance !== undefined && depth <= MAX_CALL_DEPTH; depth += 1) {
    for (const value of instance.values) values.add(value);
    if (instance.parent === null) return [...values];
    instance = instances.get(instance.parent);
  }
  return undefined;
}
