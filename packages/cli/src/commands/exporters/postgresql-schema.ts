/** `grevy postgresql schema`: prints the SQL of the history tables. */
import { ConfigurationError, readConfiguration, SETTINGS } from '@grevy/configuration';
import { checkSchemaName, schemaScript, type SchemaRoles } from '@grevy/exporter-postgresql/schema';
import { SettingError } from '@grevy/exporter-postgresql/settings';
import { configurationSources } from '@grevy/server/configuration';
import { UsageFailure } from '../../terminal/failure.js';

interface PostgresqlSchemaOptions extends SchemaRoles {
  readonly schema?: string;
  readonly config?: readonly string[];
}

/**
 * Prints the SQL of the history tables.
 * @throws UsageFailure if the settings or the schema name are invalid
 */
export function printPostgresqlSchema({ schema, config, ...roles }: PostgresqlSchemaOptions): void {
  try {
    const { configuration } = readConfiguration(configurationSources(config, process.env));
    const name = schema ?? configuration.value(SETTINGS['grevy.postgresql.schema']);
    checkSchemaName(name);
    process.stdout.write(schemaScript(name, roles));
  } catch (error) {
    if (!(error instanceof ConfigurationError || error instanceof SettingError)) throw error;
    throw new UsageFailure(error.message, { cause: error });
  }
}
