/**
 * The retention rule for the stored parts of a call hierarchy that is being imported. They are removed when its last part
 * arrives, or when the import ends.
 */
import { partitionOf, type TableRules } from '../../retention/table-rule.js';
import type { ImportTables } from './row.js';

export const IMPORT_RETENTION: TableRules<ImportTables> = {
  importParts: { partition: partitionOf('root'), kept: 'A record removes each row.' },
};
