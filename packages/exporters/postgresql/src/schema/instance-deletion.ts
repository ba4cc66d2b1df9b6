/** Deletes process instances with their rows, for the exporter and in a function for administrators. */
import { HISTORY_TABLES } from './history-tables.js';
import { quoteString } from './quoting.js';

export const TABLES_OF_INSTANCES: readonly string[] = Object.entries(HISTORY_TABLES).flatMap(
  ([name, { columns }]) => ('process_instance_key' in columns ? [name] : []),
);

/**
 * Returns the statements that delete instances from each table. Their parameter is an array of keys.
 * @param schema the schema's name, quoted for SQL
 */
export function instanceDeletions(schema: string, tables = TABLES_OF_INSTANCES): readonly string[] {
  return [...tables, 'undone_rows'].map(
    (table) => `DELETE FROM ${schema}.${table} WHERE process_instance_key = ANY ($1)`,
  );
}

/**
 * Returns the SQL that defines a PostgreSQL function with which administrators delete exported instances. It is needed for
 * instances that have expired in Grevy, which the API can no longer delete. The function runs with its caller's privileges.
 */
export function deletionFunction(schema: string): readonly string[] {
  const signature = 'delete_process_instances(VARIADIC process_instance_keys bigint[])';
  const body = instanceDeletions(schema).map((statement) => `\n  ${statement};`);
  return [
    `CREATE OR REPLACE FUNCTION ${signature} RETURNS void LANGUAGE sql AS ${quoteString(`${body.join('')}\n`)}`,
    `COMMENT ON FUNCTION ${signature} IS 'Deletes process instances that have expired in Grevy, with all of their rows.'`,
  ];
}
