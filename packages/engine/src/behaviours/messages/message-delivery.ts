/** Gives a message that has just been published to the elements that wait for it, and starts processes (spec 12 §12.2.2). */
import { businessIdViolation } from '@grevy/bpmn';
import {
  type Key,
  type MessageCorrelationValue,
  type MessageValue,
  NO_KEY,
  partitionOfKey,
  type PermissionOn,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { addressOf } from '../../state/buffered-message.js';
import type { MessageStartEventSubscription } from '../../state/message-start-event-subscriptions.js';
import type { MessageSubscription } from '../../state/message-subscriptions.js';
import { publisherOf } from '../user-tasks/actors.js';
import { endCorrelation, endCorrelationIfUnanswered, isAwaitedProcess } from './awaited-correlations.js';
import { isMessageFor, outdatedEventRejection } from './inbound-events.js';
import { correlate, sendToElement } from './message-correlation.js';
import { canStartNow, startByMessage } from './message-start-events.js';
import { confirmToSender } from './waiting-senders.js';

export interface Receivers {
  readonly waiting: readonly MessageSubscription[];
  readonly starting: readonly MessageStartEventSubscription[];
}

export function publicationRejection(processing: Processing, message: MessageValue): Rejection | undefined {
  return (
    outdatedEventRejection(processing, message.inbound, message.tenantId) ?? businessIdRejection(message)
  );
}

/** Returns a rejection if the message cannot be published with its business id (spec 36 §6). */
function businessIdRejection({ businessId }: MessageValue): Rejection | undefined {
  const violation = businessId === '' ? undefined : businessIdViolation(businessId);
  return violation === undefined ? undefined : new Rejection('INVALID_ARGUMENT', violation);
}

/**
 * Selects the receivers of a message. Each process receives it once, across all its versions, waiting elements and start events.
 */
export function receiversOf(processing: Processing, message: MessageValue): Receivers {
  const { messageSubscriptions, messageStartEventSubscriptions } = processing.state;
  const waiting = messageSubscriptions.firstWaitingOfEachProcess(
    addressOf(message),
    message.businessId,
    (fingerprint) => isMessageFor(message, fingerprint),
  );
  const chosen = new Set(waiting.map(({ value }) => value.bpmnProcessId));
  const starting: MessageStartEventSubscription[] = [];
  for (const subscription of messageStartEventSubscriptions.ofMessage(message.tenantId, message.name)) {
    const { bpmnProcessId } = subscription.value;
    if (chosen.has(bpmnProcessId) || !canStartNow(processing, subscription, message)) continue;
    chosen.add(bpmnProcessId);
    starting.push(subscription);
  }
  return { waiting, starting };
}

/** Whether a correlation has a receiver whose instance its client can be told about. */
export function hasAwaitedReceiver(
  correlation: MessageCorrelationValue,
  { waiting, starting }: Receivers,
): boolean {
  return [...waiting, ...starting].some(({ value }) => isAwaitedProcess(correlation, value.bpmnProcessId));
}

/**
 * Delivers a message, and returns the process instances that it started. A message without a time to live then
 * expires.
 */
export function deliverMessage(
  processing: Processing,
  messageKey: Key,
  message: MessageValue,
  { waiting, starting }: Receivers,
  startedBy: string = publisherOf(processing, message),
): readonly { readonly key: Key; readonly bpmnProcessId: string }[] {
  const correlating = waiting.map((subscription) => correlate(processing, subscription, messageKey, message));
  const started = starting.flatMap((subscription) => {
    const key = startByMessage(processing, subscription, {
      key: messageKey,
      value: { ...message, publishedBy: startedBy },
    });
    return key === undefined ? [] : { key, bpmnProcessId: subscription.value.bpmnProcessId };
  });
  // The last receiver on the partition of a remote sender releases that sender, so that no receiver there gets the message too late.
  const { senderKey } = message;
  const isRemote = senderKey !== NO_KEY && partitionOfKey(senderKey) !== processing.state.partitionId;
  const releasing = correlating.findLast(
    ({ processInstanceKey }) => isRemote && partitionOfKey(processInstanceKey) === partitionOfKey(senderKey),
  );
  for (const subscription of correlating)
    sendToElement(processing, subscription, subscription === releasing ? senderKey : NO_KEY);
  confirmToSender(processing, message, messageKey);
  if (message.timeToLive <= 0) processing.event('MESSAGE', 'EXPIRED', messageKey, message);
  return started;
}

/** Delivers a message whose sender waits for the key of the instance that received it. */
export function deliverCorrelation(
  processing: Processing,
  requested: MessageCorrelationValue,
  message: MessageValue,
  receivers: Receivers,
  startedBy?: string,
): void {
  const { messageKey } = requested;
  const awaited = receivers.waiting.filter(({ value }) => isAwaitedProcess(requested, value.bpmnProcessId));
  const correlation = { ...requested, subscriptionKeys: awaited.map(({ key }) => key) };
  processing.event('MESSAGE_CORRELATION', 'CORRELATING', messageKey, correlation);
  const started = deliverMessage(processing, messageKey, message, receivers, startedBy).find(
    ({ bpmnProcessId }) => isAwaitedProcess(requested, bpmnProcessId),
  );
  if (started === undefined) endCorrelationIfUnanswered(processing, messageKey);
  else endCorrelation(processing, correlation, started.key);
}

type Subscriptions = readonly (MessageSubscription | MessageStartEventSubscription)[];

/** Lists the permissions that the sender of a correlation needs, each with the subscriptions whose processes it must cover. */
export function requiredPermissions({
  waiting,
  starting,
}: Receivers): readonly (readonly [PermissionOn<'PROCESS_DEFINITION'>, Subscriptions])[] {
  return [
    ['UPDATE_PROCESS_INSTANCE', waiting],
    ['CREATE_PROCESS_INSTANCE', starting],
  ];
}
