/** The names that variables have in the instances of a process definition, in any scope. */
import type { Access } from '@grevy/protocol';
import { isNotDropped } from '../entities/variables/row.js';
import { READ_INSTANCES } from '../search/permissions.js';
import { IS_READ } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { MEMBERS, rowsByInstance } from '../storage/variables/relations.js';
import { type AboutDefinition, hasNoValues, type QueryDefinition } from './query-definition.js';
import { isDefinitionVisible, keyOf } from './result-rows.js';

const namesIn = (
  variables: string,
) => `SELECT v.name FROM processInstances i CROSS JOIN ${variables} ON v.instance = i.key
  WHERE ${IS_READ} AND i.definition = ?1 AND ${isNotDropped('v')}`;

const NAMES = `SELECT name FROM names WHERE id IN (${namesIn(rowsByInstance('v'))} UNION ALL ${namesIn(`${MEMBERS} v`)})`;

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
