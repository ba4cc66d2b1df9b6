/**
 * The rules for restoring the import tables after a gap in the log. They restore nothing, because an imported instance is
 * restored by the same rules as any other instance.
 */
import { PRESENT, type Restoring } from '../../restoring/restoring.js';
import type { ImportTables } from './row.js';

export const IMPORT_RESTORING: Restoring<ImportTables> = {
  fromState: 'The other entities restore what has been imported.',
  olderRows: { importParts: PRESENT },
};
