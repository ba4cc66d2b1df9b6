/**
 * BATCH_OPERATION_EXECUTION EXECUTE: the partition executes the next item of a batch operation (ADR 124).
 *
 * Invariant: an item's commands and its outcome are in one batch. No crash can separate them, so no outcome is unknown
 * and no item is executed twice.
 */
import type {
  AnyRecord,
  BatchOperationCreationValue,
  BatchOperationItem,
  EventIntentOf,
  Key,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { CommandOrigin, Processing } from '../../kernel/processing.js';
import { limitedErrorMessage } from '../job/error-message.js';
import type { CommandHandler } from '../handler.js';
import { completeOwnPartition } from './complete-partition.js';
import { operationFor, rejectInState } from './coordination.js';
import { eraseMessage } from './erase-message.js';
import { commandsOfItem } from './item-commands.js';

interface Outcome {
  readonly intent: EventIntentOf<'BATCH_OPERATION_EXECUTION'>;
  readonly errorMessage: string;
}

const EXECUTED: Outcome = { intent: 'EXECUTED', errorMessage: '' };
const SKIPPED: Outcome = { intent: 'SKIPPED', errorMessage: '' };

export const executeItem: CommandHandler<'BATCH_OPERATION_EXECUTION'> = {
  process(processing, { key }) {
    const operation = operationFor(processing, key, 'execute');
    if (operation === undefined) return;
    if (operation.state !== 'ACTIVE') {
      rejectInState(processing, operation, 'execute');
      return;
    }
    const item = processing.state.batchOperations.nextItemOf(operation);
    if (item === undefined) completeOwnPartition(processing, key);
    else if (item.messageType !== 'NONE') eraseMessage(processing, key, item);
    else writeOutcome(processing, operation.value, item, execute(processing, operation.value, item));
  },

  /** The item's records have been rolled back. The item fails, and the operation continues with the next item. */
  onError: (processing, { key }, error) =>
    !(error instanceof BatchSizeExceededError) &&
    concludeItem(processing, key, (operation, item) => failed(reasonOf(error, processing, operation, item))),

  /**
   * Applies an oversized migration or modification in parts. The item counts as executed once the change has been validated and
   * its first part is on the log.
   */
  onTooLarge: (processing, { key }) =>
    concludeItem(processing, key, (operation, item) => {
      const last = commandsOfItem(processing.state, operation, item).at(-1);
      if (last?.handler.onTooLarge === undefined) return failed('The change is too large for one batch');
      const written = processing.processNested(last.command, originOf(operation), (record) => {
        last.handler.onTooLarge?.(processing, record);
      });
      const reason = rejectionReasonOf(written);
      return reason === undefined ? EXECUTED : failed(reason);
    }),
};

function concludeItem(
  processing: Processing,
  operationKey: Key,
  outcomeOf: (operation: BatchOperationCreationValue, item: BatchOperationItem) => Outcome,
): boolean {
  const { batchOperations } = processing.state;
  const operation = batchOperations.get(operationKey);
  const item = operation && batchOperations.nextItemOf(operation);
  if (operation === undefined || item === undefined) return false;
  writeOutcome(processing, operation.value, item, outcomeOf(operation.value, item));
  return true;
}

function execute(
  processing: Processing,
  operation: BatchOperationCreationValue,
  item: BatchOperationItem,
): Outcome {
  const { state } = processing;
  const commands = commandsOfItem(state, operation, item);
  if (commands.length === 0) return SKIPPED;
  for (const { command, handler } of commands) {
    const written = processing.processNested(command, originOf(operation), (record) => {
      handler.process(processing, record);
    });
    const reason = rejectionReasonOf(written);
    if (reason !== undefined) return failed(reason);
    if (written.some(isMoveWithoutToken)) return SKIPPED;
  }
  return EXECUTED;
}

/** Returns the reason why an item failed. The handler of the item's command provides the message if it expects this error. */
function reasonOf(
  error: unknown,
  processing: Processing,
  operation: BatchOperationCreationValue,
  item: BatchOperationItem,
): string {
  const message = messageOf(error);
  const last = commandsOfItem(processing.state, operation, item).at(-1);
  if (last === undefined) return message;
  const written = processing.processNested(last.command, originOf(operation), (record) => {
    if (last.handler.onError?.(processing, record, error) === true) return;
    processing.reject('PROCESSING_ERROR', `Expected to process the command without errors, but: ${message}`);
  });
  return rejectionReasonOf(written) ?? message;
}

/**
 * Returns the reason if a command was rejected. Only the first record is checked, because a rejected command writes nothing else.
 */
function rejectionReasonOf([first]: readonly AnyRecord[]): string | undefined {
  return first?.recordType === 'COMMAND_REJECTION' ? first.rejectionReason : undefined;
}

function isMoveWithoutToken({ valueType, value }: AnyRecord): boolean {
  return valueType === 'PROCESS_INSTANCE_MODIFICATION' && value.activateInstructions.length === 0;
}

function failed(reason: string): Outcome {
  return { intent: 'FAILED', errorMessage: limitedErrorMessage(reason) };
}

function originOf(operation: BatchOperationCreationValue): CommandOrigin {
  const { tenantIds, senderKind: kind, senderName: name, operationReference } = operation;
  return {
    authorizedTenants: tenantIds,
    sender: kind === 'none' ? undefined : { kind, name },
    operationReference: operationReference === '' ? undefined : BigInt(operationReference),
  };
}

function writeOutcome(
  processing: Processing,
  { batchOperationKey }: BatchOperationCreationValue,
  { itemKey, decisionNumber }: BatchOperationItem,
  { intent, errorMessage }: Outcome,
): void {
  const value = { batchOperationKey, itemKey, decisionNumber, errorMessage };
  processing.event('BATCH_OPERATION_EXECUTION', intent, batchOperationKey, value);
}
