/**
 * Prepares an older database file for being merged into the current file, which is attached as `newer`. It removes the rows that
 * must not be restored. It also marks a row as ended if its entity is no longer running.
 */
import type { HistoryDeletionValue } from '@grevy/protocol';
import { ALL_ENTITIES } from '../../entities/entities.js';
import { callerStatements } from '../../entities/variables/removed-callers.js';
import { statementsOf } from '../../projection/history-deletion.js';
import { INSTANCE_DELETIONS } from '../../retention/remove-instances.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import { keepingStatements } from '../../storage/kept-statements.js';
import type { Database } from '../../storage/sqlite.js';
import { VARIABLE_TABLES } from '../../storage/variables/tables.js';

/**
 * Selects instances that must not be restored from the older database file. They are missing from the current file, although they
 * did not end during a gap in its history. That means that the current file recorded their end and later deleted them.
 */
const ENDED_OUTSIDE_GAPS = `
  SELECT key FROM processInstances i JOIN partitions p ON p.id = i.key / ${KEYS_PER_PARTITION}
  WHERE key NOT IN (SELECT key FROM newer.processInstances) AND NOT EXISTS (
    SELECT 1 FROM newer.historyGaps g WHERE g.partition = p.id AND CASE
      WHEN i.until IS NULL THEN g.untilPosition > p.position
      ELSE g.untilPosition >= i.until AND g.fromPosition < i.until OR i.isOutcomeUnknown END)`;

/**
 * Selects the instances whose row in `processInstances` was lost with a damaged file, while rows such as their jobs or variables
 * have survived. Retention would never remove those orphaned rows.
 */
const WITHOUT_INSTANCE = `
  ${['elementInstances', ...VARIABLE_TABLES, 'jobs', 'userTasks', 'incidents', 'takenFlows']
    .map((table) => `SELECT instance AS key FROM ${table}`)
    .join(' UNION ')}
  EXCEPT SELECT key FROM processInstances EXCEPT SELECT key FROM newer.processInstances`;

/**
 * Removes the rows that must not be restored from the older database file, such as history that was deleted on purpose. It must
 * run inside a transaction.
 */
export function trimOlderFile(
  older: Database,
  deletions: readonly HistoryDeletionValue[],
  nowMs: number,
): void {
  const instanceDeletions = INSTANCE_DELETIONS.map((deletion) => older.prepare(deletion));
  const prepared = keepingStatements(older);
  const removeInstance = (key: number) => {
    const keys = JSON.stringify([key]);
    for (const { sql, parameters } of callerStatements(prepared, keys))
      prepared.prepare(sql).run(...parameters);
    for (const deletion of instanceDeletions) deletion.run(keys);
  };
  for (const deletion of deletions) {
    for (const { sql, parameters } of statementsOf(deletion)) older.prepare(sql).run(...parameters);
    if (deletion.resourceType === 'PROCESS_INSTANCE') removeInstance(deletion.resourceKey);
  }
  for (const query of [ENDED_OUTSIDE_GAPS, WITHOUT_INSTANCE]) {
    for (const { key } of older.prepare<{ key: number }>(query).all()) removeInstance(key);
  }
  for (const { restoring } of ALL_ENTITIES.toReversed()) restoring.trimOlderFile?.(older, nowMs);
}
