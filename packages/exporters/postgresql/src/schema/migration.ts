/** The SQL that creates the tables and views, or upgrades older ones. Every statement is idempotent. */
import { createHash } from 'node:crypto';
import { VIEW_STATEMENTS } from '../views/views.js';
import { HISTORY_TABLES } from './history-tables.js';
import { deletionFunction } from './instance-deletion.js';
import { quoteName, quoteString } from './quoting.js';
import { STATUS_TABLES } from './status-tables.js';
import { creationOf, type Table } from './table.js';

export const ALL_TABLES: Readonly<Record<string, Table>> = { ...STATUS_TABLES, ...HISTORY_TABLES };

/**
 * The version of the PostgreSQL schema. A later version only adds to the tables, so a broker that is not upgraded yet, or was
 * rolled back, can still write to them.
 */
export const SCHEMA_VERSION = 1;

export const VIEWS_CHECKSUM = createHash('sha256')
  .update(VIEW_STATEMENTS.join(';'))
  .digest('hex')
  .slice(0, 16);

/** Returns the migration's statements. They must run in one transaction, and the schema must already exist. */
export function migrationStatements(schema: string): string[] {
  return [
    `SET LOCAL search_path = ${quoteName(schema)}`,
    ...Object.entries(ALL_TABLES).flatMap(([name, table]) => creationOf(name, table)),
    ...deletionFunction(quoteName(schema)),
    ...VIEW_STATEMENTS,
    `INSERT INTO schema_version (version, views_checksum, installed_at)
VALUES (${SCHEMA_VERSION}, '${VIEWS_CHECKSUM}', now()) ON CONFLICT DO NOTHING`,
  ];
}

export interface SchemaRoles {
  /** The database user that the exporter connects as. */
  readonly writer?: string | undefined;
  readonly reader?: string | undefined;
}

/** The whole migration as a script for `psql`. */
export function schemaScript(schema: string, { writer, reader }: SchemaRoles = {}): string {
  const name = quoteName(schema);
  // Even with IF NOT EXISTS, creating a schema needs a privilege on the database that the owner of the schema may lack.
  const creation = `BEGIN IF to_regnamespace(${quoteString(name)}) IS NULL THEN CREATE SCHEMA ${name}; END IF; END`;
  const written = Object.keys(ALL_TABLES).filter((table) => table !== 'schema_version');
  const statements = [
    `DO ${quoteString(creation)}`,
    ...migrationStatements(schema),
    ...grants(name, writer, [
      'SELECT ON schema_version',
      `SELECT, INSERT, UPDATE, DELETE ON ${written.join(', ')}`,
    ]),
    ...grants(name, reader, [`SELECT ON ALL TABLES IN SCHEMA ${name}`]),
  ];
  return ['BEGIN', ...statements, 'COMMIT'].map((statement) => `${statement};\n`).join('');
}

function grants(schema: string, role: string | undefined, privileges: readonly string[]): string[] {
  if (role === undefined) return [];
  return [`USAGE ON SCHEMA ${schema}`, ...privileges].map(
    (privilege) => `GRANT ${privilege} TO ${quoteName(role)}`,
  );
}
