/**
 * Suspends, resumes or cancels a batch operation. Partition 1 accepts the command and distributes it to the other partitions (ADR
 * 124).
 */
import { partitionOfKey, VALUE_TYPES } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import { rejected } from '../errors.js';
import { type GivenKey, givenKeyText } from '../given-key.js';
import { FIRST_PARTITION } from '../routing/round-robin.js';

export interface ControlBatchOperation {
  readonly batchOperationKey: GivenKey;
  readonly intent: 'SUSPEND' | 'RESUME' | 'CANCEL';
}

export const controlBatchOperation: UnaryCommand<ControlBatchOperation> = {
  permission: 'BATCH.UPDATE',
  execute: async ({ batchOperationKey: key, intent }, caller, { commands }) => {
    if (typeof key === 'bigint' || partitionOfKey(key) !== FIRST_PARTITION) {
      const reason =
        `Expected to ${intent.toLowerCase()} the batch operation with key '${givenKeyText(key)}', ` +
        'but it has ended or does not exist';
      throw rejected({ intent, rejectionType: 'NOT_FOUND', reason });
    }
    const valueType = 'BATCH_OPERATION_LIFECYCLE_MANAGEMENT';
    const value = VALUE_TYPES[valueType].value.create({ batchOperationKey: key });
    return commands.sendTo(FIRST_PARTITION, { valueType, intent, key, value }, caller);
  },
};
