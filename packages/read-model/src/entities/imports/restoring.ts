/** Imported instances are restored like all others. */
import { PRESENT, type Restoring } from '../../restoring/restoring.js';
import type { ImportTables } from './row.js';

export const IMPORT_RESTORING: Restoring<ImportTables> = {
  fromState: 'The other entities restore what has been imported.',
  olderRows: { importParts: PRESENT },
};
