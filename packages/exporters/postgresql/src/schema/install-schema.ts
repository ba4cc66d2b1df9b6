/** Creates or migrates the schema if it is out of date. For an up-to-date schema, a user needs no privilege to change it. */
import type { Connection } from '../connection/connection.js';
import { INSUFFICIENT_PRIVILEGE, sqlStateOf } from '../connection/problems.js';
import { ExportProblem } from '../errors.js';
import { ALL_TABLES, migrationStatements, SCHEMA_VERSION, VIEWS_CHECKSUM } from './migration.js';
import { quoteName } from './quoting.js';

const ADVICE = 'Have an administrator run the output of "grevy postgresql schema".';

type Need = 'nothing' | 'views' | 'tables' | 'schema';

/**
 * Creates or migrates the schema if necessary.
 * @returns a warning if only the views could not be replaced, which does not hinder the export
 * @throws {ExportProblem} if the tables cannot be created or migrated
 */
export async function installSchema(connection: Connection, schema: string): Promise<string | undefined> {
  const need = await needOf(connection, schema);
  if (need === 'nothing') return undefined;
  try {
    await connection.transaction(() => migrate(connection, schema));
    return undefined;
  } catch (error) {
    const sqlState = sqlStateOf(error);
    if (!(error instanceof ExportProblem) || sqlState === undefined) throw error;
    if (need === 'views') return `The views in ${quoteName(schema)} are outdated. ${error.message} ${ADVICE}`;
    if (sqlState !== INSUFFICIENT_PRIVILEGE) throw error;
    throw new ExportProblem('The database user may not create the tables.', `${ADVICE} ${error.message}`);
  }
}

/**
 * Migrates the schema under a lock. It checks again what is needed, because another connection may have migrated it meanwhile.
 */
async function migrate(connection: Connection, schema: string): Promise<void> {
  await connection.lock(`schema ${schema}`);
  const need = await needOf(connection, schema);
  if (need === 'nothing') return;
  // Even with IF NOT EXISTS, this statement needs a privilege on the database that the owner of a schema may lack.
  if (need === 'schema') await connection.query(`CREATE SCHEMA ${quoteName(schema)}`);
  await connection.query(migrationStatements(schema).join(';\n'));
}

async function needOf(connection: Connection, schema: string): Promise<Need> {
  const found = await connection.query<{ name: string | null; is_ours: boolean }>(
    `SELECT relname AS name, EXISTS (SELECT FROM pg_attribute WHERE attrelid = c.oid AND attname = 'views_checksum') AS is_ours
     FROM pg_namespace n LEFT JOIN pg_class c ON c.relnamespace = n.oid AND relname = ANY ($2) WHERE nspname = $1`,
    schema,
    Object.keys(ALL_TABLES),
  );
  if (found.length === 0) return 'schema';
  if (!found.some(({ is_ours }) => is_ours)) {
    const names = found.flatMap(({ name }) => name ?? []);
    if (names.length === 0) return 'tables';
    throw new ExportProblem(
      'The schema has tables of another application.',
      `${quoteName(schema)} already has ${names.join(', ')}. Name another schema in grevy.postgresql.schema.`,
    );
  }
  const installed = await connection.query<{ version: number; views_checksum: string }>(
    `SELECT version, views_checksum FROM ${quoteName(schema)}.schema_version WHERE version >= $1`,
    SCHEMA_VERSION,
  );
  if (installed.length === 0) return 'tables';
  // A row with a higher version means that a newer release has installed its views, which this release must not replace.
  const isCurrent = installed.some(
    (row) => row.version > SCHEMA_VERSION || row.views_checksum === VIEWS_CHECKSUM,
  );
  return isCurrent ? 'nothing' : 'views';
}
