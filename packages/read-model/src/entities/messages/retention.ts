/**
 * The retention rules of messages. A message is removed when its retention ends. Its correlation key is often personal data, so
 * it is also removed with the last process instance that received it (ADR 125).
 */
import type { Tables } from '../../projection/tables.js';
import { IN_INSTANCES, partitionOf, type TableRules } from '../../retention/table-rule.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import type { MessageTables } from './row.js';

/**
 * SQL that converts the process instance keys in `?1` to the API's text format. The column `receivers` of a message stores keys
 * in that format.
 */
const KEY_TEXTS = `SELECT CAST(((value / ${KEYS_PER_PARTITION}) << 51) + value % ${KEYS_PER_PARTITION} AS TEXT) FROM json_each(?1)`;

const OTHER_RECEIVERS = `json_each(receivers) WHERE json_extract(value, '$.processInstanceKey') NOT IN (${KEY_TEXTS})`;

const IS_RECEIVED = `key IN (SELECT message FROM correlations WHERE instance ${IN_INSTANCES})`;

const LACKS_MESSAGE = 'NOT EXISTS (SELECT 1 FROM messages WHERE key = messageBusinessIds.message)';

export const MESSAGE_RETENTION: TableRules<MessageTables> = {
  messages: {
    partition: partitionOf('abs(key)'),
    sharedWithInstance: [
      `DELETE FROM messages WHERE ${IS_RECEIVED} AND NOT EXISTS (SELECT 1 FROM ${OTHER_RECEIVERS})`,
      `UPDATE messages SET receivers = (SELECT json_group_array(json(value)) FROM ${OTHER_RECEIVERS}) WHERE ${IS_RECEIVED}`,
    ],
    expired: 'publishedMs < ?1 AND expiryMs < ?1',
    expiredDetails: { messageBusinessIds: 'message' },
    deletedWith: { MESSAGE: 'key = ?1', REJECTED_MESSAGE: 'key = -?1' },
  },
  messageBusinessIds: {
    partition: partitionOf('abs(message)'),
    sharedWithInstance: [
      `DELETE FROM messageBusinessIds WHERE message IN (SELECT message FROM correlations WHERE instance ${IN_INSTANCES}) AND ${LACKS_MESSAGE}`,
    ],
    expired: LACKS_MESSAGE,
    isCheckedInParts: true,
    deletedWith: { MESSAGE: 'message = ?1', REJECTED_MESSAGE: 'message = -?1' },
  },
};

/**
 * Removes an erased process instance from the receivers of messages that are still buffered. Otherwise a message's row would be
 * deleted with its last receiver, and then its documents too. Another instance may still receive the message and need those
 * documents.
 */
export function detachBufferedMessages({ statements }: Tables, instance: number, erasedMs = 0): void {
  const isDetached = `expiryMs > ?2 AND NOT EXISTS (SELECT 1 FROM ${OTHER_RECEIVERS})`;
  for (const sql of [
    `UPDATE messages SET receivers = NULL WHERE ${IS_RECEIVED} AND ${isDetached}`,
    `DELETE FROM correlations WHERE instance ${IN_INSTANCES} AND EXISTS (SELECT 1 FROM messages m WHERE m.key = message AND ${isDetached})`,
  ])
    statements.add(sql, JSON.stringify([instance]), erasedMs);
}
