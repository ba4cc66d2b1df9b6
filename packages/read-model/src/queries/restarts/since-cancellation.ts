/**
 * Before a stopped process instance is restarted, this finds what is new since it stopped: instances with its business id,
 * messages that it waited for, and versions of its process (ADR 320).
 */
import type { AwaitedMessage, SinceCancellation } from '@grevy/api';
import { receiversIn } from '../../entities/messages/projection.js';
import type { MessageRow } from '../../entities/messages/row.js';
import { MAX_MESSAGES_OF_ADDRESS } from '../../limits.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import { TERMINATED } from '../../storage/states.js';
import { internalQuery } from '../erasure/internal-query.js';
import { MESSAGES_OF_ADDRESS } from '../instance-events/missed-messages.js';
import { keyOf, keyTextOf } from '../result-rows.js';

export interface SinceCancellationQuery {
  readonly processInstanceKey: string;
  readonly processDefinitionId: string;
  readonly tenantId: string;
  readonly businessId: string;
  readonly awaitedMessages: readonly AwaitedMessage[];
  readonly startedMs: number;
  readonly linkedKeys: readonly string[];
  readonly stoppedMs: number;
  readonly nowMs: number;
}

const PROCESS = '(SELECT id FROM processes WHERE processId = ?1 AND tenantId = ?2)';

/**
 * Finds another root instance that stands for the same case as the instance that is to be restarted, because it has the same
 * business id. It counts if it started later, or if it started earlier, ran beside that instance and was not canceled. So of
 * several canceled instances of one case, only the newest finds none. On one partition, log positions decide, because times are
 * only exact to the millisecond.
 */
const SAME_BUSINESS_ID = `
  WITH source AS (SELECT since FROM processInstances WHERE key = ?5)
  SELECT key FROM processInstances i INDEXED BY instancesByBusinessId
  WHERE businessId = ?3 AND +process = ${PROCESS} AND +parent IS NULL AND key <> ?5 AND key NOT IN (SELECT value FROM json_each(?6))
    AND ((+startedMs, +key) > (?4, ?5) OR +state <> ${TERMINATED} AND coalesce(
      iif(key / ${KEYS_PER_PARTITION} = ?5 / ${KEYS_PER_PARTITION}, until > (SELECT since FROM source), +endedMs > ?4), true))
  ORDER BY +startedMs LIMIT 1`;

const NEWEST_VERSION = `SELECT max(version) AS version FROM definitions WHERE process = ${PROCESS} AND isDeleted = 0`;

const MESSAGES = `${MESSAGES_OF_ADDRESS} AND publishedMs >= ?4 ORDER BY publishedMs LIMIT ${MAX_MESSAGES_OF_ADDRESS}`;

/**
 * Finds what has happened since the instance that is to be restarted was canceled, such as messages that it would have received.
 * Each shard returns one result.
 */
export const SINCE_CANCELLATION = internalQuery<SinceCancellationQuery, SinceCancellation>(
  (database, query) => {
    const { processInstanceKey, processDefinitionId: id, tenantId, businessId, stoppedMs, nowMs } = query;
    const messages = query.awaitedMessages.flatMap(({ elementId, messageName, correlationKey }) =>
      database
        .prepare<MessageRow & { businessId: string | null }>(MESSAGES)
        .all(correlationKey, messageName, tenantId, stoppedMs)
        .flatMap((row) => {
          const receivers = receiversIn(row.receivers);
          const isForAnother = row.businessId !== null && row.businessId !== businessId;
          if (isForAnother || receivers.some((each) => each.processInstanceKey === processInstanceKey))
            return [];
          // The message is no longer available if another instance of the process has received it, because each process gets it
          // only once.
          const isTaken = receivers.some((each) => each.processDefinitionId === id);
          return { elementId, messageName, isBuffered: row.expiryMs > nowMs && !isTaken };
        }),
    );
    const others = database
      .prepare<{ key: number }>(SAME_BUSINESS_ID)
      .all(
        id,
        tenantId,
        businessId,
        query.startedMs,
        keyOf(processInstanceKey),
        JSON.stringify(query.linkedKeys.map(keyOf)),
      );
    const newest = database.prepare<{ version: number | null }>(NEWEST_VERSION).get(id, tenantId);
    return [
      {
        sameBusinessId: others.map(({ key }) => keyTextOf(key)),
        newestVersion: newest?.version ?? 0,
        messages,
      },
    ];
  },
);
