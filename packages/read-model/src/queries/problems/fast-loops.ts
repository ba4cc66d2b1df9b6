/**
 * Finds process instances that repeat an activity quickly, without waiting for a timer, a message or a person. The engine itself
 * stops an endless loop only if it never waits (ADR 266), so it does not stop a loop that waits for a job in each round.
 */
import { BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { SUSPENDED_KEYS } from '../../entities/process-instances/suspension.js';
import { FAST_LOOP } from '../../limits.js';
import { ACTIVE } from '../../storage/states.js';
import { keyTextOf } from '../result-rows.js';
import {
  type ProblemGroup,
  problemGroupsQuery,
  type ProblemGroupsQuery,
  PROCESS_COLUMNS,
} from './problem-group.js';

export interface FastLoopsQuery extends ProblemGroupsQuery {
  readonly nowMs: number;
}

/** One process instance that is in a fast loop. */
export interface FastLoop extends ProblemGroup {
  readonly elementId: string;
  readonly elementName: string | null;
  readonly processInstanceKey: string;
}

const typesOf = (...types: readonly (typeof BPMN_ELEMENT_TYPES)[number][]) =>
  types.map((type) => BPMN_ELEMENT_TYPES.indexOf(type)).join();

/**
 * Selects the element instances that may be part of a fast loop. Only the most recently started active elements are examined,
 * because a fast loop starts new ones all the time. An element with an incident is skipped, because the incident has stopped the
 * loop.
 */
const CANDIDATES = `SELECT DISTINCT instance, scope, element FROM (
    SELECT instance, scope, element, type, incidents FROM elementInstances INDEXED BY runningElementInstancesByStart
    WHERE state = ${ACTIVE} AND startedMs > ?1 - ${FAST_LOOP.idleMs} ORDER BY startedMs DESC LIMIT ${FAST_LOOP.maxCandidates}) n
  WHERE incidents = 0 AND type <> ${typesOf('EVENT_SUB_PROCESS')} AND instance NOT IN ${SUSPENDED_KEYS} AND NOT EXISTS (
    SELECT 1 FROM elementInstances s WHERE s.key = n.scope AND s.type IN (${typesOf('MULTI_INSTANCE_BODY', 'AD_HOC_SUB_PROCESS')}))`;

/**
 * SQL for the start of a suspected loop. `c` is an element that may be repeating. The query counts back `FAST_LOOP.rounds`
 * instances of that element, and selects the key of the earliest one, or null if there are fewer.
 */
const FIRST_ROUND = `SELECT key FROM (
    SELECT key, element FROM elementInstances INDEXED BY elementInstancesByScope WHERE instance = c.instance AND scope IS c.scope
    ORDER BY key DESC LIMIT ${FAST_LOOP.rounds * FAST_LOOP.maxElementsPerRound})
  WHERE element = c.element ORDER BY key DESC LIMIT 1 OFFSET ${FAST_LOOP.rounds - 1}`;

/**
 * Returns SQL that counts the catch events, event-based gateways and user tasks that have waited in the scopes. Elements that
 * took no time are left out, because a link event is a catch event too but never waits.
 */
const waitsIn = (scopes: string) => `(SELECT count(*) FROM elementInstances INDEXED BY elementInstancesByScope
  WHERE instance = f.instance AND ${scopes} AND type IN (${typesOf('INTERMEDIATE_CATCH_EVENT', 'EVENT_BASED_GATEWAY', 'USER_TASK')})
  AND endedMs > startedMs)`;

const WAITS = `${waitsIn('scope IS f.scope AND key > f.key')} + ${waitsIn('scope >= f.key')}
  + (SELECT count(*) FROM (SELECT 1 FROM correlations WHERE instance = f.instance LIMIT ${FAST_LOOP.rounds}))`;

export const FAST_LOOPS = problemGroupsQuery<FastLoop, FastLoopsQuery>(
  (database, { nowMs, limit }, visible) =>
    database
      .prepare<Omit<FastLoop, 'processInstanceKey'> & { instance: number }>(
        `WITH rounds AS MATERIALIZED (SELECT (${FIRST_ROUND}) AS first FROM (${CANDIDATES}) c)
       SELECT ${PROCESS_COLUMNS}, elementId, e.name AS elementName, 1 AS count, min(f.startedMs) AS oldestMs, f.instance
       FROM rounds CROSS JOIN elementInstances f ON f.key = first CROSS JOIN elements e ON e.id = f.element
       CROSS JOIN definitions d ON d.key = e.definition CROSS JOIN processes p ON p.id = d.process
       WHERE f.startedMs > ?1 - ${FAST_LOOP.withinMs} AND ${WAITS} < ${FAST_LOOP.rounds / 2} AND ${visible.sql}
       GROUP BY f.instance LIMIT ?`,
      )
      .all(nowMs, ...visible.parameters, limit)
      .map(({ instance, ...loop }) => ({ ...loop, processInstanceKey: keyTextOf(instance) })),
);
