/** Lists the job types with the number of their waiting, activated and failed jobs. */
import type { JobType, JobTypeStatus } from '@grevy/api';
import type { Access, JobPolicyScope } from '@grevy/protocol';
import { IS_UNSUSPENDED_JOB, SUSPENDED_KEYS } from '../entities/process-instances/suspension.js';
import { ofInstance, ofProcess } from '../entities/shared-fields.js';
import { added, combined, compareTexts } from '../merging/combined-rows.js';
import { typeWithinTenant } from '../entities/jobs/job-activations.js';
import { hasNoValues, type PeriodicQuery, type QueryDefinition } from './query-definition.js';
import { dateOf } from './result-rows.js';
import type { Database } from '../storage/sqlite.js';
import { processCondition, READ_INSTANCES } from '../search/permissions.js';

export interface JobTypesQuery extends PeriodicQuery {
  /** The job types whose waiting jobs are also counted per process. That count has to read every waiting job of these types. */
  readonly typesByProcess?: readonly string[];
}

export type WaitingJobs = Omit<JobType['unserved'][number], 'missingPermission'>;

/** The jobs of one element, in one version of its process and in one read model. */
export interface JobsOfElement extends Omit<JobPolicyScope, 'jobType'> {
  /** The number of waiting jobs, excluding those in a backoff. */
  readonly waiting: number;
  readonly activated: number;
  readonly oldestMs: number | null;
}

export interface OpenJobs extends JobTypeStatus {
  /** The number of jobs in `waiting` that are in a retry backoff. */
  readonly backingOff: number;
  /** The open jobs by element. This is set only for a type that a policy restricts. */
  readonly byElement?: readonly JobsOfElement[];
  readonly byProcess?: readonly WaitingJobs[];
}

export const JOB_TYPES: QueryDefinition<JobTypesQuery, readonly OpenJobs[]> = {
  permission: READ_INSTANCES,
  run: jobTypes,
  merge: async (query, shards) => {
    const types = combined(await shards.askAll(query), ({ type }) => type, joinJobTypes);
    return [...types].sort((one, other) => other.waiting - one.waiting || compareTexts(one.type, other.type));
  },
  mask: hasNoValues,
};

interface JobTypeRow {
  readonly name: string;
  readonly waiting: number;
  readonly activated: number;
  readonly failed: number;
  readonly backingOff: number;
  /**
   * 1 if the jobs of this type may be subject to different job policies, 0 if all are subject to the same policies, and null if
   * no policy restricts the type.
   */
  readonly policiesDiffer: number | null;
  readonly oldestMs: number | null;
  readonly elementId: string;
  readonly elementName: string | null;
  readonly processId: string;
  readonly tenantId: string;
  readonly processName: string | null;
}

export function jobTypes(
  database: Database,
  { typesByProcess = [] }: JobTypesQuery,
  access: Access,
): readonly OpenJobs[] {
  const permitted = processCondition(database, (column) => ofInstance(ofProcess(column)), access);
  // The jobs of suspended instances do not count as waiting. Checking that is costly, because the index of jobs lacks their
  // instance. So the check is added only if at least one instance is suspended.
  const hasSuspended = database.prepare(`SELECT 1 FROM ${SUSPENDED_KEYS} LIMIT 1`).get() !== undefined;
  const visible = hasSuspended
    ? { ...permitted, sql: `(phase IN (1, 3) OR ${IS_UNSUSPENDED_JOB}) AND ${permitted.sql}` }
    : permitted;
  const byProcess = (type: string) =>
    database
      .prepare<WaitingJobs>(
        // With min(), SQLite reads the ungrouped columns from the row that has the minimum.
        `SELECT processId AS processDefinitionId, d.name AS processDefinitionName, tenantId, min(elementId) AS elementId,
           coalesce(e.name, elementId) AS elementName, sum(n) AS waiting
         FROM (
           SELECT element, count(*) AS n FROM jobs
           WHERE type = (SELECT id FROM names WHERE name = ?) AND phase < 4 AND phase IN (0, 2) AND ${visible.sql} GROUP BY +element) t
         JOIN elements e ON e.id = t.element JOIN definitions d ON d.key = e.definition JOIN processes p ON p.id = d.process
         GROUP BY p.id`,
      )
      .all(type, ...visible.parameters);
  const byElement = (type: string) =>
    database
      .prepare<JobsOfElement>(
        `SELECT tenantId, processId AS bpmnProcessId, elementId, waiting, activated, oldestMs
         FROM (
           SELECT element, sum(phase = 0) AS waiting, sum(phase = 1) AS activated, min(CASE WHEN phase = 0 THEN createdMs END) AS oldestMs
           FROM jobs WHERE type = (SELECT id FROM names WHERE name = ?) AND phase < 4 AND phase IN (0, 1) AND ${visible.sql} GROUP BY +element) t
         JOIN elements e ON e.id = t.element JOIN definitions d ON d.key = e.definition JOIN processes p ON p.id = d.process`,
      )
      .all(type, ...visible.parameters);
  return database
    .prepare<JobTypeRow>(
      // The counts are computed from an index alone. Only one job row of each type is read, to get an example element and
      // process.
      `SELECT n.name, t.*, elementId, e.name AS elementName, processId, tenantId, d.name AS processName,
         (SELECT max(bpmnProcessId <> '' OR (SELECT min(tenantId) <> max(tenantId) FROM processes))
           FROM jobPolicies WHERE jobType = n.name AND isRestricting) AS policiesDiffer
       FROM (
         SELECT type, sum(phase IN (0, 2)) AS waiting, sum(phase = 1) AS activated, sum(phase = 3) AS failed,
           sum(phase = 2) AS backingOff, min(CASE WHEN phase = 0 THEN createdMs END) AS oldestMs
         FROM jobs WHERE phase < 4 AND ${visible.sql} GROUP BY type) t
       JOIN jobs shown ON shown.key = (
         SELECT key FROM jobs WHERE type = t.type AND phase < 4 AND ${visible.sql}
           AND (oldestMs IS NULL OR createdMs = oldestMs AND phase = 0) LIMIT 1)
       JOIN names n ON n.id = t.type JOIN elements e ON e.id = shown.element
       JOIN definitions d ON d.key = e.definition JOIN processes p ON p.id = d.process
       ORDER BY waiting DESC, n.name`,
    )
    .all(...visible.parameters, ...visible.parameters)
    .map((row) => ({
      type: row.name,
      waiting: row.waiting,
      activated: row.activated,
      failed: row.failed,
      backingOff: row.backingOff,
      ...(row.policiesDiffer !== null && {
        byElement: row.policiesDiffer === 1 ? byElement(row.name) : [asOneElement(row)],
      }),
      oldestWaitingDate: dateOf(row.oldestMs),
      lastActivationDate: lastActivationDate(database, row.name, access),
      processDefinitionId: row.processId,
      processDefinitionName: row.processName,
      elementId: row.elementId,
      elementName: row.elementName ?? row.elementId,
      tenantId: row.tenantId,
      ...(typesByProcess.includes(row.name) && { byProcess: byProcess(row.name) }),
    }));
}

/**
 * Counts all jobs of a type as if they belonged to one element. That is accurate enough if the same policies govern all of them,
 * and avoids reading every job.
 */
function asOneElement(row: JobTypeRow): JobsOfElement {
  const { tenantId, processId: bpmnProcessId, elementId, activated, oldestMs } = row;
  return { tenantId, bpmnProcessId, elementId, waiting: row.waiting - row.backingOff, activated, oldestMs };
}

function lastActivationDate(database: Database, type: string, access: Access): string | null {
  const names =
    access.tenants.kind === 'all'
      ? [type]
      : access.tenants.tenantIds.map((tenantId) => typeWithinTenant(type, tenantId));
  const latest = database
    .prepare<{ ms: number | null }>(
      `SELECT max(activatedMs) AS ms FROM names n JOIN jobActivations a ON a.type = n.id
       WHERE n.name IN (SELECT value FROM json_each(?))`,
    )
    .get(JSON.stringify(names));
  return dateOf(latest?.ms ?? null);
}

function joinJobTypes(one: OpenJobs, other: OpenJobs): OpenJobs {
  const [first, second] = [one, other].sort((left, right) =>
    compareTexts(left.oldestWaitingDate ?? '~', right.oldestWaitingDate ?? '~'),
  ) as [OpenJobs, OpenJobs];
  const activations = [one.lastActivationDate, other.lastActivationDate].filter((date) => date !== null);
  const processOf = (jobs: WaitingJobs) => JSON.stringify([jobs.processDefinitionId, jobs.tenantId]);
  const byProcess = combined([one.byProcess ?? [], other.byProcess ?? []], processOf, added('waiting'));
  const byElement = [...(one.byElement ?? []), ...(other.byElement ?? [])];
  return {
    ...first,
    ...(byElement.length > 0 && { byElement }),
    backingOff: first.backingOff + second.backingOff,
    ...(byProcess.length > 0 && { byProcess }),
    waiting: first.waiting + second.waiting,
    activated: first.activated + second.activated,
    failed: first.failed + second.failed,
    lastActivationDate: activations.sort(compareTexts).at(-1) ?? null,
  };
}
