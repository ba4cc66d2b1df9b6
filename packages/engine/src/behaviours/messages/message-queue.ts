/**
 * Queues messages so that those with the same correlation key take effect in order, even if their receivers are on other
 * partitions (ADR 106).
 * Invariants: a FLUSH or DELIVER command is always in flight for the first message of each queue. A subscription never takes a
 * queued message from the message buffer.
 */
import {
  type Key,
  type MessageQueueValue,
  type MessageValue,
  partitionOfKey,
  VALUE_TYPES,
} from '@grevy/protocol';
import { type AddressedCommand, sendAfterBatch } from '../../delivery/addressed-command.js';
import { invariant } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { addressOf } from '../../state/buffered-message.js';
import type { EngineState } from '../../state/engine-state.js';
import type { MessageSubscription } from '../../state/message-subscriptions.js';
import { publisherOf } from '../user-tasks/actors.js';
import { isMessageFor } from './inbound-events.js';
import type { Receivers } from './message-delivery.js';

const queueValue = VALUE_TYPES.MESSAGE_QUEUE.value;

interface Blocker {
  readonly partitionId: number;
  /**
   * The subscription that keeps the message from being delivered. It is undefined if the message instead waits for another
   * partition to decide whether a business ID is free.
   */
  readonly subscription?: MessageSubscription;
}

export function mustBeQueued({ state }: Processing, message: MessageValue): boolean {
  return state.messageQueues.headOf(message) !== undefined || blockerOf(state, message) !== undefined;
}

/** Estimates how many records will contain a copy of the message when it is delivered to its known receivers. */
export function deliveredCopiesOf(
  { state }: Processing,
  message: MessageValue,
  { waiting, starting }: Receivers,
): number {
  const reopening = state.messageSubscriptions
    .inFlight(message)
    .filter(({ value }) => !value.interrupting && value.messageName === message.name);
  // If another message is queued ahead of this one, interrupting subscriptions are not counted, because that message may close
  // them before this one is delivered.
  const isFirst = state.messageQueues.headOf(message) === undefined;
  const remaining = waiting.filter(({ value }) => isFirst || !value.interrupting);
  return remaining.length + reopening.length + 2 * starting.length;
}

/**
 * Appends a message to the queue of its correlation key.
 * @param receivers the subscriptions that would receive the message now, which are used to estimate the size of its delivery
 */
export function enqueueMessage(
  processing: Processing,
  messageKey: Key,
  message: MessageValue,
  receivers: Receivers,
  limits: MessageQueueValue['limits'] = [],
): void {
  const { state, batch } = processing;
  // A message that is too large to deliver must be rejected now, while its sender still waits for the response.
  const copies = deliveredCopiesOf(processing, message, receivers);
  if (copies > 0) batch.requireCapacityFor((1 + copies) * VALUE_TYPES.MESSAGE.value.measureSize(message));
  const isFirst = state.messageQueues.headOf(message) === undefined;
  const value = { ...message, publishedBy: publisherOf(processing, message) };
  const queued = queueValue.create({
    messageKey,
    partitionId: state.partitionId,
    message: { type: 'MESSAGE', value },
    limits,
  });
  processing.event('MESSAGE_QUEUE', 'ENQUEUED', messageKey, queued);
  if (isFirst) sendAfterBatch(processing, nextCommandOfQueue(state, queued));
}

export function nextCommandOfQueue(
  state: EngineState,
  head: MessageQueueValue,
): AddressedCommand<'MESSAGE_QUEUE'> {
  const { messageKey, partitionId } = head;
  const blocker = blockerOf(state, queuedMessageOf(head));
  const awaited = blocker?.subscription;
  return {
    partitionId: blocker?.partitionId ?? partitionId,
    valueType: 'MESSAGE_QUEUE',
    intent: blocker === undefined ? 'DELIVER' : 'FLUSH',
    value: queueValue.create({
      messageKey,
      partitionId,
      ...(awaited && { subscriptionKey: awaited.key, earlierMessageKey: awaited.value.messageKey }),
    }),
  };
}

export function queuedMessageOf({ message }: MessageQueueValue): MessageValue {
  invariant(message !== null, 'Expected an entry of a message queue to have its message');
  return message.value;
}

/**
 * Returns the reason why the message cannot be delivered yet, if there is one: a subscription or a business ID claim that still
 * waits for another partition's reply. That reply may change who receives the message.
 */
function blockerOf(
  { messageSubscriptions, businessIdClaims }: EngineState,
  message: MessageValue,
): Blocker | undefined {
  // A subscription that is still correlating an earlier message normally blocks the new message. It does not block if another
  // instance of the same process is waiting and can receive the new message.
  const hasSuccessor = ({ value }: MessageSubscription) =>
    value.interrupting &&
    value.messageName === message.name &&
    messageSubscriptions.firstWaitingOf(
      addressOf(message),
      message.businessId,
      value.bpmnProcessId,
      (fingerprint) => isMessageFor(message, fingerprint),
    ) !== undefined;
  const subscription = messageSubscriptions.inFlight(message).find((each) => !hasSuccessor(each));
  if (subscription !== undefined)
    return { partitionId: partitionOfKey(subscription.value.processInstanceKey), subscription };
  const [claim] = businessIdClaims.locking(message.correlationKey);
  return claim && { partitionId: claim.ownerPartitionId };
}
