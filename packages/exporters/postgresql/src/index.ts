/** `@grevy/exporter-postgresql`: copies the history of the read model into tables of PostgreSQL. Only its thread loads the driver. */
export { type ExportHost, PostgresqlExport } from './thread/postgresql-export.js';
export type { HostedPartition, PartitionReport } from './thread/messages.js';
