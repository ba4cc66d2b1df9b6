/**
 * Determines whether a message for which a client waits was correlated, and responds to that client (spec 30 §11, ADR 120).
 * Invariant: while a client waits, its message is queued, claims a business id, or is being correlated by a subscription. Each of
 * these states ends eventually, so every correlation gets an outcome, even after a failover.
 */
import { NO_KEY, type Key, type MessageCorrelationValue } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import type { MessageSubscription } from '../../state/message-subscriptions.js';

/**
 * Reports success to the client that waits for a message to be correlated, because a BPMN element has consumed the message.
 * @param subscription the message subscription as it was before the message was consumed
 */
export function messageWasTaken(processing: Processing, subscription: MessageSubscription): void {
  const correlation = correlationOf(processing, subscription);
  if (correlation !== undefined)
    endCorrelation(processing, correlation, subscription.value.processInstanceKey);
}

/** Whether the client of a correlation is told that an instance of this process has received its message. */
export function isAwaitedProcess(
  { replyingProcessId }: MessageCorrelationValue,
  bpmnProcessId: string,
): boolean {
  return replyingProcessId === '' || replyingProcessId === bpmnProcessId;
}

/**
 * Ends the correlation if the rejected or deleted subscription was its last possible receiver.
 * @param subscription the subscription before it ended
 */
export function subscriptionHasEnded(processing: Processing, subscription: MessageSubscription): void {
  if (subscription.correlating) endCorrelationIfUnanswered(processing, subscription.value.messageKey);
}

/**
 * Tells the waiting client that its message was not correlated, unless the message can still be received. That is the case while
 * a subscription has not answered, or while a business ID claim for a new instance is pending.
 */
export function endCorrelationIfUnanswered(processing: Processing, messageKey: Key): void {
  const { messageCorrelations, messageSubscriptions, businessIdClaims } = processing.state;
  const correlation = messageCorrelations.get(messageKey);
  if (correlation === undefined || businessIdClaims.ofMessage(messageKey).length > 0) return;
  if (!correlation.subscriptionKeys.some((key) => messageSubscriptions.table.has(key)))
    endCorrelation(processing, correlation, NO_KEY);
}

/**
 * A client may be waiting for the outcome of a message correlation. If the subscription `next` gets that message in place of
 * `ended`, this makes the outcome depend on `next`.
 * @param ended the subscription before it ended
 */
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

/**
 * Records the outcome of a correlation, and responds to the waiting client.
 * @param processInstanceKey `NO_KEY` if no instance has received the message
 */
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
  { key, correlating, value }: MessageSubscription,
): MessageCorrelationValue | undefined {
  const correlation =
    correlating && messageCorrelations.size > 0 ? messageCorrelations.get(value.messageKey) : undefined;
  // The subscription is recognized by its key, because a migration may have changed its process since the delivery.
  const isAwaited =
    correlation?.replyingProcessId === '' || correlation?.subscriptionKeys.includes(key) === true;
  return isAwaited ? correlation : undefined;
}
