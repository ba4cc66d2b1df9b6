/** Counts the jobs that have lately joined and left the queues of job types. Paused jobs are left out. */
import { IS_COMPLETED_JOB, IS_RUNNABLE_JOB, JobPhase } from '../../entities/jobs/row.js';
import { COMPLETED_JOB_SAMPLE } from '../../limits.js';
import { canRun, IS_PAUSED, IS_RESTRICTED, JOB_JOINS, RATE_PERIOD_MS } from './job-group.js';
import { problemGroupsQuery, type ProblemGroupsQuery } from './problem-group.js';

/** All times are by the engine's clock. */
export interface QueueFlowsQuery extends Pick<ProblemGroupsQuery, 'limit'> {
  readonly queues: readonly (readonly [jobType: string, sinceMs: number])[];
  /** A type with many completions is measured from a later time than its `sinceMs`, but at least from this one. */
  readonly latestSinceMs: number;
  /** A job that was younger than this at `sinceMs` has overtaken the queue rather than left it. */
  readonly minAgeMs: number;
}

/** The waiting or the completed jobs of one element. A queue has grown by about `joined - left` since `sinceMs`. */
export interface QueueFlow {
  /** The index in the query's `queues`. */
  readonly queue: number;
  readonly tenantId: string;
  readonly processDefinitionId: string;
  readonly isLimited: number;
  /** The longest period of the rates that apply; 0 without a rate. */
  readonly ratePeriodMs: number;
  readonly sinceMs: number;
  /** The waiting jobs that were created since then. */
  readonly joined: number;
  /** The older jobs that have been completed since then. */
  readonly left: number;
  /** 1 if a job has waited throughout since `latestSinceMs`. An old job that has just come back from a backoff has not. */
  readonly hasWaited: number;
}

const COMPLETED = 'jobs INDEXED BY completedJobs';

export const QUEUE_FLOWS = problemGroupsQuery<QueueFlow, QueueFlowsQuery>((database, query, visible) => {
  const waiting = `jobs INDEXED BY runnableJobs WHERE ${IS_RUNNABLE_JOB} AND phase = ${JobPhase.WAITING} AND ${canRun(database)}`;
  return database
    .prepare<QueueFlow>(
      `WITH RECURSIVE q AS MATERIALIZED (
         SELECT asked.key AS queue, n.id AS typeId, max(value ->> 1, min(?2, coalesce((
           SELECT endedMs FROM ${COMPLETED} WHERE ${IS_COMPLETED_JOB} AND type = n.id
           ORDER BY endedMs DESC LIMIT 1 OFFSET ${COMPLETED_JOB_SAMPLE}), 0))) AS sinceMs
         FROM json_each(?1) asked CROSS JOIN names n ON n.name = value ->> 0),
       -- Steps from one element with waiting jobs to the next, so that the old jobs are not read.
       w AS (
         SELECT q.*, -1 AS place FROM q UNION ALL
         SELECT queue, typeId, sinceMs, (SELECT min(element) FROM ${waiting} AND type = typeId AND element > place)
         FROM w WHERE place IS NOT NULL)
       SELECT queue, p.tenantId, p.processId AS processDefinitionId, ${IS_RESTRICTED} AS isLimited, ${RATE_PERIOD_MS} AS ratePeriodMs,
         sinceMs, joined, "left", hasWaited
       FROM (
         SELECT queue, typeId AS type, place AS element, sinceMs, 0 AS "left",
           (SELECT count(*) FROM ${waiting} AND type = typeId AND element = place AND createdMs >= sinceMs) AS joined,
           EXISTS (SELECT 1 FROM ${waiting} AND type = typeId AND element = place AND updatedMs < ?2) AS hasWaited
         FROM w WHERE place >= 0
         UNION ALL SELECT queue, type, element, sinceMs, count(*), 0, 0 FROM q CROSS JOIN ${COMPLETED}
         WHERE ${IS_COMPLETED_JOB} AND type = typeId AND endedMs >= sinceMs AND createdMs <= sinceMs - ?3 GROUP BY queue, element) j
       ${JOB_JOINS} WHERE NOT ${IS_PAUSED} AND ${visible.sql} LIMIT ?`,
    )
    .all(
      JSON.stringify(query.queues),
      query.latestSinceMs,
      query.minAgeMs,
      ...visible.parameters,
      query.limit,
    );
});
