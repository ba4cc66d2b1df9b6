/**
 * Counts the completions and failures of each job type by the minute in which they happened, and the active jobs of each worker.
 * The job statistics group by the creation of a job instead, so they cannot show when a backlog was drained.
 */
import type { Access } from '@grevy/protocol';
import { IS_COMPLETED_JOB, IS_OPEN_JOB, JobPhase } from '../entities/jobs/row.js';
import { ofDefinition, ofElement, ofProcess } from '../entities/shared-fields.js';
import { processCondition, READ_INSTANCES } from '../search/permissions.js';
import type { Database, SqlValue } from '../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';

export interface JobActivityQuery {
  /** Consecutive minutes since the epoch, ascending. */
  readonly minutes: readonly number[];
}

/** One count of job activity. Each read model returns its own rows, and the caller adds them up. */
export type JobActivityRow = { readonly type: string } & (
  | { readonly kind: 'completed' | 'failed'; readonly minute: number; readonly count: number }
  | { readonly kind: 'active'; readonly worker: string; readonly count: number }
  | { readonly kind: 'open'; readonly retryMs: number | null }
);

export const JOB_ACTIVITY: QueryDefinition<JobActivityQuery, readonly JobActivityRow[]> = {
  permission: READ_INSTANCES,
  run: jobActivity,
  merge: async (query, shards) => (await shards.askAll(query)).flat(),
  mask: hasNoValues,
};

/** Lists the distinct job types by skipping from each type to the next in an index. */
const TYPES = `RECURSIVE typeIds(id) AS (
    SELECT min(type) FROM jobs UNION ALL SELECT (SELECT min(type) FROM jobs WHERE type > id) FROM typeIds WHERE id IS NOT NULL),
  types AS (SELECT id, name FROM typeIds CROSS JOIN names USING (id))`;

function jobActivity(
  database: Database,
  { minutes }: JobActivityQuery,
  access: Access,
): readonly JobActivityRow[] {
  const visible = processCondition(
    database,
    (column) => ofElement(ofDefinition('definition', ofProcess(column))),
    access,
  );
  // If the condition is always false, SQLite would optimize the whole WHERE clause away and then fail, because it cannot use the
  // partial index that INDEXED BY names. `coalesce` prevents that optimization.
  const isVisible = `coalesce(${visible.sql}, false)`;
  const fromMs = Math.min(...minutes) * 60_000;
  // `completed` and `open` are declared NOT MATERIALIZED, so that each statement reads the jobs through the indexes instead of
  // copying them first.
  const select = (sql: string, ...parameters: readonly SqlValue[]) =>
    database
      .prepare<JobActivityRow>(
        `WITH ${TYPES},
           completed AS NOT MATERIALIZED (SELECT * FROM jobs INDEXED BY completedJobs WHERE ${IS_COMPLETED_JOB} AND ${isVisible}),
           open AS NOT MATERIALIZED (SELECT * FROM jobs INDEXED BY openJobsByType WHERE ${IS_OPEN_JOB} AND ${isVisible})
         ${sql}`,
      )
      .all(...visible.parameters, ...visible.parameters, ...parameters);
  return [
    ...select(
      `SELECT 'completed' AS kind, t.name AS type, m.value AS minute,
         (SELECT count(*) FROM completed WHERE type = t.id AND endedMs >= m.value * 60000 AND endedMs < (m.value + 1) * 60000) AS count
       FROM types t CROSS JOIN json_each(?) m WHERE EXISTS (SELECT 1 FROM completed WHERE type = t.id AND endedMs >= ?)`,
      JSON.stringify(minutes),
      fromMs,
    ),
    ...select(
      `SELECT 'failed' AS kind, (SELECT name FROM names WHERE id = j.type) AS type, failedMs / 60000 AS minute, count(*) AS count
       FROM jobFailures INDEXED BY jobFailuresByTime CROSS JOIN jobs j NOT INDEXED ON j.key = job
       WHERE failedMs >= ? AND ${isVisible} GROUP BY j.type, minute`,
      fromMs,
      ...visible.parameters,
    ),
    ...select(
      `SELECT 'active' AS kind, (SELECT name FROM names WHERE id = j.type) AS type, worker, count(*) AS count
       FROM open j WHERE phase = ${JobPhase.ACTIVATED} GROUP BY j.type, worker`,
    ),
    ...select(
      `SELECT 'open' AS kind, t.name AS type, (SELECT min(retryMs) FROM open WHERE phase = ${JobPhase.BACKING_OFF} AND type = t.id) AS retryMs
       FROM types t WHERE EXISTS (SELECT 1 FROM open WHERE type = t.id)`,
    ),
  ];
}
