/** HISTORY_DELETION events: the rows of an ended process instance, a decision evaluation, a definition or a message are removed (ADR 125). */
import { type HistoryDeletionValue, NO_KEY } from '@grevy/protocol';
import { endItem } from '../entities/batch-operation-items/projection.js';
import { releaseErasedReferences } from '../entities/document-references/retention.js';
import { detachBufferedMessages } from '../entities/messages/retention.js';
import { TABLE_RULES } from '../entities/table-rules.js';
import { removeInstances } from '../retention/remove-instances.js';
import type { Condition } from '../search/field.js';
import type { ProjectedEvent } from './projected-event.js';
import type { Tables } from './tables.js';

export function applyHistoryDeletion(
  tables: Tables,
  { value, timestamp }: ProjectedEvent<'HISTORY_DELETION'>,
): void {
  const { batchOperationKey, resourceKey: itemKey, decisionNumber } = value;
  const hadHistory = deleteHistory(tables, value, timestamp);
  // The item is marked as skipped here, because the engine cannot know whether there was any history to delete.
  if (!hadHistory && batchOperationKey !== NO_KEY) {
    endItem(tables, batchOperationKey, { itemKey, decisionNumber }, 'SKIPPED', timestamp);
  }
}

/**
 * Deletes the history of a resource. All rows of a process instance must have been written; see `needsWriteBefore`.
 * @returns false for a process instance that was already gone
 */
export function deleteHistory(tables: Tables, deletion: HistoryDeletionValue, deletedMs?: number): boolean {
  const { resourceType, resourceKey, messageType } = deletion;
  if (messageType === 'MESSAGE') tables.messages.forget(resourceKey);
  else if (messageType === 'REJECTED_MESSAGE') tables.messages.forget(-Number(resourceKey));
  else tables.noted.delete(deletion);
  if (deletion.isErasure) releaseErasedReferences(tables, deletion, deletedMs);
  for (const { sql, parameters } of statementsOf(deletion)) tables.statements.add(sql, ...parameters);
  if (resourceType === 'DEFINITION') tables.changes.touch(NO_KEY, resourceKey);
  if (resourceType === 'DECISION_INSTANCE') noteRootOfEvaluation(tables, resourceKey);
  if (resourceType !== 'PROCESS_INSTANCE') return true;
  tables.changes.touch(resourceKey, tables.processInstances.find(resourceKey)?.definition);
  if (deletion.isErasure) detachBufferedMessages(tables, resourceKey, deletedMs);
  return removeInstances(tables, [resourceKey], deletedMs, deletion.isErasure) > 0;
}

/**
 * Records the root instance of a deleted evaluation. The masks of a call hierarchy depend on its decisions, and an exporter
 * cannot look the hierarchy up after the deletion.
 */
function noteRootOfEvaluation({ statements, noted }: Tables, evaluation: number): void {
  const row = statements
    .prepared<{ root: number }>(
      `SELECT coalesce(i.root, i.key) AS root FROM decisionInstances CROSS JOIN processInstances i ON i.key = instance
       WHERE evaluation = ?`,
    )
    .get(evaluation);
  if (row !== undefined) noted.change('rootsOfDeletedDecisions', row.root);
}

/** The statements of the tables' `deletedWith` rules. A process instance also loses all rows that retention would remove. */
export function statementsOf({
  resourceType,
  resourceKey,
  decisionNumber,
  messageType,
}: HistoryDeletionValue): readonly Condition[] {
  const type = messageType === 'NONE' ? resourceType : messageType;
  const parameters = type === 'DECISION_INSTANCE' ? [resourceKey, decisionNumber] : [resourceKey];
  return Object.entries(TABLE_RULES).flatMap(([table, { deletedWith }]) => {
    const condition = deletedWith?.[type];
    return condition === undefined ? [] : [{ sql: `DELETE FROM ${table} WHERE ${condition}`, parameters }];
  });
}

/**
 * Whether pending rows must be written to the file before this deletion. They must if the instance ended, or the decision was
 * evaluated, after the last write. A deletion corrects the counters and the change feed from the file, so it would miss such
 * rows.
 */
export function needsWriteBefore(
  tables: Tables,
  { resourceType, resourceKey }: HistoryDeletionValue,
  writtenPosition: number,
): boolean {
  if (resourceType === 'DECISION_INSTANCE')
    return tables.noted.keysOf('decisionInstances').includes(resourceKey);
  return (tables.processInstances.find(resourceKey)?.until ?? 0) > writtenPosition;
}
