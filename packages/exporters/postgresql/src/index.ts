/**
 * `@grevy/exporter-postgresql`: copies the history of the read model into PostgreSQL tables. The database driver is loaded only
 * in the exporter's own thread.
 */
export { PostgresqlExport } from './thread/postgresql-export.js';
export type { HostedPartition } from './thread/messages.js';
