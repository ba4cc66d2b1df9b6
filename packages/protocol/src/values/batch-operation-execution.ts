/** BATCH_OPERATION_EXECUTION (spec 20 §11, ADR 124): a partition executes the next item of a batch operation. */
import { NO_KEY } from '../key.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const batchOperationExecution = object((field) => ({
  batchOperationKey: field.key(),
  /** The key of the executed item, as listed in its chunk. It is only set in events. */
  itemKey: field.key(NO_KEY),
  decisionNumber: field.int(0),
  /** The reason why the item failed. It is only set in FAILED. */
  errorMessage: field.string(''),
}));

export const batchOperationExecutionIntents = {
  EXECUTE: command(0),
  EXECUTED: event(2),
  /** The item was skipped, because there was nothing left to do. */
  SKIPPED: event(200),
  FAILED: event(201),
} as const;
