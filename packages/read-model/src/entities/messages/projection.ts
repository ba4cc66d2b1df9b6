/** Projects the messages that clients have sent, and the process instances that have received them. */
import { messageAttemptOf, type ReceiverEvent, receiversAfter } from '@grevy/api/sent-messages';
import { type AnyRecord, makeKey } from '@grevy/protocol';
import type { MessageReceiver } from '@grevy/api/near-misses';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { CommandSenders } from './senders.js';

export type MessageEvents = 'MESSAGE_SUBSCRIPTION' | 'MESSAGE_START_EVENT_SUBSCRIPTION';

export function projectMessages(tables: Tables): Projector<MessageEvents> {
  const senders = new CommandSenders();
  return {
    everyRecord: (record) => {
      if (record.valueType !== 'MESSAGE' && record.valueType !== 'MESSAGE_CORRELATION') return;
      if (record.recordType !== 'COMMAND') applyMessageAttempt(tables, record, senders.take(record));
      // An inbound connector is not recorded as the sender, because it only forwards an event whose real sender is unknown.
      else if (record.value.inbound.fingerprints.length === 0) senders.remember(record);
    },
    MESSAGE_SUBSCRIPTION: (event) => applyMessageReceiver(tables, event),
    MESSAGE_START_EVENT_SUBSCRIPTION: (event) => applyMessageReceiver(tables, event),
  };
}

/** Adds the row of a published or rejected message. An expiry needs no write, because the row has the expiry date. */
export function applyMessageAttempt(
  tables: Tables,
  record: AnyRecord,
  publisher: string | null = null,
): void {
  const attempt = messageAttemptOf(record);
  if (attempt === undefined) return;
  // A rejected message has no key. The negated position of its record cannot collide with a real key.
  const position: number = makeKey(record.partitionId, record.position);
  const key = attempt.rejection === null ? record.key : -position;
  const { businessId, ...columns } = attempt;
  tables.messages.put({ key, ...columns, publisher, receivers: null });
  keepBusinessId(tables, key, businessId);
}

export function keepBusinessId({ statements }: Tables, messageKey: number, businessId = ''): void {
  if (businessId !== '')
    statements.add(
      'INSERT OR REPLACE INTO messageBusinessIds (message, businessId) VALUES (?, ?)',
      messageKey,
      businessId,
    );
}

export function applyMessageReceiver(tables: Tables, event: ReceiverEvent): void {
  const message = tables.messages.find(event.value.messageKey);
  if (message === undefined) return;
  const before = receiversIn(message.receivers);
  const after = receiversAfter(before, event);
  if (after === before) return;
  tables.messages.change(message, { receivers: after.length === 0 ? null : JSON.stringify(after) });
}

export function receiversIn(column: string | null): readonly MessageReceiver[] {
  return column === null ? [] : (JSON.parse(column) as MessageReceiver[]);
}
