/**
 * Finds the senders of messages and signals. A sender is stored on the partition of the message's or signal's key, which often
 * differs from the receiver's partition.
 */
import type { Actor } from '@grevy/api';
import { senderIn } from '../../entities/messages/senders.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import type { Database } from '../../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from '../query-definition.js';
import { keyOf, keyTextOf } from '../result-rows.js';

export interface EventSendersQuery {
  /** The keys of messages and signals that have reached instances which the caller may read. */
  readonly keys: readonly string[];
}

export interface EventSender {
  readonly key: string;
  readonly actor: Actor | null;
}

const SENDERS = `SELECT key, publisher AS sender FROM messages WHERE key IN (SELECT value FROM json_each(?1))
  UNION ALL SELECT signal, sender FROM signalSenders WHERE signal IN (SELECT value FROM json_each(?1))`;

/** The query that finds the senders of messages and signals. `instance-events` runs it as one of its steps. */
export const EVENT_SENDERS: QueryDefinition<EventSendersQuery, readonly EventSender[]> = {
  permission: READ_INSTANCES,
  run: eventSenders,
  merge: async ({ keys }, shards) => (await shards.askOwners(keys, (own) => ({ keys: own }))).flat(),
  mask: hasNoValues,
};

export function eventSenders(database: Database, { keys }: EventSendersQuery): readonly EventSender[] {
  return database
    .prepare<{ key: number; sender: string | null }>(SENDERS)
    .all(JSON.stringify(keys.map(keyOf)))
    .map(({ key, sender }) => ({ key: keyTextOf(key), actor: senderIn(sender) }));
}
