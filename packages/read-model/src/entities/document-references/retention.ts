/**
 * The retention of references to documents. A reference is marked as released when the entity that holds it is removed. Its row
 * stays for a while after that, so that the cleanup of unused documents can still find it.
 */
import type { HistoryDeletionValue } from '@grevy/protocol';
import { RELEASED_REFERENCE_RETENTION_MS } from '../../limits.js';
import type { Tables } from '../../projection/tables.js';
import { IN_INSTANCES, partitionOf, type TableRules } from '../../retention/table-rule.js';
import type { Database } from '../../storage/sqlite.js';
import { INSERT_REFERENCE } from './projection.js';
import { type DocumentReferenceTables, UPLOADED_FOR_HOLDER } from './row.js';

export const DOCUMENT_REFERENCE_RETENTION: TableRules<DocumentReferenceTables> = {
  documentReferences: {
    partition: partitionOf('holder'),
    sharedWithInstance: [
      `UPDATE documentReferences SET releasedMs = 0 WHERE holder ${IN_INSTANCES} AND releasedMs IS NULL`,
    ],
    expired: 'releasedMs BETWEEN 1 AND ?1',
    retentionMs: RELEASED_REFERENCE_RETENTION_MS,
  },
  documentScans: { partition: 'partition', kept: 'The table has one row for each partition.' },
};

/**
 * SQL that marks a document reference as released at the engine's time `?1`, or at the machine's time if that is later. The
 * release time is compared with upload times, which come from the machine's clock even if the engine's clock is set back.
 */
const RELEASE = "SET releasedMs = max(?1, CAST(1000 * unixepoch('subsec') AS INTEGER))";

/**
 * Marks document references as released, with the current time, if the instance or message that held them has been removed since
 * the last call.
 */
export function dateReleasedReferences(database: Database, nowMs: number): void {
  database.prepare(`UPDATE documentReferences ${RELEASE} WHERE releasedMs = 0`).run(nowMs);
  database
    .prepare(
      `UPDATE documentReferences INDEXED BY documentsOfMessages ${RELEASE}
       WHERE releasedMs IS NULL AND isMessage = 1 AND NOT EXISTS (SELECT 1 FROM messages WHERE key = holder)`,
    )
    .run(nowMs);
}

export function releaseErasedReferences(
  { statements }: Tables,
  { resourceType, messageType, resourceKey, tenantId }: HistoryDeletionValue,
  erasedMs = 0,
): void {
  if (messageType === 'REJECTED_MESSAGE') return;
  if (resourceType === 'PROCESS_INSTANCE')
    statements.add(INSERT_REFERENCE, resourceKey, UPLOADED_FOR_HOLDER, '', tenantId, 0, 0);
  statements.add(
    `UPDATE documentReferences ${RELEASE}, isErased = 1 WHERE holder = ?2 AND isErased = 0`,
    erasedMs,
    resourceKey,
  );
}
