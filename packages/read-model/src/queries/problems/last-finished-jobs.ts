/**
 * Finds the job that each of the given workers has finished last. Canceled jobs do not count, because the worker did not finish
 * them.
 */
import { JOB_STATES } from '../../entities/jobs/row.js';
import { FINISHED_JOB_SAMPLE } from '../../limits.js';
import { DEPARTURES, JOB_JOINS } from './job-group.js';
import { problemGroupsQuery, type ProblemGroupsQuery } from './problem-group.js';

export interface LastFinishedJobsQuery extends Pick<ProblemGroupsQuery, 'limit'> {
  readonly workers: readonly (readonly [jobType: string, tenantId: string, name: string])[];
}

/**
 * A job that a worker has finished. A shard returns up to two for each worker: a completed job, and a job that ended otherwise.
 */
export interface FinishedJob {
  /** The worker's index in the query's list `workers`. */
  readonly worker: number;
  readonly createdMs: number;
  readonly finishedMs: number;
}

export const LAST_FINISHED_JOBS = problemGroupsQuery<FinishedJob, LastFinishedJobsQuery>(
  (database, { workers, limit }, visible) =>
    DEPARTURES.flatMap(({ jobs, leftMs }) => {
      const select = database.prepare<FinishedJob>(
        `SELECT ? AS worker, createdMs, finishedMs
         FROM (
           SELECT type, element, state, worker, createdMs, ${leftMs} AS finishedMs FROM ${jobs}
           AND type = (SELECT id FROM names WHERE name = ?) ORDER BY ${leftMs} DESC LIMIT ${FINISHED_JOB_SAMPLE}) j
         ${JOB_JOINS} WHERE p.tenantId = ? AND j.worker = ? AND j.state <> ${JOB_STATES.indexOf('CANCELED')} AND ${visible.sql}
         ORDER BY finishedMs DESC LIMIT 1`,
      );
      return workers.flatMap((worker, index) => select.all(index, ...worker, ...visible.parameters));
    }).slice(0, limit),
);
