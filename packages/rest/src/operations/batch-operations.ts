/** The progress of batch operations, and their control. */
import type { ControlBatchOperation } from '@grevy/gateway/commands/control-batch-operation';
import { changeBatchOperation } from '../batch-operation-requests.js';
import { NO_CONTENT } from '../response.js';
import { type Operation, operation } from '../operation.js';
import { get, search } from '../search.js';

export const BATCH_OPERATION_OPERATIONS = [
  search('batch-operations', 'Search batch operations'),
  search('batch-operation-items', 'Search the items of batch operations, with the reasons of failures'),
  get('/batch-operations/{batchOperationKey}', 'The progress of a batch operation', 'batch-operations'),
  control('cancellation', 'Cancel a batch operation; what is done stays done', 'CANCEL'),
  control('suspension', 'Suspend a batch operation', 'SUSPEND'),
  control('resumption', 'Resume a suspended batch operation', 'RESUME'),
];

function control(name: string, summary: string, intent: ControlBatchOperation['intent']): Operation {
  return operation({
    method: 'POST',
    path: `/batch-operations/{batchOperationKey}/${name}`,
    summary,
    writes: true,
    permission: 'BATCH.UPDATE',
    response: NO_CONTENT,
    handle: async ({ path: { batchOperationKey } }, call) => {
      await changeBatchOperation(call, batchOperationKey, intent);
    },
  });
}
