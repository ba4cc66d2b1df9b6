/**
 * Computes statistics of the jobs that were created in a given period: how many have been completed, and how often they have
 * failed.
 */
import type { Access } from '@grevy/protocol';
import { JOB_FIELDS } from '../entities/jobs/fields.js';
import { JOB_STATES } from '../entities/jobs/row.js';
import { MAX_FAILURE_MESSAGE_LENGTH } from '../limits.js';
import type { Filter } from '../query.js';
import { matchingCondition } from '../search/matching.js';
import { READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { maskEachEntry, type QueryDefinition } from './query-definition.js';
import { keyTextOf } from './result-rows.js';

export type JobGrouping =
  | { readonly by: 'nothing' | 'type' | 'worker' }
  /** Groups the jobs by the time of their creation. */
  | { readonly by: 'time'; readonly resolutionMs: number }
  /**
   * Groups only the failures, by their error. A query that masks variables sets `separatesInstances`, because each error message
   * must be masked with the variable values of its own process instance.
   */
  | { readonly by: 'error'; readonly separatesInstances?: true };

export interface JobStatisticsQuery {
  /** The period in ISO 8601. It includes `from` and excludes `to`. */
  readonly from: string;
  readonly to: string;
  readonly jobType: string | undefined;
  readonly grouping: JobGrouping;
}

export type JobStatus = 'created' | 'completed' | 'failed';

/**
 * The number of job events with one status in one group. A result may contain several counts for the same group and status, which
 * must be added up.
 */
export interface JobEventCount {
  /** The job type, the worker, or the epoch milliseconds at which the period begins; empty for other groupings. */
  readonly group: string | number;
  /** This field and the next two are set only for the grouping by error. */
  readonly errorCode: string;
  readonly errorMessage: string;
  readonly processInstanceKey: string | null;
  readonly status: JobStatus;
  readonly count: number;
  readonly lastMs: number;
  readonly workers: readonly string[];
}

export const JOB_STATISTICS: QueryDefinition<JobStatisticsQuery, readonly JobEventCount[]> = {
  permission: READ_INSTANCES,
  run: jobStatistics,
  merge: async (query, shards) => (await shards.askAll(query)).flat(),
  mask: maskEachEntry,
  maskQuery: (query) =>
    Promise.resolve(
      query.grouping.by === 'error'
        ? { ...query, grouping: { by: 'error', separatesInstances: true } }
        : query,
    ),
};

const hasState = (state: (typeof JOB_STATES)[number]): string => `state = ${JOB_STATES.indexOf(state)}`;

/**
 * Selects one row for each creation, completion and failure of the jobs. Failure messages are stored truncated, so the job's full
 * error message is used if it begins with the same text. Older releases recorded no failures, so a FAILED job without any counts
 * as one failure.
 */
const EVENTS = `
  SELECT 'created' AS status, type, createdMs, instance, createdMs AS atMs, worker, '' AS code, '' AS message FROM found
  UNION ALL SELECT 'completed', type, createdMs, instance, endedMs, worker, '', '' FROM found WHERE ${hasState('COMPLETED')}
  UNION ALL SELECT 'failed', type, createdMs, instance, updatedMs, worker, coalesce(errorCode, ''), coalesce(errorMessage, '')
    FROM found WHERE ${hasState('ERROR_THROWN')}
        AND (endedMs IS NOT NULL OR NOT EXISTS (SELECT 1 FROM uncaughtErrors WHERE job = found.key))
      OR ${hasState('FAILED')} AND NOT EXISTS (SELECT 1 FROM jobFailures WHERE job = found.key)
  UNION ALL SELECT 'failed', type, createdMs, instance, failedMs, f.worker, '',
      CASE f.message WHEN substr(errorMessage, 1, ${MAX_FAILURE_MESSAGE_LENGTH}) THEN errorMessage ELSE f.message END
    FROM found CROSS JOIN jobFailures f ON f.job = found.key
  UNION ALL SELECT 'failed', type, createdMs, instance, thrownMs, e.worker, e.code, e.message
    FROM found CROSS JOIN uncaughtErrors e ON e.job = found.key`;

interface EventCountRow {
  readonly name: string | number;
  readonly errorCode: string;
  readonly errorMessage: string;
  readonly owner: number | null;
  readonly status: JobStatus;
  readonly n: number;
  readonly lastMs: number;
  readonly workers: string;
}

function jobStatistics(
  database: Database,
  query: JobStatisticsQuery,
  access: Access,
): readonly JobEventCount[] {
  const { sql, parameters } = matchingCondition(database, JOB_FIELDS, filterOf(query), access);
  const {
    group = "''",
    code = "''",
    message = "''",
    instance = 'NULL',
    only = 'true',
  } = columnsOf(query.grouping);
  return database
    .prepare<EventCountRow>(
      `WITH found AS MATERIALIZED (
         SELECT key, type, instance, state, worker, createdMs, updatedMs, endedMs, errorCode, errorMessage
         FROM jobs INDEXED BY jobsByCreation WHERE ${sql})
       SELECT ${group} AS name, ${code} AS errorCode, ${message} AS errorMessage, ${instance} AS owner, status,
         count(*) AS n, max(atMs) AS lastMs, json_group_array(DISTINCT worker) FILTER (WHERE worker <> '') AS workers
       FROM (${EVENTS}) events WHERE ${only} GROUP BY 1, 2, 3, 4, 5`,
    )
    .all(...parameters)
    .map((row) => ({
      group: row.name,
      errorCode: row.errorCode,
      errorMessage: row.errorMessage,
      processInstanceKey: keyTextOf(row.owner),
      status: row.status,
      count: row.n,
      lastMs: row.lastMs,
      workers: JSON.parse(row.workers) as readonly string[],
    }));
}

/** Returns the SQL expressions by which job events are grouped. `only` is a condition that selects the events to count. */
function columnsOf(
  grouping: JobGrouping,
): Partial<Record<'group' | 'code' | 'message' | 'instance' | 'only', string>> {
  switch (grouping.by) {
    case 'nothing':
      return {};
    case 'type':
      return { group: '(SELECT name FROM names WHERE id = events.type)' };
    case 'worker':
      return { group: 'worker', only: "worker <> ''" };
    case 'time':
      return { group: `createdMs - createdMs % ${Math.min(grouping.resolutionMs, Number.MAX_SAFE_INTEGER)}` };
    case 'error': {
      const instance = grouping.separatesInstances === true ? 'instance' : 'NULL';
      return { code: 'code', message: 'message', instance, only: "code || message <> ''" };
    }
  }
}

function filterOf({ from, to, jobType }: JobStatisticsQuery): Filter {
  const filters: Filter[] = [
    { kind: 'field', field: 'creationTime', comparison: { operator: '$gte', value: from } },
    { kind: 'field', field: 'creationTime', comparison: { operator: '$lt', value: to } },
  ];
  if (jobType !== undefined) {
    filters.push({ kind: 'field', field: 'type', comparison: { operator: '$eq', value: jobType } });
  }
  return { kind: 'all', filters };
}
