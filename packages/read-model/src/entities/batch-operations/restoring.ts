/**
 * Restores the batch operations of a partition after a gap in the history. It is unknown how an item or an operation ended during
 * the gap, so such rows are removed instead of getting a guessed state.
 */
import type { Restoration } from '../../restoring/restoration.js';
import type { Restoring } from '../../restoring/restoring.js';
import type { Database } from '../../storage/sqlite.js';
import { addItems } from '../batch-operation-items/projection.js';
import { applyBatchOperationCreation, setPartitionState, UPDATE_COMBINED_STATE } from './projection.js';
import type { BatchOperationTables } from './row.js';

const OPEN_ITEMS = "batchOperationItems WHERE partition = ?1 AND state = 'ACTIVE'";
const WITHOUT_PARTITIONS = "endedMs IS NULL AND partitionStates = '{}'";

export const BATCH_OPERATION_RESTORING: Restoring<BatchOperationTables> = {
  fromState: restoreBatchOperations,
  olderRows: { batchOperations: { kind: 'numbered', id: 'key', uniqueKey: ['batchOperationKey'] } },
  trimOlderFile: (older) =>
    older.exec(`DELETE FROM batchOperations WHERE endedMs IS NULL
      AND batchOperationKey NOT IN (SELECT batchOperationKey FROM newer.batchOperations)`),
  completeRows: countMergedItems,
};

function restoreBatchOperations({ tables, partitionId, running, nowMs }: Restoration): void {
  const { statements } = tables;
  statements.add(
    `UPDATE batchOperations SET total = total - (SELECT count(*) FROM ${OPEN_ITEMS} AND operation = batchOperations.key)
     WHERE endedMs IS NULL`,
    partitionId,
  );
  statements.add(`DELETE FROM ${OPEN_ITEMS}`, partitionId);
  statements.add(
    `UPDATE batchOperations SET partitionStates = json_remove(partitionStates, ?1)
     WHERE json_extract(partitionStates, ?1) IN ('CREATED', 'ACTIVE', 'SUSPENDED')`,
    `$."${partitionId}"`,
  );
  for (const { value, state, openItems } of running.batchOperations) {
    const source = { key: value.batchOperationKey, partitionId, timestamp: nowMs };
    applyBatchOperationCreation(tables, { ...source, value });
    addItems(tables, source, openItems);
    setPartitionState(tables, source, state);
  }
  statements.add(
    `DELETE FROM batchOperationItems WHERE operation IN (SELECT key FROM batchOperations WHERE ${WITHOUT_PARTITIONS})`,
  );
  statements.add(`DELETE FROM batchOperations WHERE ${WITHOUT_PARTITIONS}`);
  statements.add(`${UPDATE_COMBINED_STATE} WHERE endedMs IS NULL`);
}

function countMergedItems(database: Database): void {
  const itemCount = (condition: string) =>
    `(SELECT count(*) FROM main.batchOperationItems i WHERE i.operation = n.key AND ${condition})`;
  database.exec(`
    UPDATE main.batchOperations AS n SET total = max(total, ${itemCount('true')}),
      completed = max(completed, ${itemCount("i.state = 'COMPLETED'")}), failed = max(failed, ${itemCount("i.state = 'FAILED'")})
    WHERE key IN (SELECT id FROM batchOperationsIds)`);
}
