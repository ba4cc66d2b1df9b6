/**
 * Derives the state SUSPENDED of process instances from a separate table (ADR 221). The column `state` stays ACTIVE, so that
 * indexes, retention and restoring treat a suspended instance like any other running instance.
 */
import type { Comparison } from '@grevy/api';
import { PROCESS_INSTANCE_STATES } from '@grevy/api';
import { JOB_LISTENER_EVENT_TYPES } from '@grevy/protocol';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Tables } from '../../projection/tables.js';
import { compare, matchesConstant } from '../../search/field-condition.js';
import { type Condition, date, enumeration, type Field } from '../../search/field.js';
import type { LookUp } from '../../search/searchable.js';
import { join } from '../../search/sql-conditions.js';
import { ACTIVE, COMPLETED, COUNTED_STATE, TERMINATED, WITH_INCIDENT } from '../../storage/states.js';

type State = (typeof PROCESS_INSTANCE_STATES)[number];

/** SQL for the keys of the suspended instances. */
export const SUSPENDED_KEYS = '(SELECT instance FROM suspendedInstances)';

const CANCEL_LISTENERS = (['CANCELING', 'CANCEL'] as const).map((type) =>
  JOB_LISTENER_EVENT_TYPES.indexOf(type),
);

/**
 * The condition for a job that no suspension blocks. A cancellation runs its listeners in a suspended instance too (spec 36 §2).
 */
export const IS_UNSUSPENDED_JOB = `(instance NOT IN ${SUSPENDED_KEYS} OR listenerEventType IN (${CANCEL_LISTENERS.join()})
  AND instance IN (SELECT instance FROM instanceTerminations))`;

const IS_SUSPENDED = `processInstances.key IN ${SUSPENDED_KEYS}`;

const CONDITIONS: Readonly<Record<State, string>> = {
  ACTIVE: `(state = ${ACTIVE} AND NOT ${IS_SUSPENDED})`,
  COMPLETED: `state = ${COMPLETED}`,
  SUSPENDED: IS_SUSPENDED,
  TERMINATED: `state = ${TERMINATED}`,
};

const numberOf = (state: State) => PROCESS_INSTANCE_STATES.indexOf(state);

/**
 * Returns SQL for the index of a row's state in `PROCESS_INSTANCE_STATES`. The row may be an instance or a counter of instances.
 */
function stateNumber(isSuspended: string): string {
  return `CASE WHEN state = ${COMPLETED} THEN ${numberOf('COMPLETED')} WHEN state = ${TERMINATED} THEN ${numberOf('TERMINATED')}
    WHEN ${isSuspended} THEN ${numberOf('SUSPENDED')} ELSE ${numberOf('ACTIVE')} END`;
}

const STATE_OF_ROW = `(${stateNumber(IS_SUSPENDED)})`;

export const INSTANCE_STATE = {
  ...enumeration(STATE_OF_ROW, PROCESS_INSTANCE_STATES),
  source: STATE_OF_ROW,
  groupCondition: (number) => CONDITIONS[PROCESS_INSTANCE_STATES[number] ?? 'ACTIVE'],
  compared: stateCondition,
} satisfies Field;

/**
 * Builds the SQL condition for a filter on the state of process instances. It is an OR of terms, each of which can use a partial
 * index.
 */
function stateCondition(comparison: Comparison): Condition {
  const states = PROCESS_INSTANCE_STATES.filter((state) => matchesConstant(state, comparison));
  const ended = states.filter((state) => state === 'COMPLETED' || state === 'TERMINATED');
  const running = states.filter((state) => state === 'ACTIVE' || state === 'SUSPENDED');
  const parts = [
    ...(running.length === 2 ? [`state = ${ACTIVE}`] : running.map((state) => CONDITIONS[state])),
    ...(ended.length === 2 ? [`state <> ${ACTIVE}`] : ended.map((state) => CONDITIONS[state])),
  ];
  const condition = join(
    parts.map((sql) => ({ sql, parameters: [] })),
    'OR',
  );
  return { ...condition, subset: running.length > 0 && ended.length === 0 ? 'active' : undefined };
}

/**
 * Turns a filter for a missing end date into a condition on the state. The index of end dates would find the running instances
 * too, but in no useful order, so each page would have to sort them all.
 */
export const endDateCondition: LookUp = (_database, { operator, value }) =>
  operator === '$exists' && !value
    ? stateCondition({ operator: '$in', value: ['ACTIVE', 'SUSPENDED'] })
    : undefined;

export const SUSPENDED_DATE = date(
  '(SELECT suspendedMs FROM suspendedInstances WHERE instance = processInstances.key)',
);

/**
 * Builds the condition for a filter on the suspension date, which needs to search only the few suspended instances. Returns
 * undefined if the filter also matches instances that have no suspension date.
 */
export const suspendedDateCondition: LookUp = (database, comparison) => {
  if (matchesConstant(null, comparison)) return undefined;
  const { sql, parameters } = compare(database, date('suspendedMs'), 'suspendedDate', comparison);
  return {
    sql: `processInstances.key IN (SELECT instance FROM suspendedInstances WHERE ${sql})`,
    parameters,
  };
};

/** The rows of `instanceCounts`, with the suspended instances moved into rows of their own. */
export const COUNTS_WITH_SUSPENDED = `
  SELECT definition, state, 0 AS isSuspended, n FROM instanceCounts
  UNION ALL SELECT definition, state, isSuspended, iif(isSuspended, n, -n) FROM (
    SELECT definition, ${COUNTED_STATE} AS state, count(*) AS n
    FROM suspendedInstances CROSS JOIN processInstances ON key = instance GROUP BY 1, 2
  ) CROSS JOIN (SELECT 0 AS isSuspended UNION ALL SELECT 1)`;

export const COUNTED_INSTANCE_STATE = enumeration(`(${stateNumber('isSuspended')})`, PROCESS_INSTANCE_STATES);

/** For each definition, how many suspended instances have no incident and how many have one. */
export const SUSPENDED_BY_DEFINITION = `
  SELECT definition, sum(${COUNTED_STATE} = ${ACTIVE}) AS fine, sum(${COUNTED_STATE} = ${WITH_INCIDENT}) AS troubled
  FROM suspendedInstances CROSS JOIN processInstances ON key = instance GROUP BY 1`;

export function applySuspension(
  tables: Tables,
  { key, intent, value, timestamp }: ProjectedEvent<'PROCESS_INSTANCE_SUSPENSION'>,
): void {
  if (intent !== 'SUSPENDED' && intent !== 'RESUMED') return;
  tables.changes.touch(key, value.processDefinitionKey);
  tables.noted.change('processInstances', key);
  if (intent === 'SUSPENDED') return keepSuspension(tables, key, timestamp, value.actor);
  tables.statements.add(
    `INSERT OR REPLACE INTO endedSuspensions (instance, suspendedMs, resumedMs)
     SELECT instance, suspendedMs, ?2 FROM suspendedInstances WHERE instance = ?1`,
    key,
    timestamp,
  );
  forgetSuspension(tables, key);
}

/**
 * Records that an instance is suspended.
 * @param actor the user or client that suspended it, or an empty string without authentication
 */
export function keepSuspension(
  { statements }: Tables,
  processInstanceKey: number,
  suspendedMs: number,
  actor: string,
): void {
  statements.add(
    'INSERT OR REPLACE INTO suspendedInstances (instance, suspendedMs, suspendedBy) VALUES (?, ?, ?)',
    processInstanceKey,
    suspendedMs,
    actor || null,
  );
}

export function forgetSuspension({ statements }: Tables, processInstanceKey: number): void {
  statements.add('DELETE FROM suspendedInstances WHERE instance = ?', processInstanceKey);
}
