/** HISTORY_DELETION events: the rows of an ended process instance, a decision evaluation or a definition are removed (ADR 125). */
import { NO_KEY, type HistoryDeletionValue } from '@grevy/protocol';
import { removeInstance } from '../retention/remove-instances.js';
import { endItem } from '../entities/batch-operations/projection.js';
import type { ProjectedEvent } from './projected-event.js';
import type { Tables } from './tables.js';

/** Takes the key of the evaluation and the number of the decision in it; 0 stands for all. */
export const DELETE_DECISION_INSTANCES =
  'DELETE FROM decisionInstances WHERE evaluation = ?1 AND ?2 IN (0, number)';

/** Takes the key of a process instance. The items of a batch deletion stay, because they are the record of that deletion. */
export const DELETE_BATCH_ITEMS = `DELETE FROM batchOperationItems WHERE instance = ?1 AND state <> 'ACTIVE'
  AND (SELECT type FROM batchOperations WHERE key = operation) <> 'DELETE_PROCESS_INSTANCE'`;

/**
 * These take the key of a process definition or a decision requirements graph. Its row stays, because instances and entries of the
 * audit log find their tenant through it; a deleted definition without a file is not shown (ADR 198).
 */
export const DEFINITION_DELETIONS = [
  'DELETE FROM resources WHERE key = ?',
  'DELETE FROM messageSubscriptions WHERE instance IS NULL AND isOpen = 0 AND definition = ?',
];

export function applyHistoryDeletion(
  tables: Tables,
  { value, timestamp }: ProjectedEvent<'HISTORY_DELETION'>,
): void {
  const { batchOperationKey, resourceKey: itemKey, decisionNumber } = value;
  const hadHistory = deleteHistory(tables, value);
  // The engine cannot tell whether there was anything to delete.
  if (!hadHistory && batchOperationKey !== NO_KEY) {
    endItem(tables, batchOperationKey, { itemKey, decisionNumber }, 'SKIPPED', timestamp);
  }
}

/**
 * All rows of a process instance must have been written: see `needsWriteBefore`.
 * @returns false for a process instance that was gone already
 */
export function deleteHistory(
  tables: Tables,
  { resourceType, resourceKey, decisionNumber }: HistoryDeletionValue,
): boolean {
  switch (resourceType) {
    case 'PROCESS_INSTANCE':
      tables.changes.touch(resourceKey, tables.processInstances.find(resourceKey)?.definition);
      tables.statements.add(DELETE_BATCH_ITEMS, resourceKey);
      return removeInstance(tables, resourceKey);
    case 'DECISION_INSTANCE':
      tables.statements.add(DELETE_DECISION_INSTANCES, resourceKey, decisionNumber);
      return true;
    case 'DEFINITION':
      tables.changes.touch(NO_KEY, resourceKey);
      for (const deletion of DEFINITION_DELETIONS) tables.statements.add(deletion, resourceKey);
      return true;
  }
}

/**
 * Whether the instance has ended since the last write, as happens when a read model catches up with the log. The counters
 * are corrected by what the file has, so rows that only memory has would stay counted.
 */
export function needsWriteBefore(
  tables: Tables,
  { resourceKey }: HistoryDeletionValue,
  writtenPosition: number,
): boolean {
  return (tables.processInstances.find(resourceKey)?.until ?? 0) > writtenPosition;
}
