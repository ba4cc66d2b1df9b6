/**
 * Finds the outcome of a message correlation (spec 30 §11, ADR 120).
 *
 * Invariant: the message of a stored correlation is queued, claims a business id, or is being correlated by a subscription. Each of
 * these comes to an end, so every correlation ends too, on whichever broker leads by then.
 */
import { NO_KEY, type Key, type MessageCorrelationValue } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import type { MessageSubscription } from '../../state/message-subscriptions.js';

/** The element has taken the message. @param subscription as it was before */
export function messageWasTaken(processing: Processing, subscription: MessageSubscription): void {
  const correlation = correlationOf(processing, subscription);
  if (correlation !== undefined)
    endCorrelation(processing, correlation, subscription.value.processInstanceKey);
}

/** The subscription was rejected or deleted. @param subscription as it was before */
export function subscriptionHasEnded(processing: Processing, subscription: MessageSubscription): void {
  if (subscription.correlating) endCorrelationIfUnanswered(processing, subscription.value.messageKey);
}

/** Ends the correlation of a message, if there is one, unless a subscription or a claim on a business id can still answer. */
export function endCorrelationIfUnanswered(processing: Processing, messageKey: Key): void {
  const { messageCorrelations, messageSubscriptions, businessIdClaims } = processing.state;
  const correlation = messageCorrelations.get(messageKey);
  if (correlation === undefined || businessIdClaims.ofMessage(messageKey).length > 0) return;
  if (!correlation.subscriptionKeys.some((key) => messageSubscriptions.table.has(key)))
    endCorrelation(processing, correlation, NO_KEY);
}

/** The message of a subscription that has ended goes on to another one. @param ended as it was before */
export function awaitInstead(
  processing: Processing,
  ended: MessageSubscription,
  next: MessageSubscription,
): void {
  const correlation = correlationOf(processing, ended);
  if (correlation === undefined) return;
  const subscriptionKeys = [...correlation.subscriptionKeys.filter((key) => key !== ended.key), next.key];
  processing.event('MESSAGE_CORRELATION', 'CORRELATING', correlation.messageKey, {
    ...correlation,
    subscriptionKeys,
  });
}

/** @param processInstanceKey `NO_KEY` if no instance has got the message */
export function endCorrelation(
  processing: Processing,
  correlation: MessageCorrelationValue,
  processInstanceKey: Key,
): void {
  const { messageKey } = correlation;
  const intent = processInstanceKey === NO_KEY ? 'NOT_CORRELATED' : 'CORRELATED';
  const value = { ...correlation, processInstanceKey, subscriptionKeys: [] };
  processing.event('MESSAGE_CORRELATION', intent, messageKey, value);
  const awaited = processing.takeAwaitedResult(messageKey);
  if (awaited !== undefined)
    processing.respondTo(awaited.requestId, 'MESSAGE_CORRELATION', intent, messageKey, value);
}

function correlationOf(
  { state: { messageCorrelations } }: Processing,
  { correlating, value }: MessageSubscription,
): MessageCorrelationValue | undefined {
  return correlating && messageCorrelations.size > 0 ? messageCorrelations.get(value.messageKey) : undefined;
}
