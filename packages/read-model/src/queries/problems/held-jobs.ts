/**
 * Counts the jobs that wait under a pause or a limit, and how many have recently joined and left each queue. Only programs that
 * embed the server use this query.
 */
import { IS_COMPLETED_JOB, IS_RUNNABLE_JOB, JobPhase } from '../../entities/jobs/row.js';
import { canRun, IS_PAUSED, IS_RESTRICTED, JOB_COLUMNS, JOB_JOINS, type JobGroup } from './job-group.js';
import { problemGroupsQuery, type ProblemGroupsQuery } from './problem-group.js';

export interface HeldJobsQuery extends Pick<ProblemGroupsQuery, 'limit'> {
  /** The start of the measured period, by the engine's clock. */
  readonly sinceMs: number;
}

/** The jobs that a pause or a limit holds back. Their queue has grown by about `joined - left` since `sinceMs`. */
export interface HeldJobs extends JobGroup {
  readonly isPaused: number;
  readonly newestMs: number;
  /** The number of jobs that were created since the query's `sinceMs` and are still waiting. */
  readonly joined: number;
  /** The number of jobs that were created before `sinceMs` and have been completed since. */
  readonly left: number;
}

export const HELD_JOBS = problemGroupsQuery<HeldJobs, HeldJobsQuery>(
  (database, { sinceMs, limit }, visible) =>
    database
      .prepare<HeldJobs>(
        `SELECT ${JOB_COLUMNS}, count, oldestMs, newestMs, joined, ${IS_PAUSED} AS isPaused,
         (SELECT count(*) FROM jobs INDEXED BY completedJobs
          WHERE ${IS_COMPLETED_JOB} AND type = j.type AND endedMs >= ?1 AND element = j.element AND createdMs < ?1) AS "left"
       FROM (
         SELECT type, element, count(*) AS count, min(createdMs) AS oldestMs, max(createdMs) AS newestMs, sum(createdMs >= ?1) AS joined
         FROM jobs INDEXED BY runnableJobs WHERE ${IS_RUNNABLE_JOB} AND phase = ${JobPhase.WAITING} AND ${canRun(database)}
           AND type IN (SELECT id FROM jobPolicies JOIN names ON name = jobType WHERE isRestricting)
         GROUP BY 1, 2) j
       ${JOB_JOINS} WHERE ${IS_RESTRICTED} AND ${visible.sql} ORDER BY count DESC LIMIT ?`,
      )
      .all(sinceMs, ...visible.parameters, limit),
);
