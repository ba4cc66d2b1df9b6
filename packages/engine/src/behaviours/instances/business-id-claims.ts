/**
 * Keeps business ids unique when a message starts an instance (ADR 106). The instance starts on the partition of the message's
 * correlation key, but another partition may own the business id. The id is then claimed from that owner first, and the instance
 * starts only after GRANT. The owner grants the id to nobody else until it learns that the instance has ended.
 */
import {
  type BusinessIdClaimValue,
  type CommandIntentOf,
  type Key,
  type MessageValue,
  partitionOfKey,
  subscriptionPartition,
  VALUE_TYPES,
} from '@grevy/protocol';
import { type AddressedCommand, sendAfterBatch } from '../../delivery/addressed-command.js';
import type { Processing } from '../../kernel/processing.js';
import { publishedMsOf } from '../../state/buffered-message.js';
import type { BusinessIdEntry } from '../../state/business-ids.js';
import type { EngineState } from '../../state/engine-state.js';
import { endCorrelationIfUnanswered } from '../messages/awaited-correlations.js';

type ClaimCommand = AddressedCommand<'BUSINESS_ID_CLAIM'>;

const claimValue = VALUE_TYPES.BUSINESS_ID_CLAIM.value;

export function needsClaim({ environment }: Processing, businessId: string): boolean {
  if (businessId === '' || environment.enforcesUniqueBusinessIds !== true) return false;
  return subscriptionPartition(businessId, environment.partitionCount) !== environment.partitionId;
}

export function requestClaim(
  processing: Processing,
  message: MessageValue,
  start: Pick<BusinessIdClaimValue, 'bpmnProcessId' | 'messageKey' | 'predecessorKey'>,
): void {
  const { tenantId, businessId, deadline } = message;
  for (const { value: denied } of processing.state.businessIdClaims.ofMessage(start.messageKey))
    if (denied.bpmnProcessId === start.bpmnProcessId) dropClaim(processing, denied);
  const claim = claimValue.create({
    ...start,
    processInstanceKey: processing.newKey(),
    tenantId,
    businessId,
    ownerPartitionId: subscriptionPartition(businessId, processing.environment.partitionCount),
    publishedMs: publishedMsOf(message),
    deadline,
    message: { type: 'MESSAGE', value: message },
  });
  processing.event('BUSINESS_ID_CLAIM', 'REQUESTED', claim.processInstanceKey, claim);
  // Starting the instance later will write the variables twice in one batch. If they are too large for that, the message is
  // rejected now, while its sender still waits for a response.
  processing.batch.requireCapacityFor(claimValue.measureSize(claim));
  sendAfterBatch(processing, claimCommand('ACQUIRE', claim));
}

/** Drops a claim on a business id, and tells the partition that owns the id to release it. */
export function dropClaim(processing: Processing, claim: BusinessIdClaimValue): void {
  const release = claimCommand('RELEASE', claim);
  processing.event('BUSINESS_ID_CLAIM', 'DROPPED', claim.processInstanceKey, release.value);
  sendAfterBatch(processing, release);
  endCorrelationIfUnanswered(processing, claim.messageKey);
}

/** Releases the business id of an instance that has ended, or that was migrated to another process. */
export function releaseClaimOf(processing: Processing, processInstanceKey: Key): void {
  const { businessIdClaims, elementInstances } = processing.state;
  const claim =
    businessIdClaims.own.size === 0 ? undefined : businessIdClaims.own.get(processInstanceKey)?.value;
  if (claim === undefined) return;
  const targetProcessId = elementInstances.get(processInstanceKey)?.value.bpmnProcessId;
  if (targetProcessId === undefined) return dropClaim(processing, claim);
  if (targetProcessId === claim.bpmnProcessId) return;
  processing.event('BUSINESS_ID_CLAIM', 'GRANTED', processInstanceKey, {
    ...claim,
    bpmnProcessId: targetProcessId,
  });
  sendAfterBatch(processing, claimCommand('RELEASE', { ...claim, targetProcessId }));
}

/** Grants a business id to a claim. It runs on the partition that owns the id. */
export function grantBusinessId(processing: Processing, claim: BusinessIdClaimValue): void {
  processing.newEvent('BUSINESS_ID_CLAIM', 'ACQUIRED', claim);
  sendAfterBatch(processing, claimCommand('GRANT', claim));
}

/**
 * Checks that the process instance that holds a business id still exists, by resending GRANT to the instance's partition. If the
 * instance was lost with that partition's log, the partition releases the id.
 */
export function verifyHolder(
  processing: Processing,
  processInstanceKey: Key,
  { tenantId, bpmnProcessId, businessId }: BusinessIdEntry,
): void {
  const ownerPartitionId = processing.environment.partitionId;
  if (partitionOfKey(processInstanceKey) === ownerPartitionId) return;
  const claim = claimValue.create({
    processInstanceKey,
    tenantId,
    bpmnProcessId,
    businessId,
    ownerPartitionId,
  });
  sendAfterBatch(processing, claimCommand('GRANT', claim));
}

/**
 * Yields the commands for business id claims that must be resent periodically. An unanswered claim gets ACQUIRE again. The claim
 * of a banned instance gets GRANT again: a ban does not release the business id, but processing GRANT for a banned instance does.
 */
export function* pendingClaimCommands({
  businessIdClaims,
  bannedInstances,
}: EngineState): Generator<ClaimCommand, void, undefined> {
  if (businessIdClaims.own.size === 0) return;
  for (const claim of businessIdClaims.requested()) yield claimCommand('ACQUIRE', claim);
  for (const [key] of [...bannedInstances.entries()]) {
    const claim = businessIdClaims.own.get(key);
    if (claim !== undefined) yield claimCommand('GRANT', claim.value);
  }
}

export function claimCommand(
  intent: CommandIntentOf<'BUSINESS_ID_CLAIM'>,
  claim: BusinessIdClaimValue,
): ClaimCommand {
  const isForOwner = intent === 'ACQUIRE' || intent === 'RELEASE';
  const partitionId = isForOwner ? claim.ownerPartitionId : partitionOfKey(claim.processInstanceKey);
  return { partitionId, valueType: 'BUSINESS_ID_CLAIM', intent, value: { ...claim, message: null } };
}
