/**
 * Reads the history of a request, which is a process instance that a person has started: the submitted variables, and the steps
 * since then (ADR 205).
 */
import type { RequestHistory } from '@grevy/api';
import { AUDITED_OPERATIONS, BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { AuditResult } from '../entities/audit-logs/row.js';
import type { ProcessInstanceRow } from '../entities/process-instances/row.js';
import { USER_TASK_STATES } from '../entities/user-tasks/row.js';
import { MAX_PAST_STEPS_OF_REQUEST, MAX_SUBMITTED_LENGTH, MAX_SUBMITTED_VARIABLES } from '../limits.js';
import { WHOLE_FORMER_VALUE, WHOLE_VALUE } from '../search/variable-value.js';
import type { Database } from '../storage/sqlite.js';
import { ACTOR_KINDS, COMPLETED } from '../storage/states.js';
import { rowsByInstance, variablesOf } from '../storage/variables/relations.js';
import { dateOf, keyTextOf } from './result-rows.js';

export interface FoundHistory extends Omit<RequestHistory, 'timeline'> {
  /** The past steps, each with its process instance, which may be a called instance. */
  readonly timeline: readonly (RequestHistory['timeline'][number] & {
    readonly processInstanceKey: string;
  })[];
}

const USER = ACTOR_KINDS.indexOf('USER');
const TREE = 'WITH tree AS (SELECT key FROM processInstances WHERE key = ?1 OR root = ?1)';

/**
 * Selects the variables that were submitted with the start of process instance `?1`. These are the values written before log
 * position `?2`, where the instance was activated.
 * In an imported instance, later values also lie before that position. So the author must match too: it is the user `?3`, or any
 * user or client if `?3` is null.
 */
const SUBMITTED = `
  SELECT n.name, w.value, w.whole FROM (
    SELECT key, name, value, ${WHOLE_VALUE} AS whole, actor FROM ${variablesOf('= ?1')}
    WHERE scope IS NULL AND since > 0 AND since < ?2
    UNION ALL SELECT v.key, v.name, former.value, ${WHOLE_FORMER_VALUE}, former.actor
    FROM ${rowsByInstance('v')} CROSS JOIN formerValues former ON former.variable = v.key
    WHERE v.instance = ?1 AND v.scope IS NULL AND former.since > 0 AND former.since < ?2) w
  CROSS JOIN names n ON n.id = w.name CROSS JOIN actors a ON a.id = w.actor
  WHERE iif(?3 IS NULL, a.kind IN (${USER}, ${ACTOR_KINDS.indexOf('CLIENT')}), a.kind = ${USER} AND a.name = ?3)
  ORDER BY w.key LIMIT ${MAX_SUBMITTED_VARIABLES + 1}`;

/**
 * The element types, besides user tasks, that the person who started an instance sees as its steps. Gateways, scripts and
 * decisions are left out, because they would reveal how the process has judged the request.
 */
const WAITING_TYPES = (
  ['SERVICE_TASK', 'SEND_TASK', 'RECEIVE_TASK', 'INTERMEDIATE_CATCH_EVENT'] as const
).map((type) => BPMN_ELEMENT_TYPES.indexOf(type));

/**
 * Selects every ended user task, but only the last run of each other element, so that a loop does not crowd out the user tasks.
 */
const PAST_STEPS = `${TREE}
  SELECT s.*, nullif(trim(m.name), '') AS name FROM (
    SELECT e.key, e.instance, e.element, t.endedMs, t.key AS task, t.assignee, t.state = ${USER_TASK_STATES.indexOf('CANCELED')} AS isCanceled
    FROM tree CROSS JOIN userTasks t INDEXED BY userTasksByInstance ON t.instance = tree.key
    CROSS JOIN elementInstances e ON e.key = t.elementInstance WHERE t.endedMs IS NOT NULL AND NOT e.isOutcomeUnknown
    UNION ALL SELECT e.key, e.instance, e.element, max(e.endedMs), NULL, NULL, 0
    FROM tree CROSS JOIN elementInstances e INDEXED BY elementInstancesByScope ON e.instance = tree.key
    WHERE e.state = ${COMPLETED} AND e.type IN (${WAITING_TYPES.join()}) GROUP BY e.element) s
  CROSS JOIN elements m ON m.id = s.element WHERE s.task IS NOT NULL OR trim(m.name) <> ''
  ORDER BY s.endedMs DESC, s.key DESC LIMIT ${MAX_PAST_STEPS_OF_REQUEST + 1}`;

interface PastStepRow {
  readonly instance: number;
  readonly name: string | null;
  readonly endedMs: number;
  readonly task: number | null;
  readonly assignee: string | null;
  readonly isCanceled: number;
}

/** Selects the users who completed the user tasks `?2`. A job-based task has the key of its job. */
const COMPLETERS = `${TREE}
  SELECT l.entityKey AS task, a.name FROM tree CROSS JOIN auditLog l INDEXED BY auditLogByInstance ON l.instance = tree.key
  CROSS JOIN actors a ON a.id = l.actor
  WHERE l.operationType = ${AUDITED_OPERATIONS.indexOf('COMPLETE')} AND l.result = ${AuditResult.SUCCESS} AND a.kind = ${USER}
    AND l.entityKey IN (SELECT value FROM json_each(?2))`;

const FACTS = `${TREE}
  SELECT EXISTS (SELECT 1 FROM definitions WHERE key = ?2 AND startFormId IS NOT NULL) AS hasStartForm,
    EXISTS (SELECT 1 FROM tree CROSS JOIN trimmedInstances ON instance = tree.key) AS isTrimmed`;

export function requestHistory(
  database: Database,
  { key, since, definition }: Pick<ProcessInstanceRow, 'key' | 'since' | 'definition'>,
  startedBy: string | undefined,
): FoundHistory {
  const facts = database.prepare<{ hasStartForm: number; isTrimmed: number }>(FACTS).get(key, definition);
  const values = database
    .prepare<{ name: string; value: string; whole: string | null }>(SUBMITTED)
    .all(key, since, startedBy ?? null);
  const steps = database.prepare<PastStepRow>(PAST_STEPS).all(key);
  const completers = database
    .prepare<{ task: number; name: string }>(COMPLETERS)
    .all(key, JSON.stringify(steps.map(({ task }) => task)));
  let length = 0;
  return {
    processDefinitionKey: keyTextOf(definition),
    hasStartForm: facts?.hasStartForm === 1,
    submitted: values.slice(0, MAX_SUBMITTED_VARIABLES).map(({ name, value: start, whole }) => {
      const value = whole !== null && length + whole.length <= MAX_SUBMITTED_LENGTH ? whole : start;
      length += value.length;
      return { name, value, isTruncated: value !== whole };
    }),
    timeline: steps
      .slice(0, MAX_PAST_STEPS_OF_REQUEST)
      .reverse()
      .map(({ instance, name, endedMs, task, assignee, isCanceled }) => ({
        processInstanceKey: keyTextOf(instance),
        name,
        endDate: dateOf(endedMs),
        isCanceled: isCanceled === 1,
        assignee,
        completedBy: completers.find((each) => each.task === task)?.name ?? null,
        userTaskKey: keyTextOf(task),
      })),
    isIncomplete:
      since === 0 ||
      facts?.isTrimmed === 1 ||
      values.length > MAX_SUBMITTED_VARIABLES ||
      steps.length > MAX_PAST_STEPS_OF_REQUEST,
  };
}
