/** `@grevy/exporter-postgresql/schema`: the tables and their SQL. Nothing here loads the driver. */
export { HISTORY_TABLES } from './history-tables.js';
export { DEFAULT_SCHEMA, SCHEMA_VERSION, schemaScript } from './migration.js';
export { STATUS_TABLES } from './status-tables.js';
export type { Column, Table } from './table.js';
