/** How many instances of each process have ended in the last 24 hours. */
import type { FinishedInstances } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { FINISHED_HOURS } from '../limits.js';
import { combined, compareTexts } from '../merging/combined-rows.js';
import { countsUntil } from '../entities/process-instances/finished-counts.js';
import { manyRows } from '../storage/many-rows.js';
import type { Database } from '../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { hoursOf } from './result-rows.js';
import { processCondition, READ_INSTANCES } from '../search/permissions.js';

export interface FinishedInstancesQuery {
  /** An ISO 8601 date in the last hour that is counted. */
  readonly until: string;
}

export const FINISHED_INSTANCES: QueryDefinition<FinishedInstancesQuery, readonly FinishedInstances[]> = {
  permission: READ_INSTANCES,
  run: finishedInstances,
  merge: async (query, shards) => {
    const processes = await shards.askAll(query);
    const idOf = ({ processDefinitionId, tenantId }: FinishedInstances) =>
      JSON.stringify([processDefinitionId, tenantId]);
    return [...combined(processes, idOf, joinFinished)].sort(
      (one, other) =>
        compareTexts(one.processDefinitionId, other.processDefinitionId) ||
        compareTexts(one.tenantId, other.tenantId),
    );
  },
  mask: hasNoValues,
};

/**
 * Returns how many instances of each process have ended recently. Processes without such instances are left out. The results are
 * in the order of the processes' first deployment.
 */
export function finishedInstances(
  database: Database,
  { until }: FinishedInstancesQuery,
  access: Access,
): readonly FinishedInstances[] {
  const [hour] = hoursOf(until, until);
  const visible = processCondition(database, (column) => column, access);
  const columns = { processId: 'processId', tenantId: 'tenantId', last: 'hour', counts: 'counts' };
  const rest = `FROM processes CROSS JOIN finishedCounts ON process = id
    WHERE hour > ? AND ${visible.sql} ORDER BY id`;
  const rows = manyRows<{ processId: string; tenantId: string; last: number; counts: string }>(
    database,
    columns,
    rest,
    [hour - FINISHED_HOURS, ...visible.parameters],
  );
  // Parsing one JSON text is faster than parsing thousands.
  const counts = JSON.parse(`[${rows.map((row) => row.counts).join(',')}]`) as readonly (readonly number[])[];
  return rows
    .map((row, index) => {
      const byHour = countsUntil(hour, row.last, counts[index] ?? []);
      return {
        processDefinitionId: row.processId,
        tenantId: row.tenantId,
        finished: byHour.reduce((sum, count) => sum + count, 0),
        byHour,
      };
    })
    .filter(({ finished }) => finished > 0);
}

function joinFinished(one: FinishedInstances, other: FinishedInstances): FinishedInstances {
  return {
    ...one,
    finished: one.finished + other.finished,
    byHour: one.byHour.map((n, hour) => n + (other.byHour[hour] ?? 0)),
  };
}
