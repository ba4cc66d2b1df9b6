/** Finds the name of the end event at which each completed instance of a list has ended. */
import type { Access } from '@grevy/protocol';
import { outcomeName } from '../entities/process-instances/outcome.js';
import { READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { COMPLETED } from '../storage/states.js';
import { type AboutInstances, hasNoValues, type QueryDefinition } from './query-definition.js';
import { keyOf, keyTextOf, visibleAmong } from './result-rows.js';

export interface InstanceOutcome {
  readonly processInstanceKey: string;
  readonly outcome: string | null;
}

const OUTCOMES = `SELECT i.key, ${outcomeName('i.key')} AS outcome
  FROM json_each(?) wanted CROSS JOIN processInstances i ON i.key = wanted.value WHERE i.state = ${COMPLETED}`;

export const INSTANCE_OUTCOMES: QueryDefinition<AboutInstances, readonly InstanceOutcome[]> = {
  permission: READ_INSTANCES,
  run: instanceOutcomes,
  merge: async ({ processInstanceKeys }, shards) =>
    (await shards.askOwners(processInstanceKeys, (own) => ({ processInstanceKeys: own }))).flat(),
  mask: hasNoValues,
};

function instanceOutcomes(
  database: Database,
  { processInstanceKeys }: AboutInstances,
  access: Access,
): readonly InstanceOutcome[] {
  return database
    .prepare<{ key: number; outcome: string | null }>(OUTCOMES)
    .all(JSON.stringify(visibleAmong(database, processInstanceKeys, access).map(keyOf)))
    .map(({ key, outcome }) => ({ processInstanceKey: keyTextOf(key), outcome }));
}
