/** The messages that clients have sent, and which instances have received them. */
import {
  type AnyRecord,
  makeKey,
  messageAttemptOf,
  type ReceiverEvent,
  receiversAfter,
} from '@grevy/protocol';
import type { MessageReceiver } from '@grevy/protocol/near-misses';
import type { Tables } from '../../projection/tables.js';

/** Takes any record, since rejections count too. The end of a time to live needs no write: the row has its date. */
export function applyMessageAttempt(tables: Tables, record: AnyRecord): void {
  const attempt = messageAttemptOf(record);
  if (attempt === undefined) return;
  // A rejected message has no key. The negated position of its record cannot collide with one.
  const position: number = makeKey(record.partitionId, record.position);
  const key = attempt.rejection === null ? record.key : -position;
  tables.messages.put({ key, ...attempt, receivers: null });
}

export function applyMessageReceiver(tables: Tables, event: ReceiverEvent): void {
  const message = tables.messages.find(event.value.messageKey);
  if (message === undefined) return;
  const before = receiversIn(message.receivers);
  const after = receiversAfter(before, event);
  if (after === before) return;
  tables.messages.change(message, { receivers: after.length === 0 ? null : JSON.stringify(after) });
}

export function receiversIn(column: unknown): readonly MessageReceiver[] {
  return typeof column === 'string' ? (JSON.parse(column) as MessageReceiver[]) : [];
}
