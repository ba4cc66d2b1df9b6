/** HISTORY_DELETION (spec 20 §11, ADR 125): every read model removes an ended process instance, a decision evaluation or a deleted definition. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_1, STORED_ONLY_SINCE_HARDENING } from '../schema/since.js';
import { ERASED_MESSAGE_TYPES } from './batch-operation-chunk.js';

export const historyDeletion = object((field) => ({
  /** Key of the process instance, the decision evaluation, the process definition or the decision requirements graph. */
  resourceKey: field.key(),
  /** The kind of entity to delete. The value `DEFINITION` is used only with the intents that delete definitions. */
  resourceType: field.enumeration(['PROCESS_INSTANCE', 'DECISION_INSTANCE', 'DEFINITION']),
  /** The 1-based number of the decision within a decision evaluation; 0 for all of its decisions. */
  decisionNumber: field.int(0),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** The batch operation that the deletion belongs to, if any. */
  batchOperationKey: field.key(NO_KEY),
  /** Whether the deletion is part of an erasure, which also deletes documents (ADR 125). */
  isErasure: field.boolean(false, STORED_ONLY_SINCE_1_1),
  /**
   * The kind of message in MESSAGE_DELETED. It is a separate field, because the exported names of `resourceType` must not change.
   */
  messageType: field.enumeration(ERASED_MESSAGE_TYPES, 'NONE', STORED_ONLY_SINCE_1_1),
}));
export type HistoryDeletionValue = Infer<typeof historyDeletion>;

export const historyDeletionIntents = {
  DELETE: command(0),
  DELETED: event(1),
  /** Every partition gets this command, because every read model has the definition (ADR 125). */
  DELETE_DEFINITION: command(2, STORED_ONLY_SINCE_HARDENING),
  DEFINITION_DELETED: event(3, STORED_ONLY_SINCE_HARDENING),
  /** A message has been deleted as part of the erasure of a case. */
  MESSAGE_DELETED: event(4, STORED_ONLY_SINCE_1_1),
} as const;
