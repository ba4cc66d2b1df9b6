/** An ended batch operation expires after its last item. */
import type { TableRules } from '../../retention/table-rule.js';
import type { BatchOperationTables } from './row.js';

export const BATCH_OPERATION_RETENTION: TableRules<BatchOperationTables> = {
  batchOperations: {
    partition: null,
    expired: `endedMs < ?1
      AND NOT EXISTS (SELECT 1 FROM batchOperationItems WHERE operation = batchOperations.key)`,
  },
};
