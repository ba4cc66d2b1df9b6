/** Notes who was assigned a user task, for the usage metrics. The note outlives the task, so it has only a hash of the name. */
import { createHash } from 'node:crypto';
import { HOUR_MS } from '../../storage/column-values.js';
import { LATEST_PURGE_ID } from '../../projection/purge.js';
import type { Tables } from '../../projection/tables.js';

/** 96 bits in base 64: a collision among millions of people is still negligible. */
const HASH_LENGTH = 16;

export function noteAssignment(
  { statements }: Tables,
  tenantId: string,
  assignee: string,
  assignedMs: number,
): void {
  statements.add(
    `INSERT INTO usageAssignees (hour, tenantId, assigneeHash, purgeId, firstMs, lastMs)
     VALUES (?1, ?2, ?3, ${LATEST_PURGE_ID}, ?4, ?4)
     ON CONFLICT DO UPDATE SET firstMs = min(firstMs, excluded.firstMs), lastMs = max(lastMs, excluded.lastMs)`,
    Math.floor(assignedMs / HOUR_MS),
    tenantId,
    createHash('sha256').update(assignee).digest('base64').slice(0, HASH_LENGTH),
    assignedMs,
  );
}
