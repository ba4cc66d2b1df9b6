/** The tables in which the exporter keeps the version of the schema and its own progress. */
import { optional, required, type Table } from './table.js';

export const STATUS_TABLES = {
  schema_version: {
    comment: 'One row for each version of the tables and views that has been installed.',
    columns: {
      version: required('integer', 'The version of the tables. The highest one applies.'),
      views_checksum: required('text', 'Identifies the text of the views.'),
      installed_at: required('timestamptz', 'When this version was installed.'),
    },
    primaryKey: ['version', 'views_checksum'],
    indexes: {},
  },

  export_status: {
    comment: 'One row for each partition, which changes in the same transaction as the history.',
    columns: {
      partition_id: required('integer', 'The partition.'),
      position: required('bigint', 'The position in the log up to which the changes have been exported.'),
      exported_until: optional('timestamptz', 'The time of the record at that position.'),
    },
    primaryKey: ['partition_id'],
    indexes: {},
  },
} as const satisfies Readonly<Record<string, Table>>;
