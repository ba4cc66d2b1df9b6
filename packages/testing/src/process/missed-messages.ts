/** The messages that were probably meant for a process instance and have not reached it, for a failed test's output. */
import { messageAttemptOf, receiversAfter } from '@grevy/api/sent-messages';
import { type AnyRecord, type Key, keyToText } from '@grevy/protocol';
import {
  describeNearMiss,
  nearMisses,
  quoted,
  type SentMessage,
  type Subscription,
} from '@grevy/api/near-misses';
import { MAX_MISSED_MESSAGES } from '../limits.js';

/**
 * Describes the messages that nearly matched a subscription of the instance, with one line each.
 * @param records the records of all partitions, because a message is stored on the partition of its correlation key
 */
export function missedMessages(records: readonly AnyRecord[], processInstanceKey: Key): readonly string[] {
  const lines = nearMisses(messagesIn(records), unansweredSubscriptions(records, processInstanceKey)).map(
    (miss) =>
      `${quoted(miss.message.messageName)} at '${miss.subscription.elementId}': ${describeNearMiss(miss)}`,
  );
  return [...new Set(lines)].slice(0, MAX_MISSED_MESSAGES);
}

function messagesIn(records: readonly AnyRecord[]): readonly SentMessage[] {
  const messages = new Map<Key | AnyRecord, SentMessage>();
  for (const record of records) {
    const attempt = messageAttemptOf(record);
    if (attempt !== undefined) {
      const dates = { publishDate: dateOf(attempt.publishedMs), expiryDate: dateOf(attempt.expiryMs) };
      messages.set(attempt.rejection === null ? record.key : record, { ...attempt, ...dates, receivers: [] });
    } else if (
      record.recordType === 'EVENT' &&
      (record.valueType === 'MESSAGE_SUBSCRIPTION' || record.valueType === 'MESSAGE_START_EVENT_SUBSCRIPTION')
    ) {
      const { messageKey } = record.value;
      const message = messages.get(messageKey);
      if (message === undefined) continue;
      messages.set(messageKey, { ...message, receivers: receiversAfter(message.receivers, record) });
    }
  }
  return [...messages.values()];
}

/** Returns the message subscriptions that are still open, or were closed without a message. */
function unansweredSubscriptions(
  records: readonly AnyRecord[],
  processInstanceKey: Key,
): readonly Subscription[] {
  const subscriptions = new Map<Key, Subscription>();
  for (const record of records) {
    if (record.recordType !== 'EVENT' || record.valueType !== 'PROCESS_MESSAGE_SUBSCRIPTION') continue;
    const { key, intent, value, timestamp } = record;
    if (value.processInstanceKey !== processInstanceKey) continue;
    const known = subscriptions.get(key);
    if (intent === 'CREATING') {
      subscriptions.set(key, {
        messageName: value.messageName,
        correlationKey: value.correlationKey,
        tenantId: value.tenantId,
        processDefinitionId: value.bpmnProcessId,
        processInstanceKey: keyToText(processInstanceKey),
        elementInstanceKey: keyToText(value.elementInstanceKey),
        elementId: value.elementId,
        openDate: dateOf(timestamp),
        closeDate: null,
      });
    } else if (intent === 'CORRELATED' && value.interrupting) subscriptions.delete(key);
    else if (intent === 'DELETING' && known !== undefined) {
      subscriptions.set(key, { ...known, closeDate: dateOf(timestamp) });
    }
  }
  return [...subscriptions.values()];
}

function dateOf(epochMs: number): string {
  return new Date(epochMs).toISOString();
}
