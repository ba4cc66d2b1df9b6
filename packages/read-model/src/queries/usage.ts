/** How many process instances were started and decisions evaluated in a time. */
import { Usage } from '../storage/states.js';
import { hoursOf } from './result-rows.js';
import type { Database } from '../storage/sqlite.js';

export interface UsageQuery {
  /** ISO 8601. */
  readonly from: string;
  readonly to: string;
  readonly tenantIds: readonly string[] | undefined;
}

/** One entry for each tenant that has any. */
export interface TenantUsage {
  readonly tenantId: string;
  readonly processInstances: number;
  readonly decisionInstances: number;
}

/** Hours are counted as a whole. */
export function usage(database: Database, { from, to, tenantIds }: UsageQuery): readonly TenantUsage[] {
  const counted = (kind: number) => `coalesce(sum(n * (kind = ${kind})), 0)`;
  return database
    .prepare(
      `SELECT tenantId, ${counted(Usage.PROCESS_INSTANCES)} AS instances, ${counted(Usage.DECISION_INSTANCES)} AS decisions
       FROM usageCounts WHERE hour BETWEEN ? AND ? GROUP BY tenantId ORDER BY tenantId`,
    )
    .all(...hoursOf(from, to))
    .map((row) => ({
      tenantId: String(row['tenantId']),
      processInstances: Number(row['instances']),
      decisionInstances: Number(row['decisions']),
    }))
    .filter(({ tenantId }) => tenantIds === undefined || tenantIds.includes(tenantId));
}
