/**
 * Prepares an older file for the merge: removes what must not come back, and ends what is no longer running. The current file is
 * attached as `newer`.
 */
import type { HistoryDeletionValue } from '@grevy/protocol';
import {
  DEFINITION_DELETIONS,
  DELETE_BATCH_ITEMS,
  DELETE_DECISION_INSTANCES,
} from '../../projection/history-deletion.js';
import { INSTANCE_DELETIONS } from '../../retention/remove-instances.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import type { Database } from '../../storage/sqlite.js';
import {
  ACTIVE,
  INCIDENT_STATES,
  JOB_STATES,
  JobPhase,
  SUBSCRIPTION_STATES,
  TERMINATED,
  USER_TASK_STATES,
} from '../../storage/states.js';

/** The current file has seen the end of these instances, so retention or a deletion has removed them. */
const ENDED_OUTSIDE_GAPS = `
  SELECT key FROM processInstances i JOIN partitions p ON p.id = i.key / ${KEYS_PER_PARTITION}
  WHERE key NOT IN (SELECT key FROM newer.processInstances) AND NOT EXISTS (
    SELECT 1 FROM newer.historyGaps g WHERE g.partition = p.id AND CASE
      WHEN i.until IS NULL THEN g.untilPosition > p.position
      ELSE g.untilPosition >= i.until AND g.fromPosition < i.until OR i.isOutcomeUnknown END)`;

/** A damaged file may have the parts of an instance without its row. Nothing would ever remove them. */
const WITHOUT_INSTANCE = `
  ${['elementInstances', 'variables', 'jobs', 'userTasks', 'incidents', 'takenFlows']
    .map((table) => `SELECT instance AS key FROM ${table}`)
    .join(' UNION ')}
  EXCEPT SELECT key FROM processInstances EXCEPT SELECT key FROM newer.processInstances`;

/** Inside a transaction. */
export function trimOlderFile(
  older: Database,
  deletions: readonly HistoryDeletionValue[],
  nowMs: number,
): void {
  const instanceDeletions = INSTANCE_DELETIONS.map((deletion) => older.prepare(deletion));
  const removeInstance = (key: number) => instanceDeletions.forEach((deletion) => deletion.run(key));
  const itemDeletion = older.prepare(DELETE_BATCH_ITEMS);
  const decisionDeletion = older.prepare(DELETE_DECISION_INSTANCES);
  for (const { resourceType, resourceKey, decisionNumber } of deletions) {
    if (resourceType === 'PROCESS_INSTANCE') {
      removeInstance(resourceKey);
      itemDeletion.run(resourceKey);
    } else if (resourceType === 'DEFINITION') {
      for (const deletion of DEFINITION_DELETIONS) older.prepare(deletion).run(resourceKey);
    } else {
      decisionDeletion.run(resourceKey, decisionNumber);
    }
  }
  for (const query of [ENDED_OUTSIDE_GAPS, WITHOUT_INSTANCE]) {
    for (const { key } of older.prepare(query).all()) removeInstance(Number(key));
  }
  endWhatIsGone(older, nowMs);
  // As in `restore-batch-operations.ts`: any state would be a guess.
  older.exec(`
    DELETE FROM batchOperationItems WHERE state = 'ACTIVE';
    DELETE FROM batchOperations WHERE endedMs IS NULL
      AND batchOperationKey NOT IN (SELECT batchOperationKey FROM newer.batchOperations)`);
}

/** Gives the rows the same end as `restore-running.ts` gives to what has ended unseen. */
function endWhatIsGone(older: Database, nowMs: number): void {
  const end = (table: string, isOpen: string, changes: string) =>
    older.exec(
      `UPDATE ${table} SET ${changes} WHERE ${isOpen} AND key NOT IN (SELECT key FROM newer.${table})`,
    );
  const until = `until = (SELECT position FROM newer.partitions WHERE id = key / ${KEYS_PER_PARTITION})`;
  const endedMs = `endedMs = ${nowMs}`;
  const terminated = `state = ${TERMINATED}, isOutcomeUnknown = 1, ${endedMs}, ${until}, incidents = 0, tokens = NULL`;
  end('processInstances', `state = ${ACTIVE}`, terminated);
  end('elementInstances', `state = ${ACTIVE}`, `${terminated}, incident = NULL`);
  end('incidents', `state = ${ACTIVE}`, `state = ${INCIDENT_STATES.indexOf('RESOLVED')}, ${until}`);
  end(
    'jobs',
    `phase < ${JobPhase.ENDED}`,
    `phase = ${JobPhase.ENDED}, state = ${JOB_STATES.indexOf('CANCELED')}, ${endedMs}`,
  );
  end('userTasks', 'endedMs IS NULL', `state = ${USER_TASK_STATES.indexOf('CANCELED')}, ${endedMs}`);
  end(
    'messageSubscriptions',
    'isOpen = 1',
    `state = ${SUBSCRIPTION_STATES.indexOf('DELETED')}, isOpen = 0, updatedMs = ${nowMs}`,
  );
}
