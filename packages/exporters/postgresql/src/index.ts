/** `@grevy/exporter-postgresql`: copies the history of the read model into tables of PostgreSQL. Only its thread loads the driver. */
export { PostgresqlExport } from './thread/postgresql-export.js';
export type { HostedPartition } from './thread/messages.js';
