/**
 * SQL fragments for the queries that find problems with jobs. Each of these queries has a subquery `j`, with one row for each
 * combination of job type and element.
 */
import { IS_ABORTED_JOB, IS_COMPLETED_JOB } from '../../entities/jobs/row.js';
import { IS_UNSUSPENDED_JOB, SUSPENDED_KEYS } from '../../entities/process-instances/suspension.js';
import type { Database } from '../../storage/sqlite.js';
import { PROCESS_COLUMNS, type ProblemGroup } from './problem-group.js';

export interface JobGroup extends ProblemGroup {
  readonly jobType: string;
  readonly elementId: string;
  readonly elementName: string | null;
}

export const JOB_COLUMNS = `${PROCESS_COLUMNS}, n.name AS jobType, e.elementId, e.name AS elementName`;

export const JOB_JOINS = `CROSS JOIN names n ON n.id = j.type CROSS JOIN elements e ON e.id = j.element
  CROSS JOIN definitions d ON d.key = e.definition CROSS JOIN processes p ON p.id = d.process`;

/** The indexes of completed jobs and of aborted jobs, each with the column that says when the job ended. */
export const DEPARTURES = [
  { jobs: `jobs INDEXED BY completedJobs WHERE ${IS_COMPLETED_JOB}`, leftMs: 'endedMs' },
  { jobs: `jobs INDEXED BY abortedJobs WHERE ${IS_ABORTED_JOB}`, leftMs: 'updatedMs' },
] as const;

const POLICIES = `jobPolicies y WHERE y.jobType = n.name AND y.tenantId = p.tenantId AND y.bpmnProcessId IN ('', p.processId)
  AND y.elementId IN ('', e.elementId)`;

const hasPolicy = (condition: string) => `EXISTS (SELECT 1 FROM ${POLICIES} AND ${condition})`;

export const IS_PAUSED = hasPolicy("policy ->> 'paused'");

export const RATE_PERIOD_MS = `(SELECT coalesce(max(policy ->> '$.rate.periodMs'), 0) FROM ${POLICIES})`;

/** The SQL condition for jobs that a job policy pauses, or restricts with `maxActive` or a rate limit. */
export const IS_RESTRICTED = hasPolicy('isRestricting');

export const STOPPED_INSTANCES = `(SELECT instance FROM ${SUSPENDED_KEYS} UNION ALL SELECT key FROM bannedInstances)`;

/**
 * Returns the SQL condition for jobs whose instance is neither suspended nor banned. The check costs a lookup per job, so it is
 * replaced by a plain `true` if there is no suspended or banned instance.
 */
export function canRun(database: Database): string {
  const hasStopped = database.prepare(`SELECT 1 FROM ${STOPPED_INSTANCES} LIMIT 1`).get() !== undefined;
  return hasStopped ? `${IS_UNSUSPENDED_JOB} AND instance NOT IN (SELECT key FROM bannedInstances)` : 'true';
}
