/**
 * BATCH_OPERATION_LIFECYCLE_MANAGEMENT START, SUSPEND, RESUME, CANCEL and FAIL: the coordinator checks the change and
 * passes it on; the other partitions follow (ADR 124).
 */
import {
  NO_KEY,
  partitionOfKey,
  type BatchOperationLifecycleManagementValue,
  type CommandIntentOf,
  type EventIntentOf,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import type { BatchOperation } from '../../state/batch-operations.js';
import type { CommandHandler } from '../handler.js';
import {
  isCoordinator,
  operationFor,
  rejectInState,
  rejectMissing,
  sendTo,
  sendToOtherPartitions,
} from './coordination.js';
import { eraseRemainingMessages } from './erase-message.js';

const LIFECYCLE = 'BATCH_OPERATION_LIFECYCLE_MANAGEMENT';
type Lifecycle = typeof LIFECYCLE;

interface Transition {
  readonly command: CommandIntentOf<Lifecycle>;
  readonly event: EventIntentOf<Lifecycle>;
  readonly isAllowed: (
    state: BatchOperation['state'],
    value: BatchOperationLifecycleManagementValue,
  ) => boolean;
}

export const suspendBatchOperation = handlerOf({
  command: 'SUSPEND',
  event: 'SUSPENDED',
  isAllowed: (state) => state === 'ACTIVE',
});

export const resumeBatchOperation = handlerOf({
  command: 'RESUME',
  event: 'RESUMED',
  isAllowed: (state) => state === 'SUSPENDED',
});

export const cancelBatchOperation = handlerOf({
  command: 'CANCEL',
  event: 'CANCELED',
  isAllowed: () => true,
});

/**
 * Handles the FAIL command of a batch operation. It is sent either by a partition, or because selecting the items has timed out.
 * After the operation has started, the timeout no longer matters, so only a partition's FAIL is accepted.
 */
export const failBatchOperation = handlerOf({
  command: 'FAIL',
  event: 'FAILED',
  isAllowed: (state, { partitionId }) => state === 'CREATED' || partitionId > 0,
});

const start = handlerOf({ command: 'START', event: 'STARTED', isAllowed: (state) => state === 'CREATED' });

export const startBatchOperation: CommandHandler<Lifecycle> = {
  process(processing, command) {
    const { batchOperationKey } = command.value;
    const isKnown = processing.state.batchOperations.get(batchOperationKey) !== undefined;
    start.process(processing, command);
    if (!isKnown && !isCoordinator(processing, batchOperationKey)) reportLoss(processing, command.value);
  },
};

/**
 * Tells the coordinating partition that this partition has lost its items of a batch operation, after an operator accepted a data
 * loss (ADR 76). The coordinator would otherwise wait for those items for ever.
 */
function reportLoss(processing: Processing, value: BatchOperationLifecycleManagementValue): void {
  const { partitionId } = processing.environment;
  const errorMessage = `Partition ${partitionId} has lost the records with its items.`;
  sendTo(processing, partitionOfKey(value.batchOperationKey), {
    valueType: LIFECYCLE,
    intent: 'FAIL',
    value: { ...value, partitionId, errorMessage },
  });
}

function handlerOf({ command, event, isAllowed }: Transition): CommandHandler<Lifecycle> {
  const verb = command.toLowerCase();
  return {
    process(processing, { key: commandKey, value }) {
      const key = value.batchOperationKey;
      const operation = operationFor(processing, key, verb);
      if (operation === undefined) return;
      // FAIL skips the tenant check: no client can send it, and the broker that sends it has no tenants.
      const isClients = commandKey !== NO_KEY && command !== 'FAIL';
      if (isClients && !operation.value.tenantIds.every((id) => processing.isAuthorizedFor(id))) {
        rejectMissing(processing, key, verb);
      } else if (command === 'CANCEL' && !eraseRemainingMessages(processing, key)) {
        processing.respond(LIFECYCLE, event, key, value);
        processing.followUpInNextBatch(LIFECYCLE, command, NO_KEY, value);
      } else if (!isCoordinator(processing, key)) {
        processing.event(LIFECYCLE, event, key, value);
      } else if (isAllowed(operation.state, value)) {
        processing.event(LIFECYCLE, event, key, value);
        processing.respond(LIFECYCLE, event, key, value);
        sendToOtherPartitions(processing, operation, { valueType: LIFECYCLE, intent: command, value });
      } else {
        rejectInState(processing, operation, verb);
      }
    },
  };
}
