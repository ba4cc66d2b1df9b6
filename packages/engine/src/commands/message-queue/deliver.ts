/**
 * MESSAGE_QUEUE DELIVER and FLUSH: delivers queued messages in order. The message at the head of a queue is delivered once the
 * receivers of the earlier messages have acknowledged them (ADR 106).
 */
import { keyToText, type MessageQueueValue } from '@grevy/protocol';
import {
  deliverCorrelation,
  deliverMessage,
  hasAwaitedReceiver,
  type Receivers,
  receiversOf,
  requiredPermissions,
} from '../../behaviours/messages/message-delivery.js';
import { nextCommandOfQueue, queuedMessageOf } from '../../behaviours/messages/message-queue.js';
import { sendAfterBatch } from '../../delivery/addressed-command.js';
import type { Processing } from '../../kernel/processing.js';
import type { CommandHandler } from '../handler.js';

const NOBODY: Receivers = { waiting: [], starting: [] };

export const flushForQueue: CommandHandler<'MESSAGE_QUEUE'> = {
  process(processing, { key, valueType, value }) {
    processing.event(valueType, 'FLUSHED', key, value);
    sendAfterBatch(processing, { partitionId: value.partitionId, valueType, intent: 'DELIVER', value });
  },
};

export const deliverQueuedMessage: CommandHandler<'MESSAGE_QUEUE'> = {
  process(processing, { value }) {
    const { state } = processing;
    const head = state.messageQueues.table.get(value.messageKey);
    if (head === undefined)
      return processing.reject(
        'NOT_FOUND',
        `Expected to deliver message '${keyToText(value.messageKey)}', but it is not queued`,
      );
    const awaited = state.messageSubscriptions.table.get(value.subscriptionKey);
    if (awaited?.correlating === true && awaited.value.messageKey === value.earlierMessageKey)
      processing.event('MESSAGE_QUEUE', 'SUBSCRIPTION_SKIPPED', awaited.key, value);
    const next = nextCommandOfQueue(state, head);
    if (next.intent === 'FLUSH') {
      processing.event('MESSAGE_QUEUE', 'BLOCKED', head.messageKey, next.value);
      return sendAfterBatch(processing, next);
    }
    const receivers = receiversOf(processing, queuedMessageOf(head));
    dequeue(processing, head, isPermitted(head, receivers) ? receivers : NOBODY);
  },

  /**
   * Handles a message with so many receivers that its delivery fits into no batch. The message is dequeued without being
   * delivered, so that it does not block later messages.
   */
  onTooLarge(processing, { value }) {
    processing.reject('EXCEEDED_BATCH_RECORD_SIZE', '');
    dequeue(processing, processing.state.messageQueues.table.getOrThrow(value.messageKey), NOBODY);
    return true;
  },
};

function isPermitted({ limits }: MessageQueueValue, receivers: Receivers): boolean {
  return requiredPermissions(receivers).every(([permission, subscriptions]) => {
    const limit = limits.find((each) => each.permission === permission);
    return (
      limit === undefined ||
      subscriptions.every(({ value }) => limit.processIds.includes(value.bpmnProcessId))
    );
  });
}

function dequeue(processing: Processing, head: MessageQueueValue, receivers: Receivers): void {
  const { state } = processing;
  const { messageKey } = head;
  const message = queuedMessageOf(head);
  processing.event('MESSAGE_QUEUE', 'DEQUEUED', messageKey, { ...head, message: null, limits: [] });
  const correlation = state.messageCorrelations.get(messageKey);
  if (correlation === undefined)
    deliverMessage(processing, messageKey, message, receivers, message.publishedBy);
  else {
    const reached = hasAwaitedReceiver(correlation, receivers) ? receivers : NOBODY;
    deliverCorrelation(processing, correlation, message, reached, message.publishedBy);
  }
  const next = state.messageQueues.headOf(message);
  if (next !== undefined) sendAfterBatch(processing, nextCommandOfQueue(state, next));
}
