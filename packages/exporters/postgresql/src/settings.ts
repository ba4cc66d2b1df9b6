/** The settings of the PostgreSQL export. They are plain data, because they are sent to the exporter's thread. */
import type { VariableRules } from '@grevy/read-model/change-feed';
import { DEFAULT_AUDIT_RETENTION_MS } from '@grevy/read-model/limits';
import { type ConnectionSettings, parseConnectionUrl } from './connection/connection-url.js';
import { DEFAULT_MAX_OUTAGE_MS, DEFAULT_SCHEMA } from './default-settings.js';
import { checkSchemaName } from './schema/schema-name.js';

export { SettingError } from './errors.js';

export interface PostgresqlOptions {
  /** A connection URL as `psql` takes it, such as `postgresql://user:password@host/database?sslmode=verify-full`. */
  readonly url: string;
  /** A password that overrides the password in the URL. */
  readonly password?: string | undefined;
  /** The schema that contains the tables. The default is `grevy`. */
  readonly schema?: string | undefined;
  /** How long history stays in PostgreSQL after its end. Default: for ever. */
  readonly retentionMs?: number | undefined;
  /** How long audit entries are kept, if that is longer than `retentionMs`. Null means forever, and the default is 30 days. */
  readonly auditRetentionMs?: number | null | undefined;
  /** How long the read model keeps what is not exported yet; null for no limit. Default: 7 days. */
  readonly maxOutageMs?: number | null | undefined;
  /**
   * The names of the variables whose values are hidden. Here and in `includeVariables` and `excludeVariables`, `*` stands for any
   * characters.
   */
  readonly maskedVariables?: readonly string[] | undefined;
  /** If this list is not empty, only the variables in it are exported. */
  readonly includeVariables?: readonly string[] | undefined;
  readonly excludeVariables?: readonly string[] | undefined;
}

export interface ExportSettings {
  readonly connection: ConnectionSettings;
  readonly schema: string;
  readonly retentionMs: number | undefined;
  readonly auditRetentionMs: number;
  readonly maxOutageMs: number;
  readonly variables: VariableRules;
}

/**
 * Validates the options, and applies their defaults.
 * @throws {SettingError} whose message does not repeat the URL
 */
export function exportSettings(options: PostgresqlOptions): ExportSettings {
  const { schema = DEFAULT_SCHEMA, maxOutageMs = DEFAULT_MAX_OUTAGE_MS, password, retentionMs } = options;
  const { maskedVariables = [], includeVariables = [], excludeVariables = [] } = options;
  const { auditRetentionMs = DEFAULT_AUDIT_RETENTION_MS } = options;
  checkSchemaName(schema);
  return {
    connection: { ...parseConnectionUrl(options.url), ...(password !== undefined && { password }) },
    schema,
    retentionMs,
    auditRetentionMs: auditRetentionMs ?? Infinity,
    maxOutageMs: maxOutageMs ?? Infinity,
    variables: { maskedVariables, includeVariables, excludeVariables },
  };
}
