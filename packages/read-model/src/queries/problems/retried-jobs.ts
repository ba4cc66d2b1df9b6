/**
 * Counts the open jobs that have failed or timed out and will be retried. For each BPMN element, it also returns a sample of the
 * oldest and the newest of these jobs.
 */
import { causeOf } from '@grevy/api/error-messages';
import { YIELD_MESSAGES } from '@grevy/protocol';
import { causeIdOf } from '../../entities/incidents/cause.js';
import { IS_RETRIED_JOB, JOB_STATES, JobPhase } from '../../entities/jobs/row.js';
import { MAX_FAILURE_MESSAGE_LENGTH, RETRIED_JOB_SAMPLE } from '../../limits.js';
import { partitionOf } from '../../retention/table-rule.js';
import { keyTextOf } from '../result-rows.js';
import { canRun, JOB_COLUMNS, JOB_JOINS, type JobGroup } from './job-group.js';
import { problemGroupsQuery } from './problem-group.js';

export interface RetriedJob {
  readonly key: string;
  /** The number of failures and timeouts. */
  readonly failures: number;
  readonly isBackingOff: boolean;
  /** Whether the next job of this type and element is failing too, or there is no next job. */
  readonly isInStreak: boolean;
  /** The hash of the failure's cause, or null after a timeout. It is not masked, and must not leave the server. */
  readonly causeHash: string | null;
}

/** The jobs of one element that are being retried. `oldestMs` is the time of the earliest failure among the sampled jobs. */
export interface RetriedJobs extends JobGroup {
  readonly backingOff: number;
  readonly sample: readonly RetriedJob[];
}

type GroupRow = Omit<RetriedJobs, 'sample' | 'oldestMs'> & Record<'type' | 'element', number>;
type JobRow = Record<'key' | 'phase' | 'failures' | 'firstMs' | 'isInStreak', number> & {
  message: string | null;
};

/** Whether a row of `jobFailures` is a yield. Rows that were stored below feature level 14 have only the message to show that. */
const IS_YIELD = `(yieldReason IS NOT NULL OR message GLOB '${YIELD_MESSAGES.CLIENT_GONE}*' OR message GLOB '${YIELD_MESSAGES.RESPONSE_TOO_LARGE}*')`;

const REAL_FAILURES = `jobFailures WHERE job = key AND NOT ${IS_YIELD}`;

const WAS_LAST_YIELDED = `(SELECT ${IS_YIELD} FROM jobFailures WHERE job = key ORDER BY since DESC) IS TRUE`;

/**
 * The SQL condition for failing jobs. A job that was last yielded is failing only if it has also timed out or really failed,
 * unless that failure raised an incident, which somebody has resolved since.
 */
const IS_FAILING = `${IS_RETRIED_JOB} AND (errorMessage IS NULL OR NOT ${WAS_LAST_YIELDED} OR state = ${JOB_STATES.indexOf('TIMED_OUT')}
  OR coalesce((SELECT retries > 0 FROM ${REAL_FAILURES} ORDER BY since DESC), key IN (SELECT job FROM jobTimeouts)))`;

/**
 * Whether the next job of the same element and type is failing too. The type is compared because an element may have jobs of
 * several types, from its listeners or from an expression.
 */
const IS_NEXT_FAILING = `(
  SELECT ${IS_FAILING} OR phase = ${JobPhase.BLOCKED} FROM (
    SELECT key, type, phase, state, errorMessage FROM jobs INDEXED BY jobsByElement
    WHERE element = ?2 AND key > j.key ORDER BY key LIMIT ${RETRIED_JOB_SAMPLE.followingJobs})
  WHERE type = ?1 AND ${partitionOf('key')} = ${partitionOf('j.key')})`;

export const RETRIED_JOBS = problemGroupsQuery<RetriedJobs>((database, { limit }, visible) => {
  const retried = `jobs INDEXED BY retriedJobs WHERE ${IS_FAILING} AND ${canRun(database)}`;
  const keysAtEnd = (order: 'ASC' | 'DESC') => `SELECT key FROM (
    SELECT key FROM ${retried} AND type = ?1 AND element = ?2 ORDER BY createdMs ${order} LIMIT ${RETRIED_JOB_SAMPLE.atEachEnd})`;
  const sampled = database.prepare<JobRow>(
    `SELECT key, phase, coalesce(${IS_NEXT_FAILING}, true) AS isInStreak,
       (SELECT count(*) FROM ${REAL_FAILURES}) + coalesce(t.count, 0) AS failures,
       coalesce((SELECT failedMs FROM ${REAL_FAILURES} ORDER BY since), t.firstMs, updatedMs) AS firstMs,
       iif(state = ${JOB_STATES.indexOf('TIMED_OUT')}, NULL, substr(coalesce(errorMessage, ''), 1, ${MAX_FAILURE_MESSAGE_LENGTH})) AS message
     FROM jobs j LEFT JOIN jobTimeouts t ON t.job = j.key WHERE key IN (${keysAtEnd('ASC')} UNION ${keysAtEnd('DESC')})`,
  );
  // The hashes of the failure causes are cached by error message. During an outage many jobs have the same message, and deriving
  // a cause from it costs more than reading a job.
  const hashes = new Map<string, string>();
  const causeHashOf = (message: string) =>
    hashes.getOrInsertComputed(message, () => causeIdOf(causeOf(message)));
  return database
    .prepare<GroupRow>(
      `SELECT ${JOB_COLUMNS}, j.*
       FROM (SELECT type, element, count(*) AS count, sum(phase = ${JobPhase.BACKING_OFF}) AS backingOff FROM ${retried} GROUP BY 1, 2) j
       ${JOB_JOINS} WHERE ${visible.sql} ORDER BY count DESC LIMIT ?`,
    )
    .all(...visible.parameters, limit)
    .map(({ type, element, ...group }) => {
      const rows = sampled.all(type, element);
      return {
        ...group,
        oldestMs: Math.min(...rows.map(({ firstMs }) => firstMs)),
        sample: rows.map((row) => retriedJobOf(row, causeHashOf)),
      };
    });
});

function retriedJobOf(
  { key, phase, failures, isInStreak, message }: JobRow,
  causeHashOf: (message: string) => string,
): RetriedJob {
  return {
    key: keyTextOf(key),
    // The count is at least 1, because a job that was restored after a gap in the history has no stored failures although it has
    // failed.
    failures: Math.max(1, failures),
    isBackingOff: phase === JobPhase.BACKING_OFF,
    isInStreak: isInStreak === 1,
    causeHash: message === null ? null : causeHashOf(message),
  };
}
