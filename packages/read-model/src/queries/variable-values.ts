/** Every value that certain variables have had in some instances, or in the instances that have called them. */
import type { Access } from '@grevy/protocol';
import { MAX_CALL_DEPTH } from '../limits.js';
import type { Database } from '../storage/sqlite.js';
import type { QueryDefinition } from './query-definition.js';
import { isVisible, keyOf } from './result-rows.js';
import { READ_INSTANCES } from '../search/permissions.js';
import { WHOLE_VALUE } from '../search/variable-value.js';

export interface VariableValuesQuery {
  readonly processInstanceKeys: readonly string[];
  /** A regular expression for the names of the variables; case does not matter. */
  readonly namePattern: string;
}

/** Instances without such variables are left out. */
export interface VariableValues {
  readonly processInstanceKey: string;
  /** The values as JSON text. Only the beginning of an overwritten large value is kept. */
  readonly values: readonly string[];
}

const VARIABLES = `
  WITH RECURSIVE callers (key, depth) AS (
    VALUES (?, 0) UNION ALL
    SELECT i.parent, depth + 1 FROM callers JOIN processInstances i ON i.key = callers.key
    WHERE i.parent IS NOT NULL AND depth < ${MAX_CALL_DEPTH})
  SELECT v.key, n.name FROM callers CROSS JOIN variables v ON v.instance = callers.key JOIN names n ON n.id = v.name`;

const VALUES = `
  SELECT ${WHOLE_VALUE} AS value FROM variables WHERE key = ?
  UNION SELECT value FROM formerValues WHERE variable = ?`;

export const VARIABLE_VALUES: QueryDefinition<VariableValuesQuery, readonly VariableValues[]> = {
  permission: READ_INSTANCES,
  run: variableValues,
  merge: async (query, shards) =>
    (
      await shards.askOwners(query.processInstanceKeys, (processInstanceKeys) => ({
        ...query,
        processInstanceKeys,
      }))
    ).flat(),
  // These are the very values that masking hides.
  mask: () => Promise.resolve([]),
};

export function variableValues(
  database: Database,
  { processInstanceKeys, namePattern }: VariableValuesQuery,
  access: Access,
): readonly VariableValues[] {
  const names = new RegExp(namePattern, 'i');
  return processInstanceKeys.flatMap((processInstanceKey) => {
    if (!isVisible(database, processInstanceKey, access)) return [];
    const values = database
      .prepare<{ key: number; name: string }>(VARIABLES)
      .all(keyOf(processInstanceKey))
      .filter(({ name }) => names.test(name))
      .flatMap(({ key }) => database.prepare<{ value: string }>(VALUES).all(key, key))
      .map(({ value }) => value);
    return values.length === 0 ? [] : [{ processInstanceKey, values: [...new Set(values)] }];
  });
}
