/**
 * Finds jobs that succeed only after they have timed out. It examines the latest completed jobs of each job type that has had
 * timeouts.
 */
import { IS_COMPLETED_JOB } from '../../entities/jobs/row.js';
import { COMPLETED_JOB_SAMPLE, JOB_TIMEOUT_SAMPLE } from '../../limits.js';
import { JOB_COLUMNS, JOB_JOINS, type JobGroup } from './job-group.js';
import { problemGroupsQuery, type ProblemGroupsQuery } from './problem-group.js';

export interface LateJobsQuery extends Pick<ProblemGroupsQuery, 'limit'> {
  /** The start of the measured period, by the engine's clock. */
  readonly sinceMs: number;
}

/**
 * The jobs that were completed only after a timeout. `count` is their number, and `oldestMs` is the time of the first timeout.
 */
export interface LateJobs extends JobGroup {
  readonly newestMs: number;
  /**
   * An upper estimate of the job timeout that the worker requests. It is derived from jobs that timed out and were then activated
   * again.
   */
  readonly timeoutMs: number | null;
  /** When the last of the late jobs was completed. */
  readonly lastEndedMs: number;
  /** When each of the jobs without a timeout was completed. */
  readonly inTimeEndedMs: readonly number[];
}

export const LATE_JOBS = problemGroupsQuery<LateJobs, LateJobsQuery>(
  (database, { sinceMs, limit }, visible) =>
    database
      .prepare<Omit<LateJobs, 'inTimeEndedMs'> & { inTime: string }>(
        `SELECT ${JOB_COLUMNS}, count, oldestMs, newestMs, timeoutMs, lastEndedMs, inTime
       FROM (
         SELECT type, element, count(firstMs) AS count, coalesce(min(firstMs), 0) AS oldestMs, coalesce(max(firstMs), 0) AS newestMs,
           min(deadlineMs - firstMs) FILTER (WHERE deadlineMs > firstMs) AS timeoutMs,
           max(iif(firstMs IS NULL, 0, endedMs)) AS lastEndedMs, json_group_array(endedMs) FILTER (WHERE firstMs IS NULL) AS inTime
         FROM (
           SELECT DISTINCT type AS typeId
           FROM (SELECT job FROM jobTimeouts WHERE firstMs >= ?1 ORDER BY firstMs DESC LIMIT ${JOB_TIMEOUT_SAMPLE})
           CROSS JOIN jobs ON key = job)
         CROSS JOIN jobs ON key IN (
           SELECT key FROM jobs INDEXED BY completedJobs WHERE ${IS_COMPLETED_JOB} AND type = typeId AND endedMs >= ?1
           ORDER BY endedMs DESC LIMIT ${COMPLETED_JOB_SAMPLE})
         LEFT JOIN jobTimeouts ON job = key GROUP BY type, element) j
       ${JOB_JOINS} WHERE ${visible.sql} ORDER BY count DESC LIMIT ?`,
      )
      .all(sinceMs, ...visible.parameters, limit)
      .map(({ inTime, ...group }) => ({ ...group, inTimeEndedMs: JSON.parse(inTime) as readonly number[] })),
);
