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
  // If there was no history to delete, the batch operation's item is marked as skipped. The read model does that, because the
  // engine cannot know it.
  if (!hadHistory && batchOperationKey !== NO_KEY) {
    endItem(tables, batchOperationKey, { itemKey, decisionNumber }, 'SKIPPED', timestamp);
  }
}

/**
 * Deletes the history of a process instance, a decision evaluation, a message or a definition. The pending rows of a process
 * instance must be written to the database first; see `needsWriteBefore`.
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
 * Tells the change feed which root process instance a decision evaluation belongs to, before the evaluation is deleted. The
 * masking of that instance's values depends on its decisions, so an exporter must revisit it. After the deletion, the exporter
 * could no longer find it.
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

/**
 * Returns the DELETE statements for a history deletion, built from each table's `deletedWith` rule. For a process instance, the
 * caller also removes all rows that retention would remove.
 */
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
 * Whether pending rows must be written to the database before this history deletion. That is needed if the instance ended, or the
 * decision was evaluated, after the last write. The deletion reads rows from the database to correct the counters and the change
 * feed, and would miss rows that are only in memory.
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
