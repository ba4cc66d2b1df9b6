/**
 * Brings the batch operations of a partition over a gap in its records. The outcomes of items in the gap are unknown, and
 * so is the end of an operation that has ended there: these rows are removed, since any state would be a guess.
 */
import {
  addItems,
  applyBatchOperationCreation,
  setPartitionState,
  UPDATE_COMBINED_STATE,
} from './projection.js';
import type { Projection } from '../../projection/projection.js';
import type { RunningState } from '../../restoring/running-state.js';

const OPEN_ITEMS = "batchOperationItems WHERE partition = ?1 AND state = 'ACTIVE'";
const WITHOUT_PARTITIONS = "endedMs IS NULL AND partitionStates = '{}'";

export function restoreBatchOperations(
  { tables, partitionId }: Projection,
  { batchOperations }: RunningState,
  nowMs: number,
): void {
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
  for (const { value, state, openItems } of batchOperations) {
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
