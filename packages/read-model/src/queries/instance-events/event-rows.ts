/**
 * Decides which rows of the history are listed as an instance's events, which of them are hidden by default, and in which order
 * they happened.
 */
import {
  AUDITED_ENTITIES,
  AUDITED_OPERATIONS,
  type AuditedEntity,
  type AuditedOperation,
  BPMN_ELEMENT_TYPES,
} from '@grevy/protocol';
import { AuditResult } from '../../entities/audit-logs/row.js';
import { DENIED_BY_LISTENER } from '../../entities/audit-logs/value-erasure.js';
import { NoteKind } from '../../entities/instance-notes/row.js';
import { outcomeElement } from '../../entities/process-instances/outcome.js';
import { QueryError } from '../../query.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import type { Database } from '../../storage/sqlite.js';
import { ACTIVE, COMPLETED, TERMINATED } from '../../storage/states.js';
import type { CallTree } from './call-tree.js';

/** Events at the same position follow this order. */
export const EVENT_SOURCES = [
  'start',
  'audit',
  'message',
  'failure',
  'incident',
  'resolution',
  'element',
  'suspension',
  'end',
  'timeout',
  'variables',
  'miss',
] as const;
export type EventSource = (typeof EVENT_SOURCES)[number];

export interface EventRow {
  /** The first sort criterion, before the position. It is 0 unless the events are ordered by time. */
  readonly orderMs: number;
  readonly position: number;
  /** An index in `EVENT_SOURCES`. */
  readonly source: number;
  /** The key of the row that the event comes from. For a job's failure or timeout, it is the key of the job. */
  readonly key: number;
  readonly instance: number;
  readonly ms: number | null;
}

const among = <Name>(all: readonly Name[], names: readonly Name[]) =>
  `(${names.map((name) => all.indexOf(name)).join()})`;
export const isType = (...types: (typeof BPMN_ELEMENT_TYPES)[number][]) =>
  `type IN ${among(BPMN_ELEMENT_TYPES, types)}`;
export const isOperation = (...names: AuditedOperation[]) =>
  `operationType IN ${among(AUDITED_OPERATIONS, names)}`;
export const isAbout = (...names: AuditedEntity[]) => `entityType IN ${among(AUDITED_ENTITIES, names)}`;

export const SUCCEEDED = `result = ${AuditResult.SUCCESS}`;
export const IS_VARIABLE_ENTRY = `${isAbout('VARIABLE')} AND description IS NOT NULL`;

/**
 * The SQL condition for element instances that are hidden by default in an instance's list of events. Most of them would only
 * duplicate another entry. For example, the list already shows the children of a sub-process, and the message that a catch event
 * has received.
 */
const IS_FOLDED_ELEMENT = `
  ${isType('MULTI_INSTANCE_BODY', 'SUB_PROCESS', 'EVENT_SUB_PROCESS', 'AD_HOC_SUB_PROCESS', 'AD_HOC_SUB_PROCESS_INNER_INSTANCE')}
  OR e.key IN (SELECT parentElement FROM processInstances WHERE key IN tree AND parentElement IS NOT NULL)
  OR state = ${COMPLETED} AND (
    ${isType('SCRIPT_TASK', 'EXCLUSIVE_GATEWAY', 'PARALLEL_GATEWAY', 'INCLUSIVE_GATEWAY', 'EVENT_BASED_GATEWAY')}
    OR ${isType('START_EVENT')} AND scope IS NULL
    OR ${isType('START_EVENT', 'END_EVENT', 'INTERMEDIATE_THROW_EVENT')}
      AND (SELECT coalesce(trim(name), '') FROM elements WHERE id = e.element) = ''
      AND (instance, (SELECT elementId FROM elements WHERE id = e.element)) NOT IN (
        SELECT instance, elementIds ->> 0 FROM instanceNotes WHERE instance IN tree AND kind = ${NoteKind.SIGNAL})
    OR e.key IN (SELECT coalesce(${outcomeElement('i.key')}, 0) FROM processInstances i WHERE i.key IN tree AND i.state = ${COMPLETED})
    OR (instance, (SELECT elementId FROM elements WHERE id = e.element)) IN (
      SELECT instance, elementId FROM correlations WHERE instance IN tree))`;

/**
 * SQL for the log position at which an audit entry is listed. The entry for an item of a batch operation is written after the
 * item's effects. It gets the position of the item's command instead, so that it is listed before them.
 */
const AUDIT_POSITION = `coalesce(iif(batch IS NULL, NULL, (
  SELECT max(position) FROM commands INDEXED BY commandsByInstance
  WHERE instance = l.instance AND sentMs = l.timestampMs AND position < l.key % ${KEYS_PER_PARTITION})), key % ${KEYS_PER_PARTITION})`;

/**
 * The SQL condition for audit entries that appear in an instance's list of events. Creations, completions, incident resolutions
 * and finished cancellations do not appear, because the list already has an entry for their effect. If one command has changed
 * several variables, only its first audit entry appears.
 */
const IS_AUDIT_EVENT = `description LIKE '${DENIED_BY_LISTENER}%' AND ${isAbout('USER_TASK')} OR ${SUCCEEDED} AND CASE
  WHEN ${IS_VARIABLE_ENTRY} THEN NOT EXISTS (
    SELECT 1 FROM auditLog WHERE key = l.key - 1 AND instance = l.instance AND ${IS_VARIABLE_ENTRY})
  WHEN ${isOperation('CANCEL')} THEN (SELECT state FROM processInstances WHERE key = l.instance) = ${ACTIVE}
  ELSE NOT ${isOperation('CREATE', 'COMPLETE', 'RESOLVE', 'EVALUATE')} END`;

/** The condition for an incident that was resolved only because its element was terminated. */
const ENDED_WITH_ELEMENT = `n.key NOT IN (SELECT entityKey FROM audit WHERE ${isOperation('RESOLVE')} AND ${SUCCEEDED} AND entityKey IS NOT NULL)
  AND EXISTS (SELECT 1 FROM elementInstances WHERE key = n.elementInstance AND state = ${TERMINATED} AND endedMs = resolvedMs)`;

const IS_READABLE = 'instance IN tree AND element NOT IN hiddenElements';

/**
 * The SQL for each source of events. It selects the position, the key, the instance, the time, and whether the event is hidden by
 * default.
 */
const SELECTIONS: Readonly<Record<Exclude<EventSource, 'miss'>, string>> = {
  start: `since, key, key, startedMs, coalesce(parent IN tree, 0) FROM processInstances WHERE key IN tree`,
  audit: `${AUDIT_POSITION}, key, instance, timestampMs, description IS NULL AND ${isAbout('JOB', 'VARIABLE')}
    FROM audit l WHERE ${IS_AUDIT_EVENT}`,
  // Use at least the instance's start position, because the message of a start event is correlated before the instance is
  // activated.
  message: `max(c.key % ${KEYS_PER_PARTITION}, i.since), c.key, instance, correlatedMs, 0
    FROM correlations c CROSS JOIN processInstances i ON i.key = c.instance
    WHERE instance IN tree AND c.definition NOT IN hiddenDefinitions`,
  // A failure without retries is hidden by default, because its incident is shown. Of several failures with the same message,
  // only the last is shown.
  failure: `f.since, job, instance, failedMs, f.retries <= 0 OR f.message IS (
      SELECT message FROM jobFailures WHERE job = f.job AND since > f.since ORDER BY since LIMIT 1)
    FROM jobs INDEXED BY jobsByInstance CROSS JOIN jobFailures f ON f.job = jobs.key WHERE ${IS_READABLE}`,
  incident: `since, key, instance, createdMs, 0 FROM incidents WHERE ${IS_READABLE}`,
  resolution: `until, key, instance, resolvedMs, ${ENDED_WITH_ELEMENT}
    FROM incidents n LEFT JOIN incidentResolutions ON incident = n.key WHERE ${IS_READABLE} AND until IS NOT NULL`,
  element: `until, key, instance, endedMs, ${IS_FOLDED_ELEMENT}
    FROM elementInstances e WHERE ${IS_READABLE} AND endedMs IS NOT NULL`,
  // A suspension is normally listed through its audit entry. An instance that was imported as suspended has no such entry, so it
  // is listed here.
  suspension: `0, instance, instance, suspendedMs, 0 FROM suspendedInstances s WHERE instance IN tree
    AND (SELECT since FROM processInstances WHERE key = s.instance) = 0
    AND NOT EXISTS (SELECT 1 FROM auditLog WHERE instance = s.instance AND ${isOperation('SUSPEND')} AND ${SUCCEEDED})`,
  end: `until, key, key, endedMs, 0 FROM processInstances WHERE key IN tree AND endedMs IS NOT NULL`,
  timeout: `since, subject, instance, notedMs, 0 FROM instanceNotes
    WHERE instance IN tree AND kind = ${NoteKind.JOB_TIMEOUT} AND definition NOT IN hiddenDefinitions`,
  variables: `value ->> 'position', value ->> 'position', value ->> 'instance', value ->> 'ms', 1 FROM json_each(?)`,
};

const OWN_EVENTS = Object.entries(SELECTIONS)
  .map(([name, selection]) => `SELECT ${EVENT_SOURCES.findIndex((each) => each === name)}, ${selection}`)
  .join(' UNION ALL ');

/**
 * SQL that adds the messages that an instance has missed to its list of events. The list is sorted by log position, but a message
 * may be in another partition's log. So each message borrows a position: that of the instance's last event before the message's
 * publication.
 */
const MISSES = `SELECT ${EVENT_SOURCES.indexOf('miss')}, (SELECT max(position) FROM own WHERE ms <= value ->> 'publishedMs'),
  value ->> 'id', value ->> 'instance', value ->> 'publishedMs', 0 FROM json_each(?)`;

/**
 * Returns SQL for an instance's latest events. They are normally ordered by log position, which stays correct even if a clock was
 * changed. If the history lacks the instance's beginning, they are ordered by time instead. In that order, an incident whose
 * resolution time is unknown counts as resolved when it was created.
 */
const latest = (
  hasMisses: boolean,
) => `, own (source, position, key, instance, ms, isFolded) AS (${OWN_EVENTS}),
  events AS (SELECT * FROM own ${hasMisses ? `UNION ALL ${MISSES}` : ''})
  SELECT * FROM (
    SELECT iif(?, coalesce(ms, (SELECT createdMs FROM incidents WHERE key = events.key), 0), 0) AS orderMs,
      coalesce(position, 0) AS position, source, key, instance, ms FROM events WHERE ? OR NOT isFolded)
  WHERE (orderMs, position, source, key) < (?, ?, ?, ?)
  ORDER BY orderMs DESC, position DESC, source DESC, key DESC LIMIT ?`;

/** The entries of an instance's event list that the query cannot read from its own tables, and gets as parameters instead. */
interface GivenEvents {
  readonly variables: readonly {
    readonly instance: number;
    readonly position: number;
    readonly ms: number;
  }[];
  readonly misses: readonly {
    readonly instance: number;
    readonly id: number;
    readonly publishedMs: number;
  }[];
}

const AFTER_EVERYTHING = [Number.MAX_SAFE_INTEGER, 0, 0, 0];

/** Returns the rows of the latest events, the newest first. */
export function latestEventRows(
  database: Database,
  { top, instances, tables }: CallTree,
  { before, limit, allSteps }: { before: string | undefined; limit: number; allSteps: boolean },
  { variables, misses }: GivenEvents,
): readonly EventRow[] {
  const isByTime = instances.get(top)?.since === 0;
  const cursor = before === undefined ? AFTER_EVERYTHING : placeOfCursor(before);
  const given = [variables, ...(misses.length > 0 ? [misses] : [])].map((list) => JSON.stringify(list));
  return database
    .prepare<EventRow>(`${tables.sql}${latest(misses.length > 0)}`)
    .all(...tables.parameters, ...given, Number(isByTime), Number(allSteps), ...cursor, limit);
}

export function cursorOf({ orderMs, position, source, key }: EventRow): string {
  return [orderMs, position, source, key].join('-');
}

function placeOfCursor(cursor: string): readonly number[] {
  if (!/^\d{1,16}(-\d{1,16}){3}$/.test(cursor))
    throw new QueryError("Expected 'before' to be the 'earlierCursor' of a page of events.");
  return cursor.split('-').map(Number);
}
