/**
 * Finds the messages that had exactly the name, correlation key and tenant for which a case waited, but arrived at the wrong
 * time. A user who may read the case needs no permission on messages for this, because the result shows only their time and
 * sender.
 */
import type { Actor } from '@grevy/api';
import { describeNearMiss, nearMisses, type SentMessage, type Subscription } from '@grevy/api/near-misses';
import type { Access } from '@grevy/protocol';
import { receiversIn } from '../../entities/messages/projection.js';
import type { MessageRow } from '../../entities/messages/row.js';
import { senderIn } from '../../entities/messages/senders.js';
import { MAX_MESSAGES_OF_ADDRESS, MAX_MISSED_MESSAGES, MAX_SUBSCRIPTIONS_WITH_EVENTS } from '../../limits.js';
import { dateText } from '../../search/field.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { isAmong } from '../../search/sql-conditions.js';
import { looseKey } from '../../storage/loose-key.js';
import type { Database } from '../../storage/sqlite.js';
import { holds, MessageRows } from '../messages/message-rows.js';
import type { QueryDefinition } from '../query-definition.js';
import { keyOf } from '../result-rows.js';
import type { CallTree } from './call-tree.js';

export interface MissedMessagesQuery {
  /** The subscriptions that the caller may read, the oldest first. */
  readonly subscriptions: readonly Subscription[];
  readonly startedMs: number;
  readonly endedMs: number | null;
  readonly nowMs: number;
}

export interface MissedMessage {
  /**
   * A unique positive number for the message. It is derived from the key of the message's row, which is negative for a rejected
   * message.
   */
  readonly id: number;
  readonly instance: number;
  readonly elementInstance: number;
  readonly elementId: string;
  readonly messageName: string;
  readonly publishedMs: number;
  readonly sender: Actor | null;
  readonly reason: string;
}

export const MESSAGES_OF_ADDRESS = `SELECT *, (SELECT businessId FROM messageBusinessIds WHERE message = key) AS businessId
  FROM messages INDEXED BY messagesByLooseKey WHERE ${looseKey('correlationKey')} = ${looseKey('?1')}
    AND correlationKey = ?1 AND messageName = ?2 AND tenantId = ?3 AND rejection IS NOT 'DUPLICATE_ID'`;

/**
 * Selects the messages with a given name, correlation key and tenant. Of those published after the process instance ended, only
 * the first is selected. Later ones may be meant for another instance with the same correlation key.
 */
const MESSAGES = `
  SELECT * FROM (${MESSAGES_OF_ADDRESS} AND publishedMs BETWEEN ?4 AND ?5 ORDER BY publishedMs DESC LIMIT ${MAX_MESSAGES_OF_ADDRESS})
  UNION ALL SELECT * FROM (${MESSAGES_OF_ADDRESS} AND publishedMs > ?5 ORDER BY publishedMs LIMIT 1)`;

const WRONG_MOMENTS: ReadonlySet<string> = new Set(['EXPIRED_BEFORE', 'EXPIRED_SUSPENDED', 'SENT_AFTER']);

/**
 * Finds the messages that a case has missed, as an internal step of the query `instance-events`, which masks the combined result.
 * This query cannot mask its own result. So if it is run directly, it returns nothing to a caller from whom variables are masked.
 */
export const MISSED_MESSAGES: QueryDefinition<MissedMessagesQuery, readonly MissedMessage[]> = {
  permission: READ_INSTANCES,
  run: missedMessages,
  merge: async (query, shards) => newestMisses((await shards.askAll(query)).flat()),
  mask: () => Promise.resolve([]),
};

export function missedMessagesQuery(
  database: Database,
  { top, instances }: CallTree,
  nowMs: number,
  access: Access,
): MissedMessagesQuery {
  const subscriptions = new MessageRows(database, access, nowMs).subscriptions({
    index: 'messageSubscriptionsByInstance',
    where: [holds('instance IS NOT NULL'), isAmong('instance', [...instances.keys()])],
    limit: MAX_SUBSCRIPTIONS_WITH_EVENTS,
  });
  const { startedMs = 0, endedMs = null } = instances.get(top) ?? {};
  return { subscriptions: subscriptions.toReversed(), startedMs, endedMs, nowMs };
}

export function missedMessages(database: Database, query: MissedMessagesQuery): readonly MissedMessage[] {
  const byAddress = Map.groupBy(query.subscriptions, (each) =>
    JSON.stringify([each.correlationKey, each.messageName, each.tenantId]),
  );
  const messages = database.prepare<MessageRow & { businessId: string | null }>(MESSAGES);
  const period = [query.startedMs, query.endedMs ?? Number.MAX_SAFE_INTEGER];
  return newestMisses(
    [...byAddress].flatMap(([address, subscriptions]) =>
      messages
        .all(...(JSON.parse(address) as readonly string[]), ...period)
        .flatMap((row) => missOf(row, subscriptions, query) ?? []),
    ),
  );
}

function missOf(
  row: MessageRow & { readonly businessId: string | null },
  subscriptions: readonly Subscription[],
  { endedMs, nowMs }: MissedMessagesQuery,
): MissedMessage | undefined {
  const { key, messageName, correlationKey, tenantId, businessId, publishedMs } = row;
  // A message that is still buffered is not missed yet, because the running case may still receive it.
  if (endedMs === null && row.expiryMs > nowMs) return undefined;
  const message: SentMessage = {
    messageName,
    correlationKey,
    tenantId,
    ...(businessId !== null && { businessId }),
    publishDate: dateText(publishedMs),
    expiryDate: dateText(row.expiryMs),
    rejection: null,
    receivers: receiversIn(row.receivers),
  };
  const isTaken = message.receivers.some((receiver) =>
    subscriptions.some(
      (each) =>
        each.processDefinitionId === receiver.processDefinitionId ||
        each.processInstanceKey === receiver.processInstanceKey,
    ),
  );
  if (isTaken) return undefined;
  const misses = nearMisses([message], subscriptions).filter(({ reasons }) =>
    reasons.every((reason) => WRONG_MOMENTS.has(reason)),
  );
  // Choose the subscription that the message has missed. An early message has missed the first subscription that opened after it.
  // A late message has missed the last subscription. But a late message that reached another instance was meant for that
  // instance, and is not reported.
  const isLate = misses[0]?.reasons[0] === 'SENT_AFTER';
  const miss = isLate ? misses.at(-1) : misses[0];
  if (miss === undefined || (isLate && message.receivers.length > 0)) return undefined;
  const { processInstanceKey, elementInstanceKey, elementId } = miss.subscription;
  return {
    id: key < 0 ? 1 - 2 * key : 2 * key,
    instance: keyOf(processInstanceKey ?? ''),
    elementInstance: keyOf(elementInstanceKey ?? ''),
    elementId,
    messageName,
    publishedMs,
    sender: senderIn(row.publisher),
    reason: describeNearMiss(miss),
  };
}

export function newestMisses(misses: readonly MissedMessage[]): readonly MissedMessage[] {
  return misses.toSorted((one, other) => other.publishedMs - one.publishedMs).slice(0, MAX_MISSED_MESSAGES);
}
