/**
 * The events of batch operations (ADR 124). An operation has one row, to which each partition of the file adds its items,
 * its counts and its state, in any order.
 */
import { keyToText, partitionOfKey, type BatchOperationItem, type Key } from '@grevy/protocol';
import { END_STATES, STATES_BY_PRECEDENCE, type PartitionState } from './states.js';
import type { Database } from '../../storage/sqlite.js';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Tables } from '../../projection/tables.js';

type LifecycleEvent = ProjectedEvent<'BATCH_OPERATION_LIFECYCLE_MANAGEMENT'>;
type ItemName = Pick<BatchOperationItem, 'itemKey' | 'decisionNumber'>;

/** Which partition says something about which operation, and when. */
type Source = Pick<LifecycleEvent, 'key' | 'partitionId' | 'timestamp'>;

const STATE_AFTER: Partial<Record<LifecycleEvent['intent'], PartitionState>> = {
  STARTED: 'ACTIVE',
  RESUMED: 'ACTIVE',
  SUSPENDED: 'SUSPENDED',
  CANCELED: 'CANCELED',
  FAILED: 'FAILED',
  COMPLETED: 'COMPLETED',
};

const ACTOR_TYPES = { none: null, user: 'USER', client: 'CLIENT' } as const;

const OPERATION = '(SELECT key FROM batchOperations WHERE batchOperationKey = ?1)';
const OPEN_ITEM = `operation = ${OPERATION} AND itemKey = ?2 AND state = 'ACTIVE'`;

const COMBINED_STATE = `(
  SELECT value FROM json_each(partitionStates) ORDER BY instr('${STATES_BY_PRECEDENCE.join(' ')}', value) LIMIT 1)`;

/** Sets what follows from `partitionStates`, for the rows of a WHERE clause that is to be appended. */
export const UPDATE_COMBINED_STATE = `UPDATE batchOperations SET state = ${COMBINED_STATE},
  endedMs = CASE WHEN ${COMBINED_STATE} IN ('${END_STATES.join("', '")}') THEN changedMs END`;

export function applyBatchOperationCreation(
  tables: Tables,
  event: Source & Pick<ProjectedEvent<'BATCH_OPERATION_CREATION'>, 'value'>,
): void {
  const { batchOperationType, senderKind, senderName, tenantIds } = event.value;
  tables.statements.add(
    `INSERT INTO batchOperations
     (batchOperationKey, type, state, plan, actorType, actorId, tenantIds, startedMs, total, failed, completed)
     VALUES (?, ?, 'CREATED', '{}', ?, ?, ?, ?, 0, 0, 0)
     ON CONFLICT (batchOperationKey) DO UPDATE SET startedMs = min(startedMs, excluded.startedMs)`,
    keyToText(event.key),
    batchOperationType,
    ACTOR_TYPES[senderKind],
    senderKind === 'none' ? null : senderName,
    JSON.stringify(tenantIds),
    event.timestamp,
  );
  setPartitionState(tables, event, 'CREATED');
}

export function addItems(
  { statements }: Tables,
  { key, partitionId }: Source,
  items: Iterable<BatchOperationItem>,
): void {
  const operation = keyToText(key);
  let count = 0;
  for (const item of items) {
    statements.add(
      `INSERT OR IGNORE INTO batchOperationItems (operation, itemKey, instance, partition, state)
       SELECT key, ?2, ?3, ?4, 'ACTIVE' FROM batchOperations WHERE batchOperationKey = ?1`,
      operation,
      itemKeyText(item),
      item.processInstanceKey,
      partitionId,
    );
    count += 1;
  }
  statements.add(
    'UPDATE batchOperations SET total = total + ?2 WHERE batchOperationKey = ?1',
    operation,
    count,
  );
}

export function applyBatchOperationExecution(
  tables: Tables,
  { key, intent, value, timestamp }: ProjectedEvent<'BATCH_OPERATION_EXECUTION'>,
): void {
  if (intent === 'EXECUTED') endItem(tables, key, value, 'COMPLETED', timestamp);
  if (intent === 'SKIPPED') endItem(tables, key, value, 'SKIPPED', timestamp);
  if (intent === 'FAILED') endItem(tables, key, value, 'FAILED', timestamp, value.errorMessage);
}

/** The first outcome of an item stays. */
export function endItem(
  { statements }: Tables,
  batchOperationKey: Key,
  item: ItemName,
  state: 'COMPLETED' | 'SKIPPED' | 'FAILED',
  timestampMs: number,
  errorMessage: string | null = null,
): void {
  const names = [keyToText(batchOperationKey), itemKeyText(item)];
  statements.add(
    `UPDATE batchOperations SET completed = completed + (?3 = 'COMPLETED'), failed = failed + (?3 = 'FAILED')
     WHERE batchOperationKey = ?1 AND EXISTS (SELECT 1 FROM batchOperationItems WHERE ${OPEN_ITEM})`,
    ...names,
    state,
  );
  statements.add(
    `UPDATE batchOperationItems SET state = ?3, processedMs = ?4, errorMessage = ?5 WHERE ${OPEN_ITEM}`,
    ...names,
    state,
    timestampMs,
    errorMessage,
  );
}

export function applyBatchOperationLifecycle(tables: Tables, event: LifecycleEvent): void {
  const { key, partitionId, value } = event;
  const state = STATE_AFTER[event.intent];
  if (state === undefined) return;
  setPartitionState(tables, event, state);
  if (state === 'FAILED') {
    const error = {
      partitionId: value.partitionId || partitionOfKey(key),
      type: 'QUERY_FAILED',
      message: value.errorMessage,
    };
    tables.statements.add(
      'UPDATE batchOperations SET errors = ?2 WHERE batchOperationKey = ?1',
      keyToText(key),
      JSON.stringify([error]),
    );
  }
  if (state === 'FAILED' || state === 'CANCELED') {
    tables.statements.add(
      `UPDATE batchOperationItems SET state = 'CANCELED'
       WHERE operation = ${OPERATION} AND partition = ?2 AND state = 'ACTIVE'`,
      keyToText(key),
      partitionId,
    );
  }
}

export function setPartitionState(
  { statements }: Tables,
  { key, partitionId, timestamp }: Source,
  state: PartitionState,
): void {
  statements.add(
    `UPDATE batchOperations SET partitionStates = json_patch(partitionStates, ?2), changedMs = max(changedMs, ?3)
     WHERE batchOperationKey = ?1`,
    keyToText(key),
    JSON.stringify({ [partitionId]: state }),
    timestamp,
  );
  statements.add(`${UPDATE_COMBINED_STATE} WHERE batchOperationKey = ?`, keyToText(key));
}

/** For a file from which the items of all other partitions have been removed. Operations of older versions keep their state. */
export function keepOnlyOwnShare(database: Database, partitionId: number): void {
  const countOf = (condition: string) =>
    `(SELECT count(*) FROM batchOperationItems i WHERE i.operation = batchOperations.key AND ${condition})`;
  const ownState = `json_extract(partitionStates, '$."${partitionId}"')`;
  database.exec(`
    DELETE FROM batchOperations WHERE partitionStates <> '{}' AND ${ownState} IS NULL;
    UPDATE batchOperations SET total = ${countOf('true')}, failed = ${countOf("i.state = 'FAILED'")},
      completed = ${countOf("i.state = 'COMPLETED'")};
    UPDATE batchOperations SET partitionStates = json_object('${partitionId}', ${ownState}) WHERE partitionStates <> '{}';
    ${UPDATE_COMBINED_STATE} WHERE partitionStates <> '{}'`);
}

/** A decision of an evaluation has its number behind a dash. */
function itemKeyText({ itemKey, decisionNumber }: ItemName): string {
  return decisionNumber === 0 ? keyToText(itemKey) : `${keyToText(itemKey)}-${decisionNumber}`;
}
