/**
 * Derives the claims on unique business ids from imported instances and messages, when an import is released (ADR 106). This
 * starts no instance.
 */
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

export function mayHaveClaims({ environment }: Processing): boolean {
  return environment.enforcesUniqueBusinessIds === true && environment.partitionCount > 1;
}

/**
 * Writes and returns the business ID claims of an imported entity. A root process instance gets a claim that is already granted.
 * A buffered message gets claims that are still waiting.
 */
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
  // A start event is skipped if the message cannot start an instance yet, because its correlation key is locked. The message
  // claims its business ID when that lock is released.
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

/**
 * Restores the imported claims on business IDs, but only for the IDs that this partition manages. A claim that waits for its ID
 * may safely be queued twice, because granting the claim removes both queue entries.
 */
export function restoreForeignClaims(processing: Processing, claims: readonly BusinessIdClaimValue[]): void {
  for (const claim of claims)
    if (claim.ownerPartitionId === processing.environment.partitionId)
      processing.newEvent('BUSINESS_ID_CLAIM', claim.messageKey === NO_KEY ? 'ACQUIRED' : 'ENQUEUED', claim);
}
