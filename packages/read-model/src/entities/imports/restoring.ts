/**
 * The restoring rules of the import tables. Nothing is restored here, because imported instances are restored by the same
 * entities as all other instances.
 */
import { PRESENT, type Restoring } from '../../restoring/restoring.js';
import type { ImportTables } from './row.js';

export const IMPORT_RESTORING: Restoring<ImportTables> = {
  fromState: 'The other entities restore what has been imported.',
  olderRows: { importParts: PRESENT },
};
