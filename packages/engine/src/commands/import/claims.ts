/** The release derives the claims on unique business ids from the imported instances and messages (ADR 106). Nothing starts by that. */
import {
  type BusinessIdClaimValue,
  type Key,
  NO_KEY,
  subscriptionPartition,
  VALUE_TYPES,
} from '@grevy/protocol';
import { needsClaim } from '../../behaviours/instances/business-id-claims.js';
import { canStartNow } from '../../behaviours/messages/message-start-events.js';
import type { Processing } from '../../kernel/processing.js';
import { publishedMsOf } from '../../state/buffered-message.js';

const { value: claimValue } = VALUE_TYPES.BUSINESS_ID_CLAIM;

export function mayHaveClaims({ environment, state }: Processing): boolean {
  return (
    environment.enforcesUniqueBusinessIds === true &&
    environment.partitionCount > 1 &&
    state.featureLevel.has('GREVY_1_1')
  );
}

/** Writes the claim that the root instance with this key holds, or those with which the buffered message with this key waits. */
export function restoreOwnClaims(processing: Processing, key: Key): readonly BusinessIdClaimValue[] {
  const { state, environment } = processing;
  const instance = state.elementInstances.get(key)?.value;
  const isRoot = instance?.processInstanceKey === key && instance.parentProcessInstanceKey === NO_KEY;
  const message = state.messages.table.get(key);
  const { tenantId = '', businessId = '' } = (isRoot ? instance : message?.value) ?? {};
  if (!needsClaim(processing, businessId)) return [];
  const id = {
    tenantId,
    businessId,
    ownerPartitionId: subscriptionPartition(businessId, environment.partitionCount),
  };
  if (isRoot) {
    const claim = claimValue.create({
      ...id,
      processInstanceKey: key,
      bpmnProcessId: instance.bpmnProcessId,
    });
    processing.event('BUSINESS_ID_CLAIM', 'GRANTED', key, claim);
    return [claim];
  }
  if (message === undefined) return [];
  const { value, correlatedProcessIds } = message;
  const waiting = { ...id, messageKey: key, publishedMs: publishedMsOf(value), deadline: value.deadline };
  // A message whose correlation key is locked makes its claim when that lock is released.
  return state.messageStartEventSubscriptions
    .ofMessage(tenantId, value.name)
    .filter(
      (start) =>
        !correlatedProcessIds.includes(start.value.bpmnProcessId) && canStartNow(processing, start, value),
    )
    .map(({ value: { bpmnProcessId } }) => {
      const claim = claimValue.create({ ...waiting, bpmnProcessId, processInstanceKey: processing.newKey() });
      processing.event('BUSINESS_ID_CLAIM', 'DENIED', claim.processInstanceKey, claim);
      return claim;
    });
}

/** On the partition that owns the ids. A claim that is enqueued twice is granted once, because a grant removes both entries. */
export function restoreForeignClaims(processing: Processing, claims: readonly BusinessIdClaimValue[]): void {
  for (const claim of claims)
    if (claim.ownerPartitionId === processing.environment.partitionId)
      processing.newEvent('BUSINESS_ID_CLAIM', claim.messageKey === NO_KEY ? 'ACQUIRED' : 'ENQUEUED', claim);
}
