/** `grevy postgresql`: the commands for the export of the history to PostgreSQL. */
import type { Command } from 'commander';
import { lazyAction } from '../../terminal/lazy-action.js';

/**
 * Adds the group `grevy postgresql` to the program.
 * @returns the subcommand that reads the server's settings
 */
export function addPostgresqlCommands(program: Command): Command {
  return program
    .command('postgresql')
    .summary('Prepare the export to PostgreSQL')
    .description(
      'Prepare a database for the export of the history, which "grevy start --postgresql <url>" switches on.',
    )
    .command('schema')
    .summary('Print the SQL that creates or migrates the schema')
    .description(
      'Print the SQL that creates or migrates the tables and views, for an administrator to run. It may be run repeatedly.',
    )
    .option('--schema <name>', 'name of the schema (GREVY_POSTGRESQL_SCHEMA, default grevy)')
    .option('--writer <role>', 'also grant this role what the export needs')
    .option('--reader <role>', 'also let this role read all tables and views')
    .action(lazyAction(async () => (await import('./postgresql-schema.js')).printPostgresqlSchema));
}
