/** The parts of a hierarchy are removed with its last part, or with the end of the import. */
import { partitionOf, type TableRules } from '../../retention/table-rule.js';
import type { ImportTables } from './row.js';

export const IMPORT_RETENTION: TableRules<ImportTables> = {
  importParts: { partition: partitionOf('root'), kept: 'A record removes each row.' },
};
