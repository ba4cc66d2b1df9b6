/** Counts the jobs that have lately joined and left the queues of job types. Paused jobs are left out. */
import { IS_OPEN_JOB, IS_RUNNABLE_JOB, JobPhase } from '../../entities/jobs/row.js';
import { COMPLETED_JOB_SAMPLE } from '../../limits.js';
import { canRun, DEPARTURES, IS_PAUSED, IS_RESTRICTED, JOB_JOINS, RATE_PERIOD_MS } from './job-group.js';
import { problemGroupsQuery, type ProblemGroupsQuery } from './problem-group.js';

/** The query for the growth of job queues. All times are by the engine's clock. */
export interface QueueFlowsQuery extends Pick<ProblemGroupsQuery, 'limit'> {
  readonly queues: readonly (readonly [jobType: string, sinceMs: number])[];
  /**
   * The latest time at which the measured period may start. The period normally starts at the queue's `sinceMs`, but is shortened
   * for a job type with many finished jobs.
   */
  readonly latestSinceMs: number;
  /**
   * A job that has ended counts as having left the queue only if it was at least this old at `sinceMs`. A younger job was never
   * part of the backlog, so its end does not shorten it.
   */
  readonly minAgeMs: number;
}

/**
 * The counts of one element's jobs that have joined or left a job queue. The queue has grown by about `joined - left` since
 * `sinceMs`.
 */
export interface QueueFlow {
  /** The index in the query's `queues`. */
  readonly queue: number;
  readonly tenantId: string;
  readonly processDefinitionId: string;
  readonly isLimited: number;
  /** The longest period of the rate limits that apply to these jobs, or 0 if there is no rate limit. */
  readonly ratePeriodMs: number;
  readonly sinceMs: number;
  /**
   * The number of jobs that were created since `sinceMs` and are still waiting. When many process instances were started at once,
   * their later jobs are left out. Those jobs are a finite amount of work, so they do not indicate a growing queue.
   */
  readonly joined: number;
  /** The number of older jobs that have left the queue since `sinceMs`, for any reason. */
  readonly left: number;
  /**
   * 1 if some job has waited without interruption since `latestSinceMs`, and 0 otherwise. A job that has returned from a backoff
   * since then does not count.
   */
  readonly hasWaited: number;
}

/**
 * Instances that start within `spanMs` of each other count as one bulk start. Their jobs are a finite amount of work, so they are
 * not counted as growth of a job queue. Jobs of instances older than `maxAgeMs` are always counted, because such instances may
 * create jobs indefinitely.
 */
const BULK = { spanMs: 5 * 60_000, maxAgeMs: 24 * 3_600_000 };

/** When the root instance of a job was started. */
const ROOT_START = `(SELECT iif(i.root IS NULL, i.startedMs, (SELECT startedMs FROM processInstances WHERE key = i.root))
  FROM processInstances i WHERE i.key = jobs.instance)`;

const SAMPLE_STARTS = DEPARTURES.map(
  ({ jobs, leftMs }) =>
    `coalesce((SELECT ${leftMs} FROM ${jobs} AND type = n.id ORDER BY ${leftMs} DESC LIMIT 1 OFFSET ${COMPLETED_JOB_SAMPLE}), 0)`,
).join(', ');

const DEPARTED = DEPARTURES.map(
  ({ jobs, leftMs }) => `SELECT queue, type, element, sinceMs, count(*) AS "left" FROM q CROSS JOIN ${jobs}
    AND type = typeId AND ${leftMs} >= sinceMs AND createdMs <= sinceMs - ?3 GROUP BY queue, element`,
).join(' UNION ALL ');

export const QUEUE_FLOWS = problemGroupsQuery<QueueFlow, QueueFlowsQuery>((database, query, visible) => {
  const waiting = `jobs INDEXED BY runnableJobs WHERE ${IS_RUNNABLE_JOB} AND phase = ${JobPhase.WAITING} AND ${canRun(database)}`;
  return database
    .prepare<QueueFlow>(
      `WITH RECURSIVE q AS MATERIALIZED (
         SELECT asked.key AS queue, n.id AS typeId, max(value ->> 1, min(?2, max(${SAMPLE_STARTS}))) AS sinceMs
         FROM json_each(?1) asked CROSS JOIN names n ON n.name = value ->> 0),
       -- Steps from one element with waiting jobs to the next, so that the old jobs are not read.
       w AS (
         SELECT q.*, -1 AS place FROM q UNION ALL
         SELECT queue, typeId, sinceMs, (SELECT min(element) FROM ${waiting} AND type = typeId AND element > place)
         FROM w WHERE place IS NOT NULL),
       departed AS MATERIALIZED (${DEPARTED}),
       -- The bulk is that of the oldest job of the element, or else of the type. It matters only in a queue that moves.
       b AS MATERIALIZED (
         SELECT w.*, iif(queue IN (SELECT queue FROM departed), coalesce(
           (SELECT ${ROOT_START} FROM ${waiting} AND type = typeId AND element = place AND createdMs < sinceMs ORDER BY createdMs),
           (SELECT ${ROOT_START} FROM jobs INDEXED BY openJobsByType
            WHERE ${IS_OPEN_JOB} AND type = typeId AND phase = ${JobPhase.WAITING} AND createdMs < sinceMs ORDER BY createdMs), 0), 0) AS bulkMs
         FROM w WHERE place >= 0)
       SELECT queue, p.tenantId, p.processId AS processDefinitionId, ${IS_RESTRICTED} AS isLimited, ${RATE_PERIOD_MS} AS ratePeriodMs,
         sinceMs, joined, "left", hasWaited
       FROM (
         SELECT queue, typeId AS type, place AS element, sinceMs, 0 AS "left",
           (SELECT count(*) FROM ${waiting} AND type = typeId AND element = place AND createdMs >= sinceMs
              AND (bulkMs < sinceMs - ${BULK.maxAgeMs}
                OR coalesce(${ROOT_START}, 0) NOT BETWEEN bulkMs - ${BULK.spanMs} AND min(bulkMs + ${BULK.spanMs}, sinceMs - 1))) AS joined,
           EXISTS (SELECT 1 FROM ${waiting} AND type = typeId AND element = place AND updatedMs < ?2) AS hasWaited
         FROM b UNION ALL SELECT *, 0, 0 FROM departed) j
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
