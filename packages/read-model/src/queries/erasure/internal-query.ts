/**
 * Defines queries that only the server itself may run, and that return the rows of all tenants and processes. An erasure needs
 * them to see whether anything else still refers to the data that it deletes.
 */
import { seesEveryProcess } from '../../search/permissions.js';
import type { Database } from '../../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from '../query-definition.js';

/** SQL for the items of the JSON list `?1`. */
export const LISTED = '(SELECT value FROM json_each(?1))';

export function internalQuery<Query, Row>(
  run: (database: Database, query: Query) => readonly Row[],
): QueryDefinition<Query, readonly Row[]> {
  return {
    permission: 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE',
    run: (database, query, access) => {
      if (!seesEveryProcess(access) || access.maskedVariables.length > 0)
        throw new Error('This query needs full access.');
      return run(database, query);
    },
    merge: async (query, shards) => (await shards.askAll(query)).flat(),
    mask: hasNoValues,
  };
}
