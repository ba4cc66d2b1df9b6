/** The SQL that creates the tables and views, or brings older ones up to date. Every statement is repeatable. */
import { createHash } from 'node:crypto';
import { VIEW_STATEMENTS } from '../views/views.js';
import { HISTORY_TABLES } from './history-tables.js';
import { quoteName } from './quoting.js';
import { STATUS_TABLES } from './status-tables.js';
import { creationOf, type Table } from './table.js';

export const DEFAULT_SCHEMA = 'grevy';

/** A later version only adds to the tables, so a broker that is not upgraded yet, or is rolled back, can still write them. */
export const SCHEMA_VERSION = 1;

export const VIEWS_CHECKSUM = createHash('sha256')
  .update(VIEW_STATEMENTS.join(';'))
  .digest('hex')
  .slice(0, 16);

/** The statements must run in one transaction, and the schema must exist. */
export function migrationStatements(schema: string): string[] {
  const tables: Readonly<Record<string, Table>> = { ...STATUS_TABLES, ...HISTORY_TABLES };
  return [
    `SET LOCAL search_path = ${quoteName(schema)}`,
    ...Object.entries(tables).flatMap(([name, table]) => creationOf(name, table)),
    ...VIEW_STATEMENTS,
    `INSERT INTO schema_version VALUES (${SCHEMA_VERSION}, '${VIEWS_CHECKSUM}', now()) ON CONFLICT DO NOTHING`,
  ];
}

/** The whole migration as a script for `psql`. */
export function schemaScript(schema: string): string {
  const statements = [`CREATE SCHEMA IF NOT EXISTS ${quoteName(schema)}`, ...migrationStatements(schema)];
  return ['BEGIN', ...statements, 'COMMIT'].map((statement) => `${statement};\n`).join('');
}
