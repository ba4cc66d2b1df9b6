/** An item expires with its batch operation, and is removed when the history of its process instance is deleted. */
import type { TableRules } from '../../retention/table-rule.js';
import type { BatchItemTables } from './row.js';

export const BATCH_ITEM_RETENTION: TableRules<BatchItemTables> = {
  batchOperationItems: {
    partition: 'partition',
    expired: 'operation IN (SELECT key FROM batchOperations WHERE endedMs < ?1)',
    deletedWith: {
      // When an instance's history is deleted, its batch operation items are deleted too. The exception is the item of the
      // operation that deletes the instance, because it documents that deletion.
      PROCESS_INSTANCE: `instance = ?1 AND state <> 'ACTIVE'
        AND (SELECT type FROM batchOperations WHERE key = operation) <> 'DELETE_PROCESS_INSTANCE'`,
    },
  },
};
