/** Takes the ended items from an older file. The outcome of its open items would be a guess. */
import type { Restoring } from '../../restoring/restoring.js';
import type { BatchItemTables } from './row.js';

export const BATCH_ITEM_RESTORING: Restoring<BatchItemTables> = {
  fromState: 'The open items are restored with their batch operation.',
  olderRows: {
    batchOperationItems: { kind: 'history', hasOwnKey: true, references: { operation: 'batchOperations' } },
  },
  trimOlderFile: (older) => older.exec("DELETE FROM batchOperationItems WHERE state = 'ACTIVE'"),
};
