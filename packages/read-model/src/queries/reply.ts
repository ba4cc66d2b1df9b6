/** The query for the reply to a message that a process instance has received (ADR 370). */
import type { FoundReply, ReplyWaitRequest, RowOf } from '@grevy/api';
import { type Access, documentEntries, type JsonDocument } from '@grevy/protocol';
import type { ReplyRow, StoredOutcome } from '../entities/replies/row.js';
import { resultCounter } from '../result-size.js';
import { READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE } from '../storage/states.js';
import { type Pending, pendingOn, readableRows, type Unread, unreadInstance } from './instance-tree.js';
import { maskEachEntry, type QueryDefinition } from './query-definition.js';
import { keyOf, keyTextOf } from './result-rows.js';

export interface ReplyQuery {
  readonly request: ReplyWaitRequest;
  /** The position that the replica must have reached in the instance's partition. */
  readonly minPosition: number;
  readonly hasTimedOut: boolean;
}

type ReplyResult =
  | Unread
  | Pending
  | {
      readonly kind: 'reply';
      readonly reply: FoundReply<RowOf<'incidents'>>;
      readonly sourceKeys: readonly string[];
    };

const ROW = 'SELECT outcome, document FROM replies WHERE instance = ? AND message = ?';
const ACTIVE_INCIDENTS = `SELECT n.key FROM json_each(?) CROSS JOIN incidents n ON n.key = value WHERE n.state = ${ACTIVE}`;
const HIDDEN_INCIDENT = 'The incident is in a called process that you may not read.';

export const REPLY: QueryDefinition<ReplyQuery, ReplyResult> = {
  permission: READ_INSTANCES,
  run: readReply,
  merge: (query, shards) => shards.askOwner(query.request.processInstanceKey, query),
  mask: async (result, query, masking) => {
    if (result.kind !== 'reply') return result;
    const [incidents, variables] = await Promise.all([
      maskEachEntry(result.reply.incidents, query, masking),
      masking.ofInstances(result.reply.variables, [query.request.processInstanceKey, ...result.sourceKeys]),
    ]);
    return { ...result, reply: { ...result.reply, incidents, variables } };
  },
};

function readReply(
  database: Database,
  { request, minPosition, hasTimedOut }: ReplyQuery,
  access: Access,
): ReplyResult {
  const key = keyOf(request.processInstanceKey);
  const row = database
    .prepare<Pick<ReplyRow, 'outcome' | 'document'>>(ROW)
    .get(key, keyOf(request.messageKey));
  const unread = unreadInstance(database, key, minPosition, access);
  // The instance that a message starts may be activated by a later batch than the one that has correlated the message.
  if (unread?.kind === 'unknown' && !hasTimedOut && row !== undefined) return pendingOn(database, key);
  if (unread !== undefined || row === undefined) return unread ?? { kind: 'unknown' };
  const { status, elementId, reason, incidentKeys, sourceKeys, ...outcome } = JSON.parse(
    row.outcome,
  ) as StoredOutcome;
  const keys = [JSON.stringify(incidentKeys)];
  const isBlocked = database.prepare(ACTIVE_INCIDENTS).get(...keys) !== undefined;
  if (status === 'PENDING' && !isBlocked && !hasTimedOut) return pendingOn(database, key);
  const incidents = isBlocked ? readableRows(database, 'incidents', ACTIVE_INCIDENTS, keys, access) : [];
  const isHidden = status === 'PENDING' && isBlocked && incidents.length === 0;
  const reply = resultCounter()({
    ...outcome,
    status: status !== 'PENDING' ? status : isBlocked ? ('INCIDENT' as const) : ('TIMEOUT' as const),
    elementId: elementId || null,
    reason: isHidden ? HIDDEN_INCIDENT : reason || null,
    incidents,
    variables: documentEntries(row.document as JsonDocument).map(([name, value]) => ({ name, value })),
  });
  return { kind: 'reply', reply, sourceKeys: sourceKeys.map((each) => keyTextOf(each)) };
}
