/** Counts the jobs that wait for a worker, and those that each worker holds, by job type and element. */
import { USER_TASK_JOB_TYPE } from '@grevy/protocol';
import { IS_RUNNABLE_JOB, JobPhase } from '../../entities/jobs/row.js';
import { canRun, IS_PAUSED, IS_RESTRICTED, JOB_COLUMNS, JOB_JOINS, type JobGroup } from './job-group.js';
import { problemGroupsQuery, type ProblemGroupsQuery } from './problem-group.js';

export interface JobQueuesQuery extends ProblemGroupsQuery {
  /** Waiting jobs that are paused need no worker, so they are returned only on request. */
  readonly withPaused?: true;
}

export interface JobQueue extends JobGroup {
  /** The name of the worker that has activated the jobs; null for waiting jobs. */
  readonly holder: string | null;
  /** 1 if a policy limits the activations of the jobs. */
  readonly isLimited: number;
  readonly isPaused: number;
  /** The last time at which the worker activated one of these jobs or extended its timeout. */
  readonly heldSinceMs: number | null;
  /** The time at which the longest-held of these jobs was last activated or had its timeout extended. */
  readonly longestHeldSinceMs: number | null;
}

const COUNTS = `count(*) AS count, min(createdMs) AS oldestMs FROM jobs INDEXED BY runnableJobs WHERE ${IS_RUNNABLE_JOB}`;

/**
 * The query that counts waiting and activated jobs by type and element. The groups of activated jobs show which workers are busy.
 * They are sorted first, so that the row limit does not cut them off.
 */
export const JOB_QUEUES = problemGroupsQuery<JobQueue, JobQueuesQuery>(
  (database, { limit, withPaused = false }, visible) =>
    database
      .prepare<JobQueue>(
        `SELECT ${JOB_COLUMNS}, holder, count, oldestMs, heldSinceMs, longestHeldSinceMs, ${IS_RESTRICTED} AS isLimited, ${IS_PAUSED} AS isPaused
       FROM (
         SELECT type, element, worker AS holder, max(updatedMs) AS heldSinceMs, min(updatedMs) AS longestHeldSinceMs,
           ${COUNTS} AND phase = ${JobPhase.ACTIVATED} GROUP BY 1, 2, 3
         UNION ALL SELECT type, element, NULL, NULL, NULL, ${COUNTS} AND phase = ${JobPhase.WAITING} AND ${canRun(database)} GROUP BY 1, 2) j
       ${JOB_JOINS}
       WHERE n.name <> ? AND ${visible.sql} AND (? OR holder IS NOT NULL OR NOT isPaused)
       ORDER BY holder IS NULL, count DESC LIMIT ?`,
      )
      .all(USER_TASK_JOB_TYPE, ...visible.parameters, Number(withPaused), limit),
);
