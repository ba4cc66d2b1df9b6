/**
 * The helper queries that the SQL connector runs before a user's statement, so that values are converted in the same way on every
 * PostgreSQL server.
 */
import pg from 'pg';
import { input } from '../../input.js';
import type { BoundStatement } from './statement.js';

/**
 * Sets the output formats that `column-values.ts` expects. A server, a database, a role or the property `options` may have chosen
 * others. The formats are set by a query and not at login, because a connection pooler would reject them there.
 */
export const SET_FORMATS: BoundStatement = {
  text: `SELECT set_config('DateStyle', 'ISO', false), set_config('IntervalStyle', 'postgres', false),
    set_config('bytea_output', 'hex', false), set_config('extra_float_digits', '3', false),
    set_config('array_nulls', 'on', false), set_config('client_encoding', 'UTF8', false)`,
  values: [],
};

/**
 * Queries whether the PostgreSQL server is a secondary. As in the JDBC driver, that means a server that accepts no writes. A
 * read-only mode that this connection has set itself does not count.
 */
export const SELECT_IS_SECONDARY: BoundStatement = {
  text: `SELECT pg_is_in_recovery() OR (setting = 'on' AND source <> 'client') AS "isSecondary"
    FROM pg_catalog.pg_settings WHERE name = 'default_transaction_read_only'`,
  values: [],
};

export const readParameterTypes = input.list(input.object({ name: input.text, isArray: input.boolean }));

/**
 * Returns a query for the names of the PostgreSQL types with these OIDs, one row each. A domain is resolved to its base type, and
 * an array to its element type.
 */
export function selectTypes(oids: readonly number[]): BoundStatement {
  return {
    text: `WITH RECURSIVE step(place, type, is_array) AS (
        SELECT place, type, false FROM unnest($1::oid[]) WITH ORDINALITY AS given(type, place)
        UNION ALL
        SELECT place, CASE typtype WHEN 'd' THEN typbasetype ELSE typelem END, is_array OR typcategory = 'A'
        FROM step JOIN pg_catalog.pg_type ON oid = type WHERE typtype = 'd' OR typcategory = 'A')
      SELECT typname AS name, is_array AS "isArray"
      FROM step JOIN pg_catalog.pg_type ON oid = type WHERE typtype <> 'd' AND typcategory <> 'A' ORDER BY place`,
    values: [oids.map(String)],
  };
}

/** Returns a query that makes the server parse a statement without executing it. The driver has no call for that. */
export function describeQuery(text: string, onTypes: (oids: readonly number[]) => void): pg.Query {
  const query = new pg.Query(text);
  query.submit = (connection) => {
    const listener = ({ dataTypeIDs }: { dataTypeIDs: number[] }): void =>
      onTypes(dataTypeIDs.map((oid) => oid >>> 0));
    connection.removeAllListeners('parameterDescription').once('parameterDescription', listener);
    connection.parse({ name: '', text, types: [] }, true);
    connection.describe({ type: 'S' }, true);
    connection.sync();
  };
  return query;
}
