/** BATCH_OPERATION_EXECUTION (spec 20 §11, ADR 124): a partition executes the next item of a batch operation. */
import { NO_KEY } from '../key.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const batchOperationExecution = object((field) => ({
  batchOperationKey: field.key(),
  /** Only in the events: the item, as in its chunk. */
  itemKey: field.key(NO_KEY),
  decisionNumber: field.int(0),
  /** Only in FAILED. */
  errorMessage: field.string(''),
}));

export const batchOperationExecutionIntents = {
  EXECUTE: command(0),
  EXECUTED: event(2),
  /** There was nothing left to do to the item. */
  SKIPPED: event(200),
  FAILED: event(201),
} as const;
