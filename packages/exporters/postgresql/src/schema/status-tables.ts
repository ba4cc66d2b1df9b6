/** The tables in which the exporter keeps the version of the schema, its own progress, and what a restore has undone. */
import { optional, required, type Table } from './table.js';

export const STATUS_TABLES = {
  schema_version: {
    comment: 'One row for each version of the tables and views that has been installed.',
    columns: {
      version: required('integer', 'The version of the tables. The highest one applies.'),
      views_checksum: required('text', 'A checksum of the SQL that defines the views.'),
      installed_at: required('timestamptz', 'When this version was installed.'),
    },
    primaryKey: ['version', 'views_checksum'],
    indexes: {},
  },

  installation: {
    comment:
      'A single row that identifies the installation of Grevy that writes this schema. Any other installation that tries to export into the schema is rejected.',
    columns: {
      installation_id: required('text', 'A random id, which the installation keeps in its read model.'),
      claimed_at: required('timestamptz', 'When the installation first wrote the schema.'),
    },
    primaryKey: ['installation_id'],
    indexes: {},
  },

  export_status: {
    comment:
      'The progress of the export, in one row per partition. A row is updated together with the history.',
    columns: {
      partition_id: required('integer', 'The partition.'),
      position: required('bigint', 'The position in the log up to which the changes have been exported.'),
      exported_until: optional(
        'timestamptz',
        'The time of the last record whose changes have been exported.',
      ),
      checked_at: required(
        'timestamptz',
        'When the leader of the partition last confirmed this row, which it does every few seconds.',
      ),
      copying_table: optional(
        'text',
        'The table that the export is working on while it copies the whole history, for example after a restore. Otherwise null.',
      ),
      copying_after: optional('bigint', 'Internal: the place in that table.'),
      read_position: required('bigint', 'Internal: no row is newer than this position.'),
      read_epoch_ms: optional('bigint', 'Internal: the time of the record at that position.'),
      purge_id: required('bigint', 'Internal: the last purge that has been followed.'),
      settings_checksum: required('text', 'Internal: identifies the masking and the variable filters.'),
    },
    primaryKey: ['partition_id'],
    indexes: {},
  },

  undone_rows: {
    comment:
      'After Grevy is restored from a backup, the export moves the rows that are newer than that backup from the other tables into this one.',
    columns: {
      undone_at: required('timestamptz', 'When the export moved the row here.'),
      table_name: required('text', 'The table from which the row was moved.'),
      process_instance_key: optional(
        'bigint',
        'The key that the process instance of the row had before the restore.',
      ),
      content: required('jsonb', 'The moved row, as a JSON object.'),
    },
    primaryKey: [],
    indexes: { by_instance: '(process_instance_key)', by_time: '(undone_at)' },
  },
} as const satisfies Readonly<Record<string, Table>>;
