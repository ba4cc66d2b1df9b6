/** Counts started process instances, evaluated decisions and the assignees of user tasks. */
import { createHash } from 'node:crypto';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { HOUR_MS } from '../../storage/column-values.js';
import { LATEST_PURGE_ID } from '../../storage/shared-rows.js';
import { Usage } from './row.js';

/** The hash has 96 bits in base 64, so a collision is negligible even among millions of people. */
const HASH_LENGTH = 16;

export type UsageEvents = 'DECISION_EVALUATION' | 'USER_TASK';

export function projectUsage(tables: Tables): Projector<UsageEvents> {
  return {
    DECISION_EVALUATION: ({ value, timestamp }) => {
      const hour = Math.floor(timestamp / HOUR_MS);
      tables.usageCounts.add(value.evaluatedDecisions.length, value.tenantId, hour, Usage.DECISION_INSTANCES);
    },
    USER_TASK: ({ intent, value, timestamp }) => {
      if (intent === 'ASSIGNED' && value.assignee !== '')
        noteAssignment(tables, value.tenantId, value.assignee, timestamp);
    },
  };
}

/** Records an assignment for the usage metrics. The row outlives the user task, so it has only a hash of the assignee's name. */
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

/**
 * Counts a started instance. The projection of process instances calls this, because only that projection knows whether an
 * instance is new.
 */
export function countStart({ usageCounts }: Tables, tenantId: string, startedMs: number): void {
  usageCounts.add(1, tenantId, Math.floor(startedMs / HOUR_MS), Usage.PROCESS_INSTANCES);
}
