/** Removes the history whose retention has passed. The steps are short, so that records can be written between them. */
import { retentionByProcess } from '@grevy/api/process-retention';
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import { CHANGED_TABLES } from '../change-feed/changed-keys.js';
import { retentionHold, type RetentionHold } from '../change-feed/retention-hold.js';
import { removeAuditEntries } from '../entities/audit-logs/removed-instances.js';
import { dateReleasedReferences } from '../entities/document-references/retention.js';
import type { ProcessRow } from '../entities/process-definitions/row.js';
import { TABLE_RULES } from '../entities/table-rules.js';
import { DEFAULT_AUDIT_RETENTION_MS } from '../limits.js';
import type { Projection } from '../projection/projection.js';
import { BoundedSet, type SetBound, USUAL_BOUND } from './bounded-set.js';
import { removeFromTable } from './expired-rows.js';
import { removeInstances } from './remove-instances.js';

/** How long history is kept after its end, in milliseconds. Null means for ever. */
export interface Retention {
  readonly afterEndMs: number | null;
  /**
   * The retention periods that differ from the default, by process id. If an entry's id is a spelling variant of a process's id,
   * the entry applies to that process too, but only if it lengthens the retention.
   */
  readonly ofProcess: Readonly<Record<string, number | null>>;
  /** The audit log is kept this long, or as long as the history if that is longer. Default: 30 days. */
  readonly auditMs?: number | null;
  /**
   * How long a running instance keeps the history of what has already ended in it, such as resolved incidents. If the retention
   * of its process is longer, that applies instead. Default: null (for ever).
   */
  readonly whileRunningMs?: number | null;
  /** How long a deleted resource can still be read. Default: null. */
  readonly deletedResourcesMs?: number | null;
  /**
   * Whether documents are deleted together with the history that refers to them. If this is false, removing the old history of a
   * running instance keeps its document references, so that a later erasure of the instance can still find the documents.
   */
  readonly deletesDocuments?: boolean;
}

/**
 * Removes one batch of expired history. The projection must write its pending changes both before and after this call.
 * @param sweptMs how far the document cleanup has got. A document reference that was released after this time is kept, because
 * the cleanup has not seen it yet.
 * @returns what was removed, if there may be more to remove
 */
export function removeExpired(
  projection: Projection,
  retention: Retention,
  nowMs: number,
  bound = USUAL_BOUND,
  sweptMs = nowMs,
): 'instances' | 'rows' | undefined {
  const { database } = projection.tables;
  const hold = retentionHold(database, projection.partitionId);
  const removed = removeExpiredInstances(projection, retention, nowMs, hold, bound);
  if (removed > 0) return 'instances';
  dateReleasedReferences(database, nowMs);
  return removeExpiredRows(projection, retention, nowMs, hold, sweptMs) ? 'rows' : undefined;
}

export function auditRetentionOf(
  { auditMs = DEFAULT_AUDIT_RETENTION_MS }: Retention,
  historyMs: number | null,
): number | null {
  return auditMs === null || historyMs === null ? null : Math.max(auditMs, historyMs);
}

/** Removes expired instances, and returns the number of instances whose history or audit entries were removed. */
function removeExpiredInstances(
  { tables, partitionId }: Projection,
  retention: Retention,
  nowMs: number,
  hold: RetentionHold,
  bound: SetBound,
): number {
  const { afterEndMs, ofProcess } = retention;
  // A called instance stays as long as its root instance is kept.
  const select = tables.statements.prepared<{ key: number }>(
    `SELECT key FROM processInstances INDEXED BY instancesByProcessAndEnd
     WHERE process = ? AND endedMs < ? AND key BETWEEN ? AND ? AND coalesce(until, 0) <= ?
       AND NOT EXISTS (SELECT 1 FROM processInstances top WHERE top.key = processInstances.root)
     LIMIT ?`,
  );
  const selectAudited = tables.statements.prepared<{ key: number }>(
    `SELECT instance AS key FROM auditedInstances INDEXED BY auditedInstancesByProcess
     WHERE process = ? AND lastMs < ? AND instance BETWEEN ? AND ? LIMIT ?`,
  );
  const keys = [makeKey(partitionId, 0), makeKey(partitionId, MAX_KEY_COUNTER)];
  const retentionOf = retentionByProcess(afterEndMs, Object.entries(ofProcess));
  const expired = new BoundedSet(tables, 'history', bound);
  const audited = new BoundedSet(tables, 'audit', bound);
  for (const { id, processId } of tables.statements
    .prepared<Pick<ProcessRow, 'id' | 'processId'>>('SELECT id, processId FROM processes')
    .all()) {
    const retentionMs = retentionOf(processId);
    if (retentionMs === null) continue;
    const endedBeforeMs = Math.min(nowMs - retentionMs, hold.fromMs);
    expired.fill(select.all(id, endedBeforeMs, ...keys, hold.position, expired.room));
    const auditMs = auditRetentionOf(retention, retentionMs);
    const lastBeforeMs = auditMs === null ? 0 : Math.min(nowMs - auditMs, hold.fromMs);
    audited.fill(selectAudited.all(id, lastBeforeMs, ...keys, audited.room));
    if (expired.room === 0) break;
  }
  removeAuditEntries(tables, audited.keys);
  return removeInstances(tables, expired.keys) + audited.keys.length;
}

/** Removes rows that expire independently of a process instance. @returns whether there may be more */
function removeExpiredRows(
  { tables }: Projection,
  retention: Retention,
  nowMs: number,
  hold: RetentionHold,
  sweptMs: number,
): boolean {
  const { afterEndMs } = retention;
  let hasMore = false;
  for (const [table, rule] of Object.entries(TABLE_RULES)) {
    const { expired, retentionMs: own = afterEndMs } = rule;
    const retentionMs = own === 'audit' ? auditRetentionOf(retention, afterEndMs) : own;
    if (expired === undefined || retentionMs === null) continue;
    const heldFromMs = CHANGED_TABLES.some((kind) => kind === table) ? hold.fromMs : Infinity;
    const neededFromMs = table === 'documentReferences' ? sweptMs : Infinity;
    const beforeMs = Math.min(nowMs - retentionMs, heldFromMs, neededFromMs);
    if (removeFromTable(tables, table, { ...rule, expired }, beforeMs)) hasMore = true;
  }
  return hasMore;
}
