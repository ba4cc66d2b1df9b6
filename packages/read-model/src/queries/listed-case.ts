/** Reads what every response about a case has: the instance, its outcome, and its whole variables. */
import type { ListedCase } from '@grevy/api';
import { outcomeId } from '../entities/process-instances/outcome.js';
import { isNotDropped } from '../entities/variables/row.js';
import { MAX_PAGE_SIZE } from '../limits.js';
import type { CountPart } from '../result-size.js';
import { WHOLE_VALUE } from '../search/variable-value.js';
import type { Database } from '../storage/sqlite.js';
import { variablesOf } from '../storage/variables/relations.js';
import { keyOf } from './result-rows.js';
import { allVariablesIn } from './scope-variables.js';

/** A response about a case. Its variables stand apart as JSON text, so that their numbers stay exact. */
export interface WithVariables<Found> {
  readonly found: Omit<Found, 'variables'>;
  readonly variables: readonly { readonly name: string; readonly value: string }[];
}

const END_EVENT = `SELECT ${outcomeId('i.key')} AS id FROM processInstances i WHERE i.key = ?`;

/** Selects the variables of the instance `?1` that have one of the names `?2`, or all. The general search is too slow for a page of cases. */
const OWN_VARIABLES = `SELECT n.name, ${WHOLE_VALUE} AS value FROM ${variablesOf('= ?1')} CROSS JOIN names n ON n.id = variables.name
  WHERE scope IS NULL AND ${isNotDropped('variables')} AND (?2 IS NULL OR n.name IN (SELECT value FROM json_each(?2)))
  LIMIT ${MAX_PAGE_SIZE}`;

/** The caller's access to the instance must have been checked. */
export function listedCase(
  database: Database,
  instance: ListedCase['instance'],
  fetchVariables: readonly string[] | undefined,
  count: CountPart,
): WithVariables<ListedCase> {
  const { processInstanceKey, state } = instance;
  const endEvent =
    state === 'COMPLETED'
      ? database.prepare<{ id: string | null }>(END_EVENT).get(keyOf(processInstanceKey))
      : undefined;
  const names = fetchVariables === undefined ? null : JSON.stringify(fetchVariables);
  const variables = database
    .prepare<{ name: string; value: string }>(OWN_VARIABLES)
    .all(keyOf(processInstanceKey), names)
    .map(({ name, value }) => count({ name, value }));
  return { found: { instance, endEventId: endEvent?.id ?? null }, variables: allVariablesIn(variables) };
}
