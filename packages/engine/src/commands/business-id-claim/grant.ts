/**
 * BUSINESS_ID_CLAIM GRANT and DENY: the partition that owns a unique business id replies to the start message's partition (ADR
 * 106).
 */
import { type BusinessIdClaimValue, keyToText, type MessageValue, NO_KEY } from '@grevy/protocol';
import {
  endCorrelation,
  endCorrelationIfUnanswered,
  isAwaitedProcess,
} from '../../behaviours/messages/awaited-correlations.js';
import { dropClaim } from '../../behaviours/instances/business-id-claims.js';
import {
  canStartWithGrant,
  startByBufferedMessage,
  startInstance,
} from '../../behaviours/messages/message-start-events.js';
import type { Processing } from '../../kernel/processing.js';
import { messageStartsOf } from '../../state/latest-versions.js';
import type { CommandHandler } from '../handler.js';

export const grantClaim: CommandHandler<'BUSINESS_ID_CLAIM'> = {
  process(processing, { value }) {
    const { state } = processing;
    const { processInstanceKey, bpmnProcessId, tenantId } = value;
    const claim = state.businessIdClaims.own.get(processInstanceKey);
    if (claim === undefined || state.bannedInstances.has(processInstanceKey))
      return dropClaim(processing, claim?.value ?? value);
    if (claim.state === 'GRANTED') return rejectRepetition(processing, value);
    const { messageKey } = claim.value;
    const message = messageToStart(processing, claim.value);
    processing.event('BUSINESS_ID_CLAIM', 'GRANTED', processInstanceKey, { ...claim.value, message: null });
    const start = messageStartsOf(state, bpmnProcessId, tenantId).find(
      (each) => each.value.messageName === message?.name,
    );
    if (message === undefined || start === undefined || !canStartWithGrant(processing, start, message)) {
      dropClaim(processing, claim.value);
      return passCorrelationKeyOn(processing, claim.value);
    }
    startInstance(processing, start, { key: messageKey, value: message }, processInstanceKey);
    const correlation = state.messageCorrelations.get(messageKey);
    if (correlation !== undefined && isAwaitedProcess(correlation, bpmnProcessId))
      endCorrelation(processing, correlation, processInstanceKey);
    else endCorrelationIfUnanswered(processing, messageKey);
  },
};

export const denyClaim: CommandHandler<'BUSINESS_ID_CLAIM'> = {
  process(processing, { value }) {
    const { businessIdClaims, messages } = processing.state;
    const claim = businessIdClaims.own.get(value.processInstanceKey);
    if (claim?.state !== 'REQUESTED') return rejectRepetition(processing, value);
    if (messages.table.has(value.messageKey))
      processing.event('BUSINESS_ID_CLAIM', 'DENIED', value.processInstanceKey, value);
    else dropClaim(processing, value);
    passCorrelationKeyOn(processing, claim.value);
  },
};

/**
 * Returns the start message for which a business id was claimed. Returns undefined if the process has received that message in
 * the meantime, or if the message has expired.
 */
function messageToStart({ state, now }: Processing, claim: BusinessIdClaimValue): MessageValue | undefined {
  const buffered = state.messages.table.get(claim.messageKey);
  if (buffered?.correlatedProcessIds.includes(claim.bpmnProcessId) === true) return undefined;
  return claim.message?.value ?? (claim.deadline > now ? buffered?.value : undefined);
}

/**
 * Lets the next buffered message with the same correlation key start a process instance. It is called if a start message has
 * locked that key while claiming its business id, but has started no instance in the end.
 */
function passCorrelationKeyOn(processing: Processing, value: BusinessIdClaimValue): void {
  const correlationKey = value.message?.value.correlationKey ?? '';
  if (correlationKey === '') return;
  startByBufferedMessage(
    { processing, value },
    { processInstanceKey: NO_KEY, bpmnProcessId: value.bpmnProcessId, correlationKey },
  );
}

function rejectRepetition(processing: Processing, { processInstanceKey }: BusinessIdClaimValue): void {
  processing.reject(
    'INVALID_STATE',
    `Expected the claim of process instance '${keyToText(processInstanceKey)}' to wait for a reply, but it has got one`,
  );
}
