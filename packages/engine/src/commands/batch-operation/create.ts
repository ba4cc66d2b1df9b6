/** BATCH_OPERATION_CREATION CREATE: creates a batch operation on every partition, still without items (ADR 124). */
import { NO_KEY, type BatchOperationCreationValue } from '@grevy/protocol';
import type { CommandHandler } from '../handler.js';
import { sendToOtherPartitions } from './coordination.js';

export const createBatchOperation: CommandHandler<'BATCH_OPERATION_CREATION'> = {
  process(processing, { value, authorizedTenants, sender, operationReference }) {
    const isFromCoordinator = value.batchOperationKey !== NO_KEY;
    if (isFromCoordinator) {
      processing.event('BATCH_OPERATION_CREATION', 'CREATED', value.batchOperationKey, value);
      return;
    }
    const key = processing.newKey();
    const created: BatchOperationCreationValue = {
      ...value,
      batchOperationKey: key,
      tenantIds: authorizedTenants,
      senderKind: sender?.kind ?? 'none',
      senderName: sender?.name ?? '',
      operationReference: operationReference?.toString() ?? '',
    };
    processing.event('BATCH_OPERATION_CREATION', 'CREATED', key, created);
    processing.respond('BATCH_OPERATION_CREATION', 'CREATED', key, created);
    sendToOtherPartitions(processing, processing.state.batchOperations.table.getOrThrow(key), {
      valueType: 'BATCH_OPERATION_CREATION',
      intent: 'CREATE',
      value: created,
    });
  },
};
