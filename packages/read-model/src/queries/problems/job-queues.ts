/** Counts the jobs that wait for a worker, and those that each worker holds, by job type and element. */
import { USER_TASK_JOB_TYPE } from '@grevy/protocol';
import { IS_RUNNABLE_JOB, JobPhase } from '../../entities/jobs/row.js';
import { canRun, IS_PAUSED, IS_RESTRICTED, JOB_COLUMNS, JOB_JOINS, type JobGroup } from './job-group.js';
import { problemGroupsQuery } from './problem-group.js';

export interface JobQueue extends JobGroup {
  /** The name of the worker that has activated the jobs; null for waiting jobs. */
  readonly holder: string | null;
  /** 1 if a policy limits the activations of the jobs. The alerts of a broker of 1.1.0 need it. */
  readonly isLimited: number;
}

const COUNTS = `count(*) AS count, min(createdMs) AS oldestMs FROM jobs INDEXED BY runnableJobs WHERE ${IS_RUNNABLE_JOB}`;

/** The activated jobs come first, so that the limit cannot hide a busy worker. */
export const JOB_QUEUES = problemGroupsQuery<JobQueue>((database, { limit }, visible) =>
  database
    .prepare<JobQueue>(
      `SELECT ${JOB_COLUMNS}, holder, count, oldestMs, ${IS_RESTRICTED} AS isLimited
       FROM (
         SELECT type, element, worker AS holder, ${COUNTS} AND phase = ${JobPhase.ACTIVATED} GROUP BY 1, 2, 3
         UNION ALL SELECT type, element, NULL, ${COUNTS} AND phase = ${JobPhase.WAITING} AND ${canRun(database)} GROUP BY 1, 2) j
       ${JOB_JOINS}
       WHERE n.name <> ? AND ${visible.sql} AND (holder IS NOT NULL OR NOT ${IS_PAUSED})
       ORDER BY holder IS NULL, count DESC LIMIT ?`,
    )
    .all(USER_TASK_JOB_TYPE, ...visible.parameters, limit),
);
