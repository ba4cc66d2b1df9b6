/** BATCH_OPERATION_CHUNK (spec 20 §11, ADR 124): some of the items that were selected for a batch operation. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_1 } from '../schema/since.js';

export const ERASED_MESSAGE_TYPES = ['NONE', 'MESSAGE', 'REJECTED_MESSAGE'] as const;

export const batchOperationItem = object((field) => ({
  /**
   * The key of the process instance, incident, job, decision evaluation or message. The partition of this key executes the item.
   */
  itemKey: field.key(),
  /** The 1-based number of the decision within a decision evaluation; 0 for other kinds of items. */
  decisionNumber: field.int(0),
  processInstanceKey: field.key(NO_KEY),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /**
   * The kind of message, if the item is a message that an erasure deletes. A rejected message has no key, so its `itemKey` is
   * built from the log position of the rejection.
   */
  messageType: field.enumeration(ERASED_MESSAGE_TYPES, 'NONE', STORED_ONLY_SINCE_1_1),
}));
export type BatchOperationItem = Infer<typeof batchOperationItem>;

export const batchOperationChunk = object((field) => ({
  batchOperationKey: field.key(),
  /**
   * The number of the chunk, starting at 1. It identifies the chunk, so a chunk whose outcome is unknown can safely be sent
   * again.
   */
  chunkNumber: field.int(),
  /** The items of the chunk. CREATED has only the items that belong to the record's partition. */
  items: field.listOf(batchOperationItem),
}));

export const batchOperationChunkIntents = {
  CREATE: command(0),
  CREATED: event(1),
} as const;
