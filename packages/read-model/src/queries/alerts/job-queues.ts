/** Counts the jobs that wait for a worker, and those that each worker holds, by job type and element. */
import { USER_TASK_JOB_TYPE } from '@grevy/protocol';
import { IS_OPEN_JOB, JobPhase } from '../../entities/jobs/row.js';
import { SUSPENDED_KEYS } from '../../entities/process-instances/suspension.js';
import { type AlertGroup, alertGroupsQuery, PROCESS_COLUMNS } from './alert-group.js';

export interface JobQueue extends AlertGroup {
  readonly jobType: string;
  /** The name of the worker that has activated the jobs; null for waiting jobs. */
  readonly holder: string | null;
  /** 1 if a policy limits the activations of the jobs. */
  readonly isLimited: number;
}

const IS_ACTIVATED = `phase = ${JobPhase.ACTIVATED}`;
const CAN_RUN = `instance NOT IN ${SUSPENDED_KEYS} AND instance NOT IN (SELECT key FROM bannedInstances)`;
const hasPolicy = (condition: string) => `EXISTS (
  SELECT 1 FROM jobPolicies y WHERE y.jobType = n.name AND y.tenantId = p.tenantId AND y.bpmnProcessId IN ('', p.processId)
    AND y.elementId IN ('', e.elementId) AND ${condition})`;

/** The activated jobs come first, so that the limit cannot hide a busy worker. */
export const JOB_QUEUES = alertGroupsQuery<JobQueue>((database, { limit }, visible) =>
  database
    .prepare<JobQueue>(
      `SELECT ${PROCESS_COLUMNS}, n.name AS jobType, holder, count, oldestMs, ${hasPolicy('isRestricting')} AS isLimited
       FROM (
         SELECT type, element, iif(${IS_ACTIVATED}, worker, NULL) AS holder, count(*) AS count, min(createdMs) AS oldestMs
         FROM jobs INDEXED BY openJobsByType
         WHERE ${IS_OPEN_JOB} AND type IS NOT (SELECT id FROM names WHERE name = ?)
           AND (${IS_ACTIVATED} OR phase = ${JobPhase.WAITING} AND ${CAN_RUN})
         GROUP BY 1, 2, 3) j
       JOIN names n ON n.id = j.type JOIN elements e ON e.id = j.element
       JOIN definitions d ON d.key = e.definition JOIN processes p ON p.id = d.process
       WHERE ${visible.sql} AND (holder IS NOT NULL OR NOT ${hasPolicy("policy ->> 'paused'")})
       ORDER BY holder IS NULL, count DESC LIMIT ?`,
    )
    .all(USER_TASK_JOB_TYPE, ...visible.parameters, limit),
);
