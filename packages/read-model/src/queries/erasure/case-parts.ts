/**
 * Finds the process instances and the messages of a case, which is a root instance with its called instances (ADR 125). All keys
 * are numbers, as the database stores them.
 */
import type { Key } from '@grevy/protocol';
import type { MessageRow } from '../../entities/messages/row.js';
import { IS_READ, isReadFrom } from '../../storage/long-search.js';
import { looseKey } from '../../storage/loose-key.js';
import { ACTIVE } from '../../storage/states.js';
import { internalQuery, LISTED } from './internal-query.js';

export interface KeysQuery {
  readonly keys: readonly number[];
}

export interface CaseInstance {
  readonly key: Key;
  readonly root: Key;
  readonly processId: string;
  readonly tenantId: string;
  readonly isRunning: number;
}

export interface MessageAddress extends Pick<MessageRow, 'tenantId' | 'messageName' | 'correlationKey'> {
  /**
   * The key of the message that an instance has received with this name and correlation key, or null if it has only subscribed.
   */
  readonly message: number | null;
}

export interface AddressesQuery {
  readonly addresses: readonly MessageAddress[];
}

export interface CaseMessage extends Pick<MessageRow, 'key' | 'tenantId' | 'expiryMs' | 'receivers'> {
  readonly correlationKey: string;
}

export const EXISTING_INSTANCES = internalQuery((database, { keys }: KeysQuery) =>
  database
    .prepare<{ key: number }>(`SELECT key FROM processInstances WHERE key IN ${LISTED}`)
    .all(JSON.stringify(keys))
    .map(({ key }) => key),
);

/** All instances that have the same root instance as one of the given instances. */
export const CASE_INSTANCES = internalQuery((database, { keys }: KeysQuery) =>
  database
    .prepare<CaseInstance>(
      `WITH roots AS (SELECT coalesce(root, key) FROM processInstances WHERE key IN ${LISTED})
       SELECT key, coalesce(root, key) AS root, processId, tenantId, state = ${ACTIVE} AS isRunning
       FROM processInstances i CROSS JOIN processes p ON p.id = i.process WHERE ${IS_READ} AND key IN (
         SELECT * FROM roots UNION SELECT key FROM processInstances INDEXED BY instancesByRoot WHERE root IN roots)`,
    )
    .all(JSON.stringify(keys)),
);

/** Finds the message names and correlation keys with which the instances have received a message, or have waited for one. */
export const CASE_ADDRESSES = internalQuery((database, { keys }: KeysQuery) =>
  database
    .prepare<MessageAddress>(
      `SELECT DISTINCT tenantId, messageName, coalesce(correlationKey, '') AS correlationKey, message FROM (
         SELECT instance, messageName, correlationKey, message FROM correlations WHERE instance IN ${LISTED}
         UNION SELECT instance, messageName, correlationKey, NULL FROM messageSubscriptions WHERE instance IN ${LISTED}
       ) CROSS JOIN processInstances i ON i.key = instance CROSS JOIN processes p ON p.id = i.process`,
    )
    .all(JSON.stringify(keys)),
);

/**
 * Finds the messages that may belong to a case (a root instance with its called instances). These are the messages that its
 * instances have received, and the others with the same name and correlation key. An empty correlation key does not identify a
 * case. Another message with an empty key therefore counts only if its message ID equals that of a received message.
 */
export const CASE_MESSAGES = internalQuery((database, { addresses }: AddressesQuery) => {
  const distinct = new Set(
    addresses.map((each) => JSON.stringify([each.tenantId, each.messageName, each.correlationKey])),
  );
  return database
    .prepare<CaseMessage>(
      `SELECT key, tenantId, correlationKey, expiryMs, receivers FROM messages WHERE key IN ${LISTED}
       UNION SELECT m.key, tenantId, correlationKey, expiryMs, receivers FROM json_each(?2) a CROSS JOIN messages m INDEXED BY messagesByLooseKey
       WHERE ${looseKey('correlationKey')} = ${looseKey('a.value ->> 2')} AND ${isReadFrom('m')}
         AND +tenantId = a.value ->> 0 AND +messageName = a.value ->> 1 AND +correlationKey = a.value ->> 2
         AND (correlationKey <> '' OR messageId IN (SELECT messageId FROM messages WHERE key IN ${LISTED} AND messageId <> ''))`,
    )
    .all(JSON.stringify(addresses.flatMap(({ message }) => message ?? [])), `[${[...distinct].join()}]`);
});
