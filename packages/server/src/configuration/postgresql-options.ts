/** The export of the history to PostgreSQL. */
import { ConfigurationError, SETTINGS, type Configuration } from '@grevy/configuration';
import {
  exportSettings,
  type ExportSettings,
  type PostgresqlOptions,
  SettingError,
} from '@grevy/exporter-postgresql/settings';
import { maskedVariablesOf } from './mask-options.js';

/**
 * Returns the export's options, or undefined if there is no export.
 * @throws ConfigurationError if the export cannot work with these settings
 */
export function postgresqlOptions(configuration: Configuration): PostgresqlOptions | undefined {
  const url = configuration.value(SETTINGS['grevy.postgresql.url']);
  if (url === undefined) return undefined;
  const options = {
    url,
    password: configuration.value(SETTINGS['grevy.postgresql.password']),
    schema: configuration.value(SETTINGS['grevy.postgresql.schema']),
    retentionMs: configuration.value(SETTINGS['grevy.postgresql.retention']),
    auditRetentionMs: configuration.value(SETTINGS['grevy.audit.retention']) ?? null,
    maxOutageMs: configuration.value(SETTINGS['grevy.postgresql.maxOutage']) ?? null,
    maskedVariables: maskedVariablesOf(configuration),
    includeVariables: configuration.value(SETTINGS['grevy.postgresql.includeVariables']),
    excludeVariables: configuration.value(SETTINGS['grevy.postgresql.excludeVariables']),
  };
  checkedExportSettings(options, configuration.value(SETTINGS['grevy.readModel.enabled']));
  return options;
}

/**
 * Validates the options of the export.
 * @throws ConfigurationError if they are invalid
 */
export function checkedExportSettings(options: PostgresqlOptions, hasReadModel: boolean): ExportSettings {
  if (!hasReadModel) {
    throw new ConfigurationError([
      'The export to PostgreSQL (grevy.postgresql.url) copies the read model, so it cannot be used with --no-read-model (grevy.readModel.enabled).',
    ]);
  }
  try {
    return exportSettings(options);
  } catch (error) {
    if (!(error instanceof SettingError)) throw error;
    throw new ConfigurationError([`grevy.postgresql.${error.setting}: ${error.message}`]);
  }
}
