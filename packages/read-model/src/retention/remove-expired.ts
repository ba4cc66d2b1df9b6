/**
 * Removes what has been finished for long enough, a few instances at a time. Time is that of the newest record, so nothing
 * is lost while the engine stands still.
 */
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import { BATCH_ITEMS_PER_CLEANUP, FINISHED_HOURS, INSTANCES_PER_CLEANUP } from '../limits.js';
import { HOUR_MS } from '../projection/process-instance.js';
import type { Projection } from '../projection/projection.js';
import type { Tables } from '../projection/tables.js';
import { removeInstance } from './remove-instances.js';

/** Milliseconds after the end; null for ever. */
export interface Retention {
  readonly afterEndMs: number | null;
  /** By process id, for those that differ. */
  readonly ofProcess: Readonly<Record<string, number | null>>;
}

/** @returns whether it has found any: then there may be more */
export function removeExpired(projection: Projection, retention: Retention): boolean {
  const { tables, recordTimeMs, partitionId } = projection;
  const { database, statements } = tables;
  // A called instance stays as long as the one at the root of the calls is kept.
  const select = database.prepare(
    `SELECT key FROM processInstances WHERE process = ? AND endedMs < ? AND key BETWEEN ? AND ?
     AND NOT EXISTS (SELECT 1 FROM processInstances top WHERE top.key = processInstances.root)
     LIMIT ?`,
  );
  let left = INSTANCES_PER_CLEANUP;
  for (const { id, processId } of database.prepare('SELECT id, processId FROM processes').all()) {
    const own = retention.ofProcess[String(processId)];
    const afterEndMs = own === undefined ? retention.afterEndMs : own;
    if (afterEndMs === null || left === 0) continue;
    const [lowest, highest] = [makeKey(partitionId, 0), makeKey(partitionId, MAX_KEY_COUNTER)];
    for (const { key } of select.all(id ?? null, recordTimeMs - afterEndMs, lowest, highest, left)) {
      if (removeInstance(tables, Number(key))) left -= 1;
    }
  }
  let hasFoundOperation = false;
  if (retention.afterEndMs !== null) {
    const before = recordTimeMs - retention.afterEndMs;
    hasFoundOperation = removeBatchOperation(tables, before);
    statements.add('DELETE FROM commands WHERE sentMs < ? AND instance IS NULL', before);
    statements.add('DELETE FROM decisionInstances WHERE evaluatedMs < ? AND instance IS NULL', before);
  }
  statements.add(
    'DELETE FROM finishedCounts WHERE hour <= ?',
    Math.floor(recordTimeMs / HOUR_MS) - FINISHED_HOURS,
  );
  return hasFoundOperation || left < INSTANCES_PER_CLEANUP;
}

/**
 * Removes some items of one operation that has ended before that time, and with the last of them the operation.
 * @returns whether there is such an operation
 */
function removeBatchOperation({ database, statements }: Tables, beforeMs: number): boolean {
  const key = database.prepare('SELECT key FROM batchOperations WHERE endedMs < ? LIMIT 1').get(beforeMs)?.[
    'key'
  ];
  if (key === undefined) return false;
  // Another partition may remove it first, and a new operation may then get its key.
  const expired = 'SELECT key FROM batchOperations WHERE key = ? AND endedMs < ?';
  statements.add(
    `DELETE FROM batchOperationItems WHERE key IN (
       SELECT key FROM batchOperationItems WHERE operation = (${expired}) LIMIT ${BATCH_ITEMS_PER_CLEANUP})`,
    key,
    beforeMs,
  );
  statements.add(
    `DELETE FROM batchOperations WHERE key = (${expired})
     AND NOT EXISTS (SELECT 1 FROM batchOperationItems WHERE operation = batchOperations.key)`,
    key,
    beforeMs,
  );
  return true;
}
