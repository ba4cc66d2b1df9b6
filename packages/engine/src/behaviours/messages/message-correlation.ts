/**
 * Brings messages and the subscriptions of waiting elements together, on the partition of their correlation key
 * (spec 12 §12.2.2, §12.3.3).
 */
import { type Key, type MessageValue, NO_KEY, partitionOfKey } from '@grevy/protocol';
import { invariant } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import type { MessageSubscription } from '../../state/message-subscriptions.js';
import { awaitInstead, subscriptionHasEnded } from './awaited-correlations.js';
import { isMessageFor, type Offer, offerOf } from './inbound-events.js';
import { correlateCommand, send } from './message-protocol.js';

/** Correlates a message to a subscription, and returns the value to send to the subscribed element. */
export function correlate(
  processing: Processing,
  subscription: MessageSubscription,
  messageKey: Key,
  message: MessageValue,
): MessageSubscription['value'] {
  const offer = offerOf(message, subscription.value.fingerprint);
  invariant(offer !== undefined, 'Expected a message to be given only to a subscription that it is for');
  return correlateOffer(processing, subscription, messageKey, offer, message.traceparent);
}

function correlateOffer(
  processing: Processing,
  { key, value }: MessageSubscription,
  messageKey: Key,
  offer: Offer,
  traceparent: string,
): MessageSubscription['value'] {
  const correlating = { ...value, messageKey, ...offer, traceparent };
  processing.event('MESSAGE_SUBSCRIPTION', 'CORRELATING', key, correlating);
  return correlating;
}

export function sendToElement(
  processing: Processing,
  correlating: MessageSubscription['value'],
  senderKey: Key = NO_KEY,
): void {
  send(processing, correlateCommand(correlating, processing.state, senderKey));
}

/** Gives the subscription the oldest buffered message that its process has not got yet; returns whether there was one. */
export function correlateNextMessage(processing: Processing, subscription: MessageSubscription): boolean {
  const { value } = subscription;
  const message = processing.state.messages.firstFor(value, value.bpmnProcessId, processing.now, (each) =>
    isMessageFor(each, value.fingerprint),
  );
  if (message === undefined || processing.state.messageQueues.has(message.key)) return false;
  sendToElement(processing, correlate(processing, subscription, message.key, message.value));
  return true;
}

/**
 * Passes the unconsumed message of an ended subscription to the next waiting instance of the process.
 * @param ended the subscription before it ended
 */
export function passMessageOn(processing: Processing, ended: MessageSubscription): void {
  const { messageSubscriptions } = processing.state;
  const { value } = ended;
  const { messageKey, variables, offeredTo, bpmnProcessId } = value;
  // A message without a time to live is not stored, so the business id that it targeted is unknown. Assume that it targeted the
  // business id of the ended subscription.
  const message = processing.state.messages.table.get(messageKey)?.value;
  const { businessId } = message ?? value;
  const next = messageSubscriptions.firstWaitingOf(value, businessId, bpmnProcessId, (fingerprint) =>
    message === undefined
      ? offeredTo === '' || [offeredTo, ''].includes(fingerprint)
      : isMessageFor(message, fingerprint),
  );
  if (next === undefined) return subscriptionHasEnded(processing, ended);
  awaitInstead(processing, ended, next);
  const correlating =
    message === undefined
      ? correlateOffer(processing, next, messageKey, { variables, offeredTo }, value.traceparent)
      : correlate(processing, next, messageKey, message);
  sendToElement(processing, correlating);
}

/**
 * Handles the end of a subscription, like `subscriptionHasEnded`. In addition, the subscription may hold the only copy of an
 * unbuffered message that was on its way to an element on another partition. If that element ended without consuming the message,
 * the message goes to the next waiting instance.
 * @param ended the subscription before it ended
 */
export function passUnbufferedMessageOn(processing: Processing, ended: MessageSubscription): void {
  const { state } = processing;
  const { processInstanceKey, messageKey } = ended.value;
  const isRemote = partitionOfKey(processInstanceKey) !== state.partitionId;
  // Commands between partitions are delivered exactly once, so a subscription that is still correlating proves that its message
  // was not consumed.
  if (isRemote && ended.correlating && !state.messages.table.has(messageKey))
    passMessageOn(processing, ended);
  else subscriptionHasEnded(processing, ended);
}
