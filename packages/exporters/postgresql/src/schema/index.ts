/** `@grevy/exporter-postgresql/schema`: the tables and their SQL. Nothing here loads the driver. */
export { HISTORY_TABLES } from './history-tables.js';
export { SCHEMA_VERSION, type SchemaRoles, schemaScript } from './migration.js';
export { checkSchemaName } from './schema-name.js';
export { STATUS_TABLES } from './status-tables.js';
export type { Table } from './table.js';
