/** The names that variables have in the instances of a process definition, in any scope. */
import type { Access } from '@grevy/protocol';
import { isNotDropped } from '../entities/variables/row.js';
import { READ_INSTANCES } from '../search/permissions.js';
import { IS_READ } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { type AboutDefinition, hasNoValues, type QueryDefinition } from './query-definition.js';
import { isDefinitionVisible, keyOf } from './result-rows.js';

const NAMES = `
  SELECT name FROM names WHERE id IN (
    SELECT v.name FROM processInstances i CROSS JOIN variables v INDEXED BY variablesByInstance ON v.instance = i.key
    WHERE ${IS_READ} AND i.definition = ? AND ${isNotDropped('v')})`;

export const VARIABLE_NAMES: QueryDefinition<AboutDefinition, readonly string[]> = {
  permission: READ_INSTANCES,
  run: variableNames,
  merge: async (query, shards) => [...new Set((await shards.askAll(query)).flat())],
  mask: hasNoValues,
};

function variableNames(
  database: Database,
  { processDefinitionKey }: AboutDefinition,
  access: Access,
): readonly string[] {
  if (!isDefinitionVisible(database, processDefinitionKey, access)) return [];
  return database
    .prepare<{ name: string }>(NAMES)
    .all(keyOf(processDefinitionKey))
    .map(({ name }) => name);
}
