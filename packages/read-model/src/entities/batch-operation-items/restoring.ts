/**
 * Restores the ended batch items from an older file. Items that are open in that file are left out, because their outcome is
 * unknown.
 */
import type { Restoring } from '../../restoring/restoring.js';
import type { BatchItemTables } from './row.js';

export const BATCH_ITEM_RESTORING: Restoring<BatchItemTables> = {
  fromState: 'The open items are restored with their batch operation.',
  olderRows: {
    batchOperationItems: { kind: 'history', hasOwnKey: true, references: { operation: 'batchOperations' } },
  },
  trimOlderFile: (older) => older.exec("DELETE FROM batchOperationItems WHERE state = 'ACTIVE'"),
};
