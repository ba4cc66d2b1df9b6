/**
 * BATCH_OPERATION_LIFECYCLE_MANAGEMENT COMPLETE_PARTITION: a partition has executed all its items. The operation is
 * completed when every partition has reported that (ADR 124).
 */
import { partitionOfKey, VALUE_TYPES, type Key } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { hasCompleted } from '../../state/batch-operations.js';
import type { CommandHandler } from '../handler.js';
import { isCoordinator, operationFor, partitionCountOf, sendTo } from './coordination.js';

const LIFECYCLE = 'BATCH_OPERATION_LIFECYCLE_MANAGEMENT';

export const completePartition: CommandHandler<typeof LIFECYCLE> = {
  process(processing, { value }) {
    recordCompletion(processing, value.batchOperationKey, value.partitionId);
  },
};

export function completeOwnPartition(processing: Processing, batchOperationKey: Key): void {
  const { partitionId } = processing.environment;
  if (isCoordinator(processing, batchOperationKey)) {
    recordCompletion(processing, batchOperationKey, partitionId);
    return;
  }
  const value = VALUE_TYPES[LIFECYCLE].value.create({ batchOperationKey, partitionId });
  processing.event(LIFECYCLE, 'COMPLETED', batchOperationKey, value);
  sendTo(processing, partitionOfKey(batchOperationKey), {
    valueType: LIFECYCLE,
    intent: 'COMPLETE_PARTITION',
    value,
  });
}

function recordCompletion(processing: Processing, batchOperationKey: Key, partitionId: number): void {
  const operation = operationFor(processing, batchOperationKey, `complete partition ${partitionId} of`);
  if (operation === undefined) return;
  if (hasCompleted(operation, partitionId)) {
    processing.reject(
      'INVALID_STATE',
      `Expected partition ${partitionId} to have items left, but it is done`,
    );
    return;
  }
  const value = VALUE_TYPES[LIFECYCLE].value.create({ batchOperationKey, partitionId });
  processing.event(LIFECYCLE, 'PARTITION_COMPLETED', batchOperationKey, value);
  if (operation.completedPartitions.length + 1 === partitionCountOf(processing, operation)) {
    processing.event(LIFECYCLE, 'COMPLETED', batchOperationKey, { ...value, partitionId: 0 });
  }
}
