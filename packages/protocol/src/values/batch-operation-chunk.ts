/** BATCH_OPERATION_CHUNK (spec 20 §11, ADR 124): some of the items that were selected for a batch operation. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_1 } from '../schema/since.js';

export const ERASED_MESSAGE_TYPES = ['NONE', 'MESSAGE', 'REJECTED_MESSAGE'] as const;

export const batchOperationItem = object((field) => ({
  /** The process instance, incident, job, decision evaluation or message. The partition of this key executes the item. */
  itemKey: field.key(),
  /** Which decision of an evaluation, from 1; 0 for the other kinds. */
  decisionNumber: field.int(0),
  processInstanceKey: field.key(NO_KEY),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** Only an erasure has messages. A rejected message has no key, so its `itemKey` is made of the position of the rejection. */
  messageType: field.enumeration(ERASED_MESSAGE_TYPES, 'NONE', STORED_ONLY_SINCE_1_1),
}));
export type BatchOperationItem = Infer<typeof batchOperationItem>;

export const batchOperationChunk = object((field) => ({
  batchOperationKey: field.key(),
  /** Ascending from 1, so that a chunk whose outcome is unknown can be sent again. */
  chunkNumber: field.int(),
  /** In CREATED, only those of the record's partition. */
  items: field.listOf(batchOperationItem),
}));

export const batchOperationChunkIntents = {
  CREATE: command(0),
  CREATED: event(1),
} as const;
