/** Runs a query by its name, within the permissions of its caller. */
import type { Access } from '@grevy/protocol';
import { narrowedToProcessesWith } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { withoutForeignKeys } from './foreign-keys.js';
import { type Queries, QUERY_DEFINITIONS } from './queries.js';

/**
 * Runs the query with this name.
 * @param query a value of the query type that the name has in `Queries`
 * @returns the input of `decodeQueryResult`
 */
export function runQuery(database: Database, name: keyof Queries, query: object, access: Access): unknown {
  const { permission, run } = QUERY_DEFINITIONS[name];
  const narrowed = permission === 'of-each-kind' ? access : narrowedToProcessesWith(access, permission);
  return run(database, withoutForeignKeys(database, query, narrowed) as never, narrowed);
}

export function decodeQueryResult(name: keyof Queries, found: unknown): unknown {
  const { decode } = QUERY_DEFINITIONS[name];
  return decode === undefined ? found : decode(found as never);
}
