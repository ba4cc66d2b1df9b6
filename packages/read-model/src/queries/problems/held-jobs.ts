/** Counts the jobs that wait under a pause or a limit, and how many have lately joined and left each queue. */
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import { IS_OPEN_JOB, JobPhase } from '../../entities/jobs/row.js';
import { canRun, IS_PAUSED, IS_RESTRICTED, JOB_COLUMNS, JOB_JOINS, type JobGroup } from './job-group.js';
import { problemGroupsQuery, type ProblemGroupsQuery } from './problem-group.js';

export interface HeldJobsQuery extends Pick<ProblemGroupsQuery, 'limit'> {
  /** By the engine's clock. */
  readonly sinceMs: number;
}

/** The queue of one partition. It has grown by `joined - left` since `sinceMs`. */
export interface HeldJobs extends JobGroup {
  readonly isPaused: number;
  readonly newestMs: number;
  /** The waiting jobs that were created since then. */
  readonly joined: number;
  /** The older jobs that have been activated or canceled since then. */
  readonly left: number;
}

const OF_ELEMENT = 'jobs INDEXED BY jobsByElement WHERE element = j.element';

/** No index has the times of activations. Jobs leave a queue in the order of their keys, so the latest precede its head. */
const LEFT = `(
  SELECT count(*) FROM ${OF_ELEMENT} AND type = j.type AND createdMs < ?1 AND key < head AND key > coalesce(
    (SELECT key FROM ${OF_ELEMENT} AND type = j.type AND key >= ?2 AND key < head AND updatedMs < ?1 ORDER BY key DESC), ?2))`;

export const HELD_JOBS = problemGroupsQuery<HeldJobs, HeldJobsQuery>(
  (database, { sinceMs, limit }, visible) => {
    const queues = database.prepare<HeldJobs>(
      `SELECT ${JOB_COLUMNS}, count, oldestMs, newestMs, joined, ${LEFT} AS "left", ${IS_PAUSED} AS isPaused
     FROM (
       SELECT type, element, count(*) AS count, min(key) AS head, min(createdMs) AS oldestMs, max(createdMs) AS newestMs,
         sum(createdMs >= ?1) AS joined
       FROM jobs INDEXED BY openJobsByPhase
       WHERE ${IS_OPEN_JOB} AND phase = ${JobPhase.WAITING} AND key BETWEEN ?2 AND ?3 AND ${canRun(database)}
         AND type IN (SELECT id FROM jobPolicies JOIN names ON name = jobType WHERE isRestricting)
       GROUP BY 1, 2) j
     ${JOB_JOINS} WHERE ${IS_RESTRICTED} AND ${visible.sql}`,
    );
    return database
      .prepare<{ partition: number }>('SELECT DISTINCT partition FROM jobPolicies WHERE isRestricting')
      .all()
      .flatMap(({ partition }) =>
        queues.all(
          sinceMs,
          makeKey(partition, 0),
          makeKey(partition, MAX_KEY_COUNTER),
          ...visible.parameters,
        ),
      )
      .slice(0, limit);
  },
);
