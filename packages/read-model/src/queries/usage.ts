/** How many process instances were started, decisions evaluated and people assigned to user tasks in a period. */
import { type Access, hasAccessToTenant, isPermitted } from '@grevy/protocol';
import { Usage } from '../entities/usage/row.js';
import { added, combined, compareTexts } from '../merging/combined-rows.js';
import { HOUR_MS } from '../storage/column-values.js';
import { LATEST_PURGE_ID } from '../storage/shared-rows.js';
import type { Database } from '../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { epochMsOf } from './result-rows.js';

export interface UsageQuery {
  /** The period in ISO 8601. It includes `from` and excludes `to`. */
  readonly from: string;
  readonly to: string;
}

/** The usage of one tenant. A tenant without any usage has no entry in the result. */
export interface TenantUsage {
  readonly tenantId: string;
  readonly processInstances: number;
  readonly decisionInstances: number;
  /** A hash for each assignee, so that the results of several brokers can be merged without duplicates. */
  readonly assignees: readonly string[];
}

export const USAGE: QueryDefinition<UsageQuery, readonly TenantUsage[]> = {
  permission: 'of-each-kind',
  run: usage,
  merge: async (query, shards) => {
    const counts = added<TenantUsage>('processInstances', 'decisionInstances');
    const join = (one: TenantUsage, other: TenantUsage): TenantUsage => ({
      ...counts(one, other),
      assignees: [...new Set([...one.assignees, ...other.assignees])].sort(),
    });
    const tenants = combined(await shards.askAll(query), ({ tenantId }) => tenantId, join);
    return tenants.filter(hasUsage).sort((one, other) => compareTexts(one.tenantId, other.tenantId));
  },
  mask: hasNoValues,
};

/**
 * Selects the usage in a period. The counters cover whole hours, so instances from the first and last hour that lie outside the
 * period are subtracted, unless they have been deleted. One shard's result may be negative: after a single broker was converted
 * to a cluster, all its old counters are in the shard of partition 1.
 */
const COUNTS = `
  SELECT tenantId, kind, n FROM usageCounts WHERE hour >= ?1 / ${HOUR_MS} AND hour < ?4 / ${HOUR_MS}
  UNION ALL SELECT tenantId, ${Usage.PROCESS_INSTANCES}, -1 FROM processInstances CROSS JOIN processes ON id = process
    WHERE since > 0 AND ${isOutsideOfPeriod('startedMs')}
  UNION ALL SELECT tenantId, ${Usage.DECISION_INSTANCES}, -1 FROM decisionInstances WHERE ${isOutsideOfPeriod('evaluatedMs')}`;

const ASSIGNEES = `
  SELECT tenantId, assigneeHash FROM usageAssignees
  WHERE hour >= ?1 / ${HOUR_MS} AND hour < ?4 / ${HOUR_MS} AND lastMs >= ?2 AND firstMs < ?3 AND purgeId = ${LATEST_PURGE_ID}`;

const TENANTS = `
  SELECT tenantId, total(n * (kind = ${Usage.PROCESS_INSTANCES})) AS processInstances,
    total(n * (kind = ${Usage.DECISION_INSTANCES})) AS decisionInstances,
    json_group_array(DISTINCT assigneeHash) FILTER (WHERE assigneeHash IS NOT NULL) AS assignees
  FROM (SELECT *, NULL AS assigneeHash FROM (${COUNTS}) UNION ALL SELECT tenantId, NULL, 0, assigneeHash FROM (${ASSIGNEES}))
  GROUP BY tenantId ORDER BY tenantId`;

/**
 * Returns the SQL condition that a time lies just outside a period, but within the period's first or last clock hour. The period
 * is from `?2` to `?3`. `?1` is its start rounded down to a full hour, and `?4` is its end rounded up.
 */
function isOutsideOfPeriod(column: string): string {
  return `(${column} >= ?1 AND ${column} < ?2 OR ${column} >= ?3 AND ${column} < ?4)`;
}

export function usage(database: Database, { from, to }: UsageQuery, access: Access): readonly TenantUsage[] {
  const [fromMs, toMs] = [epochMsOf(from), epochMsOf(to)];
  if (!isPermitted(access.permissions, 'SYSTEM.READ_USAGE_METRIC') || fromMs >= toMs) return [];
  return database
    .prepare<Omit<TenantUsage, 'assignees'> & { readonly assignees: string }>(TENANTS)
    .all(Math.floor(fromMs / HOUR_MS) * HOUR_MS, fromMs, toMs, Math.ceil(toMs / HOUR_MS) * HOUR_MS)
    .map((row) => ({ ...row, assignees: (JSON.parse(row.assignees) as string[]).sort() }))
    .filter((tenant) => hasUsage(tenant) && hasAccessToTenant(access, tenant.tenantId));
}

function hasUsage({ processInstances, decisionInstances, assignees }: TenantUsage): boolean {
  return processInstances !== 0 || decisionInstances !== 0 || assignees.length > 0;
}
