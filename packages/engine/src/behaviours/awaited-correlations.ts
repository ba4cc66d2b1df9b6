/**
 * Finds the outcome of a message correlation (spec 30 §11, ADR 120).
 *
 * Invariant: a stored correlation has a subscription that still correlates its message. Each of them ends with an
 * acknowledgement, a rejection or its deletion, so every correlation ends too, on whichever broker leads by then.
 */
import { NO_KEY, type Key, type MessageCorrelationValue } from '@grevy/protocol';
import type { Processing } from '../kernel/processing.js';
import type { MessageSubscription } from '../state/message-subscriptions.js';

/** The element has taken the message. @param subscription as it was before */
export function messageWasTaken(processing: Processing, subscription: MessageSubscription): void {
  const correlation = correlationOf(processing, subscription);
  if (correlation !== undefined)
    endCorrelation(processing, correlation, subscription.value.processInstanceKey);
}

/** The subscription was rejected or deleted. @param subscription as it was before */
export function subscriptionHasEnded(processing: Processing, subscription: MessageSubscription): void {
  const correlation = correlationOf(processing, subscription);
  if (correlation === undefined) return;
  const { table } = processing.state.messageSubscriptions;
  if (!correlation.subscriptionKeys.some((key) => table.has(key)))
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
