/** Reads the messages and subscriptions that a caller may see. */
import type { ListedMessage, MessageState } from '@grevy/api';
import { type Access, isInScope, isPermitted, scopeOfPermission } from '@grevy/protocol';
import type { SentMessage, Subscription } from '@grevy/api/near-misses';
import { MESSAGE_SUBSCRIPTION_FIELDS } from '../../entities/message-subscriptions/fields.js';
import type { MessageSubscriptionRow } from '../../entities/message-subscriptions/row.js';
import { receiversIn } from '../../entities/messages/projection.js';
import type { MessageRow } from '../../entities/messages/row.js';
import type { ProcessRow } from '../../entities/process-definitions/row.js';
import type { EndedSuspensionRow } from '../../entities/process-instances/row.js';
import { businessIdAtCreation, ofDefinition, PROCESS_ID, TENANT_ID } from '../../entities/shared-fields.js';
import { MAX_NEAR_MISS_CANDIDATES } from '../../limits.js';
import { type Condition, dateText, type Source, valueOf } from '../../search/field.js';
import { matchingCondition } from '../../search/matching.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { isAmong, join, NEVER } from '../../search/sql-conditions.js';
import { tenantCondition } from '../../search/tenants.js';
import { IS_PASSED } from '../../storage/long-search.js';
import { looseKey } from '../../storage/loose-key.js';
import type { Database } from '../../storage/sqlite.js';
import { dateOf, keyTextOf } from '../result-rows.js';

interface Selection {
  /** The index to use. Without statistics, SQLite would often choose an index that has to read every row. */
  readonly index: string;
  readonly where: readonly Condition[];
  readonly limit: number;
}

interface WithBusinessId {
  readonly businessId: string | null;
}

type SubscriptionWithProcess = MessageSubscriptionRow &
  Pick<ProcessRow, 'processId' | 'tenantId'> &
  WithBusinessId;

const BUSINESS_ID_OF_MESSAGE = '(SELECT businessId FROM messageBusinessIds WHERE message = messages.key)';
const BUSINESS_ID_OF_SUBSCRIPTION = valueOf(
  businessIdAtCreation('messageSubscriptions').source,
  'messageSubscriptions',
);

const ofProcess = (source: Source) => valueOf(ofDefinition('definition', source), 'messageSubscriptions');

export class MessageRows {
  readonly #visibleSubscriptions: Condition;

  /**
   * Creates the reader for one caller.
   * @param nowMs the current time, which determines which messages have expired
   */
  constructor(
    private readonly database: Database,
    private readonly access: Access,
    private readonly nowMs: number,
  ) {
    const everything = { kind: 'all', filters: [] } as const;
    this.#visibleSubscriptions = matchingCondition(database, MESSAGE_SUBSCRIPTION_FIELDS, everything, access);
  }

  /** Returns the selected messages, newest first. */
  messages({ index, where, limit }: Selection): readonly ListedMessage[] {
    if (!isPermitted(this.access.permissions, 'MESSAGE.READ')) return [];
    const tenants = tenantCondition(this.database, 'tenantId', this.access);
    const { sql, parameters } = join([holds(IS_PASSED), ...where, tenants], 'AND');
    return this.database
      .prepare<MessageRow & WithBusinessId>(
        `SELECT *, ${BUSINESS_ID_OF_MESSAGE} AS businessId
         FROM messages INDEXED BY ${index} WHERE ${sql} ORDER BY publishedMs DESC LIMIT ?`,
      )
      .all(...parameters, limit)
      .map((row) => this.#messageOf(row));
  }

  /**
   * Returns the selected subscriptions.
   * @param newestBy the column by which the index sorts the subscriptions
   */
  subscriptions({ index, where, limit }: Selection, newestBy = 'key'): readonly Subscription[] {
    const { sql, parameters } = join([this.#visibleSubscriptions, ...where], 'AND');
    if (sql === NEVER.sql) return [];
    return this.database
      .prepare<SubscriptionWithProcess>(
        `SELECT *, ${ofProcess(PROCESS_ID)} AS processId, ${ofProcess(TENANT_ID)} AS tenantId,
           ${BUSINESS_ID_OF_SUBSCRIPTION} AS businessId
         FROM messageSubscriptions INDEXED BY ${index} WHERE ${sql} ORDER BY ${newestBy} DESC LIMIT ?`,
      )
      .all(...parameters, limit)
      .map((row) => ({ ...subscriptionOf(row), ...this.#suspensionsOf(row) }));
  }

  hasState(state: MessageState): Condition {
    if (state === 'CORRELATED') return holds('receivers IS NOT NULL');
    if (state === 'REJECTED') return holds('receivers IS NULL AND rejection IS NOT NULL');
    const sql = `receivers IS NULL AND rejection IS NULL AND expiryMs ${state === 'BUFFERED' ? '>' : '<='} ?`;
    return { sql, parameters: [this.nowMs] };
  }

  #suspensionsOf({ instance, openedMs }: MessageSubscriptionRow): Pick<Subscription, 'suspensions'> {
    const suspensions = this.database
      .prepare<Omit<EndedSuspensionRow, 'instance'>>(
        `SELECT suspendedMs, ?2 AS resumedMs FROM suspendedInstances WHERE instance = ?1
         UNION ALL SELECT suspendedMs, resumedMs FROM endedSuspensions WHERE instance = ?1 AND resumedMs >= ?3
         ORDER BY suspendedMs DESC LIMIT ${MAX_NEAR_MISS_CANDIDATES}`,
      )
      .all(instance, this.nowMs, openedMs ?? 0)
      .map(({ suspendedMs, resumedMs }) => ({
        startDate: dateText(suspendedMs),
        endDate: dateText(resumedMs),
      }));
    return suspensions.length === 0 ? {} : { suspensions };
  }

  #messageOf(row: MessageRow & WithBusinessId): ListedMessage {
    const rejection = row.rejection as SentMessage['rejection'];
    const readable = scopeOfPermission(this.access.permissions, READ_INSTANCES);
    const unreceived = row.expiryMs > this.nowMs ? 'BUFFERED' : 'EXPIRED';
    return {
      messageKey: rejection === null ? keyTextOf(row.key) : null,
      messageName: row.messageName,
      correlationKey: row.correlationKey,
      messageId: row.messageId,
      tenantId: row.tenantId,
      ...(row.businessId !== null && { businessId: row.businessId }),
      state: rejection !== null ? 'REJECTED' : row.receivers !== null ? 'CORRELATED' : unreceived,
      publishDate: dateText(row.publishedMs),
      expiryDate: dateText(row.expiryMs),
      rejection,
      receivers: receiversIn(row.receivers).filter(({ processDefinitionId }) =>
        isInScope(readable, processDefinitionId),
      ),
    };
  }
}

function subscriptionOf(row: SubscriptionWithProcess): Subscription {
  return {
    messageName: row.messageName,
    correlationKey: row.correlationKey,
    tenantId: row.tenantId,
    processDefinitionId: row.processId,
    processInstanceKey: keyTextOf(row.instance),
    elementInstanceKey: keyTextOf(row.elementInstance),
    elementId: row.elementId,
    ...(row.businessId !== null && { businessId: row.businessId }),
    openDate: dateText(row.openedMs ?? row.updatedMs),
    closeDate: row.isOpen === 1 ? null : dateOf(row.updatedMs),
  };
}

export function holds(sql: string): Condition {
  return { sql, parameters: [] };
}

export function hasName(messageName: string): Condition {
  return isAmong('messageName', [messageName]);
}

/**
 * Returns an SQL condition that matches a correlation key loosely, for example regardless of case. SQLite ignores the case of
 * ASCII letters only, so a key with other letters is also passed in lower and upper case.
 */
export function hasLooseKey(key: string): Condition {
  const spellings = /^[ -~]*$/.test(key) ? [key] : [key, key.toLowerCase(), key.toUpperCase()];
  return {
    sql: `${looseKey('correlationKey')} IN (${spellings.map(() => looseKey('?')).join(', ')})`,
    parameters: spellings,
  };
}
