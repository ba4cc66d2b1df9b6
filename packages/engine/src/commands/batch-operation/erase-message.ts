/** Erases a message that is an item of an erasure, from both the message buffer and the read model (ADR 125). */
import type { BatchOperationItem, Key } from '@grevy/protocol';
import { dropClaim } from '../../behaviours/instances/business-id-claims.js';
import type { Processing } from '../../kernel/processing.js';
import { NO_MESSAGE } from '../message-batch/expire.js';

/**
 * Dummy values for the resource fields in the deletion record of a message. They match no existing resource, so a consumer that
 * reads only these fields deletes nothing.
 */
const NO_RESOURCE = { resourceType: 'DECISION_INSTANCE', decisionNumber: -1 } as const;

export function eraseMessage(
  processing: Processing,
  batchOperationKey: Key,
  { itemKey: resourceKey, tenantId, messageType }: BatchOperationItem,
): void {
  const { messages, businessIdClaims } = processing.state;
  if (messageType === 'MESSAGE' && messages.table.get(resourceKey)?.value.tenantId === tenantId) {
    for (const { state, value } of businessIdClaims.ofMessage(resourceKey))
      if (state === 'DENIED') dropClaim(processing, value);
    processing.event('MESSAGE', 'EXPIRED', resourceKey, NO_MESSAGE);
  }
  processing.newEvent('HISTORY_DELETION', 'MESSAGE_DELETED', {
    ...NO_RESOURCE,
    resourceKey,
    messageType,
    tenantId,
    batchOperationKey,
    isErasure: true,
  });
}

/**
 * Erases the remaining messages of an erasure that is being canceled. They cannot be left for a later erasure: messages are found
 * through the process instance that received them, and another partition may already have erased that instance.
 * @returns false if the record batch has no room for all of the messages
 */
export function eraseRemainingMessages(processing: Processing, key: Key): boolean {
  const { state, batch } = processing;
  for (let isFirst = true; ; isFirst = false) {
    const operation = state.batchOperations.get(key);
    if (operation === undefined || operation.state === 'CREATED') return true;
    const item = state.batchOperations.nextItemOf(operation);
    if (item === undefined || item.messageType === 'NONE') return true;
    if (!isFirst && !batch.hasCapacityFor(processing.environment.limits.maxBatchBytes / 2)) return false;
    eraseMessage(processing, key, item);
  }
}
