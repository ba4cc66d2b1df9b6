/** What the records of the log say about the messages that clients have sent. */
import { type AnyRecord, keyToText, type RecordOf } from '@grevy/protocol';
import type { MessageReceiver, SentMessage } from './near-misses.js';

/** The latest date with a four-digit year. A time to live may reach beyond it. */
const LAST_DATE_MS = Date.UTC(9999, 11, 31);

export interface MessageAttempt extends Pick<
  SentMessage,
  'messageName' | 'correlationKey' | 'tenantId' | 'businessId' | 'rejection'
> {
  readonly messageId: string;
  readonly publishedMs: number;
  readonly expiryMs: number;
}

/** The message that a record publishes or rejects; undefined for any other record. */
export function messageAttemptOf(record: AnyRecord): MessageAttempt | undefined {
  if (record.valueType !== 'MESSAGE' && record.valueType !== 'MESSAGE_CORRELATION') return undefined;
  const rejection = rejectionOf(record);
  if (rejection === null && record.intent !== 'PUBLISHED') return undefined;
  const { name: messageName, correlationKey, tenantId, businessId } = record.value;
  const { messageId = '', timeToLive = 0, deadline = 0 } = record.valueType === 'MESSAGE' ? record.value : {};
  // A message without a time to live is dated by its PUBLISH command, because the event may have been written later. The deadline
  // was computed from the command's time, so subtracting the time to live recovers that time.
  const publishedMs = rejection === null && timeToLive <= 0 ? deadline - timeToLive : record.timestamp;
  const expiryMs = rejection === null ? Math.min(Math.max(deadline, publishedMs), LAST_DATE_MS) : publishedMs;
  const attempt = { messageName, correlationKey, tenantId, messageId, rejection, publishedMs, expiryMs };
  return businessId === '' ? attempt : { ...attempt, businessId };
}

function rejectionOf(record: AnyRecord): SentMessage['rejection'] {
  if (record.recordType !== 'COMMAND_REJECTION') return null;
  if (record.rejectionType === 'ALREADY_EXISTS') return 'DUPLICATE_ID';
  return record.rejectionType === 'NOT_FOUND' ? 'NO_SUBSCRIPTION' : null;
}

export type ReceiverEvent = RecordOf<'MESSAGE_SUBSCRIPTION'> | RecordOf<'MESSAGE_START_EVENT_SUBSCRIPTION'>;

/** Applies an event from a message's own partition to that message's list of receivers, and returns the new list. */
export function receiversAfter(
  receivers: readonly MessageReceiver[],
  event: ReceiverEvent,
): readonly MessageReceiver[] {
  const isStart = event.valueType === 'MESSAGE_START_EVENT_SUBSCRIPTION';
  const isReceived = event.intent === (isStart ? 'CORRELATED' : 'CORRELATING');
  if (!isReceived && event.intent !== 'REJECTED') return receivers;
  const receiver = {
    processDefinitionId: event.value.bpmnProcessId,
    processInstanceKey: keyToText(event.value.processInstanceKey),
    elementInstanceKey: isStart ? null : keyToText(event.value.elementInstanceKey),
  };
  if (isReceived) return [...receivers, receiver];
  // Remove the receiver, because its element had stopped waiting by the time the message reached its partition.
  return receivers.filter(({ elementInstanceKey }) => elementInstanceKey !== receiver.elementInstanceKey);
}
