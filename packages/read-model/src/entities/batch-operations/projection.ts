/** Projects the life cycle of batch operations (ADR 124). The partitions of a file update one shared row, in any order. */
import { keyToText, partitionOfKey } from '@grevy/protocol';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import type { Database } from '../../storage/sqlite.js';
import { END_STATES, type PartitionState, STATES_BY_PRECEDENCE } from './states.js';

type LifecycleEvent = ProjectedEvent<'BATCH_OPERATION_LIFECYCLE_MANAGEMENT'>;
/** The key of a batch operation, the partition that reports on it, and the time of the report. */
export type OperationEvent = Pick<LifecycleEvent, 'key' | 'partitionId' | 'timestamp'>;

const STATE_AFTER: Partial<Record<LifecycleEvent['intent'], PartitionState>> = {
  STARTED: 'ACTIVE',
  RESUMED: 'ACTIVE',
  SUSPENDED: 'SUSPENDED',
  CANCELED: 'CANCELED',
  FAILED: 'FAILED',
  COMPLETED: 'COMPLETED',
};

const ACTOR_TYPES = { none: null, user: 'USER', client: 'CLIENT' } as const;

export const OPERATION = '(SELECT key FROM batchOperations WHERE batchOperationKey = ?1)';
const COMBINED_STATE = `(
  SELECT value FROM json_each(partitionStates) ORDER BY instr('${STATES_BY_PRECEDENCE.join(' ')}', value) LIMIT 1)`;

/**
 * The SQL statement that derives a batch operation's overall state and end time from its per-partition states. The caller appends
 * a WHERE clause.
 */
export const UPDATE_COMBINED_STATE = `UPDATE batchOperations SET state = ${COMBINED_STATE},
  endedMs = CASE WHEN ${COMBINED_STATE} IN ('${END_STATES.join("', '")}') THEN changedMs END`;

export type BatchOperationEvents = 'BATCH_OPERATION_CREATION' | 'BATCH_OPERATION_LIFECYCLE_MANAGEMENT';

export function projectBatchOperations(tables: Tables): Projector<BatchOperationEvents> {
  return {
    BATCH_OPERATION_CREATION: (event) => applyBatchOperationCreation(tables, event),
    BATCH_OPERATION_LIFECYCLE_MANAGEMENT: (event) => applyBatchOperationLifecycle(tables, event),
  };
}

export function applyBatchOperationCreation(
  tables: Tables,
  event: OperationEvent & Pick<ProjectedEvent<'BATCH_OPERATION_CREATION'>, 'value'>,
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

export function applyBatchOperationLifecycle(tables: Tables, event: LifecycleEvent): void {
  const { key, value } = event;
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
}

export function setPartitionState(
  { statements }: Tables,
  { key, partitionId, timestamp }: OperationEvent,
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

/**
 * Recomputes the counts and states of batch operations after the database file was reduced to the items of one partition.
 * Operations from older releases have no per-partition states, so their state is left unchanged.
 */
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
