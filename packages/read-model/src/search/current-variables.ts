/**
 * Defines the variables that a filter for process instances matches: those that an instance has now, or had at its end (ADR 189).
 * The table `variables` also keeps the local variables of ended elements, which often are outdated copies.
 */
import { COMMAND_RESULTS } from '../entities/commands/row.js';
import { isNotDropped } from '../entities/variables/row.js';
import { IS_PASSED, isReadFrom } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE, TERMINATED } from '../storage/states.js';
import {
  MEMBERS,
  rowsByInstance,
  rowsByValue,
  selectMembers,
  selectMembersByValue,
  unionOf,
} from '../storage/variables/relations.js';
import type { Condition } from './field.js';
import { NEVER, tried } from './sql-conditions.js';

/** The position of the command that has canceled the process instance `ended` or its root; null if there was none. */
const CANCEL_POSITION = `(
  SELECT min(position) FROM commands INDEXED BY commandsByInstance
  WHERE instance = coalesce(ended.root, ended.key) AND intent = 'CANCEL' AND result = ${COMMAND_RESULTS.indexOf('DONE')}
  AND position < ended.until)`;

/**
 * SQL for the log position at which the termination of the process instance `ended` began. Imported history and history from
 * older releases lack that position. For those, the position of the CANCEL command is used, or null if there was none.
 */
const TERMINATION_POSITION = `coalesce(
  (SELECT commandPosition FROM instanceTerminations WHERE instance = ended.key), ${CANCEL_POSITION})`;

const LAST_START_POSITION = `(
  SELECT since FROM elementInstances newest
  WHERE newest.instance = ended.key AND newest.scope IS NULL ORDER BY newest.key DESC LIMIT 1)`;

/**
 * An SQL condition: whether the element instance `holder` was terminated together with its process instance, and not earlier. It
 * must have ended after the command that terminated the process instance. If that command is unknown, both must have the same end
 * time. In addition, no top-level element may have started after `holder` ended.
 */
const ENDED_WITH_INSTANCE = `holder.state = ${TERMINATED} AND NOT holder.isOutcomeUnknown AND EXISTS (
  SELECT 1 FROM processInstances ended WHERE ended.key = holder.instance AND ended.state = ${TERMINATED}
  AND coalesce(holder.until > ${TERMINATION_POSITION}, holder.endedMs = ended.endedMs) AND holder.until > ${LAST_START_POSITION})`;

const IS_IN_CURRENT_SCOPE = `${isNotDropped('variables')} AND (variables.scope IS NULL OR EXISTS (
  SELECT 1 FROM elementInstances holder
  WHERE ${isReadFrom('holder')} AND holder.key = variables.scope
  AND (holder.state = ${ACTIVE} OR (${ENDED_WITH_INSTANCE}))))`;

/** Returns the condition that the process instance itself has a variable `own` with the name of the local variable `found`. */
export function hasOwnVariable(condition = 'true'): string {
  const existsIn = (from: string) => `EXISTS (SELECT 1 FROM ${from}
    WHERE ${isReadFrom('own')} AND own.instance = found.instance AND own.name = found.localName AND own.scope IS NULL
    AND ${isNotDropped('own')} AND ${condition})`;
  return `(${existsIn(`${MEMBERS} own`)} OR ${existsIn(rowsByInstance('own'))})`;
}

/** The condition that a row of `variables` is current, by the same rule as `currentOwners`. */
export const IS_CURRENT_VARIABLE = `(${IS_IN_CURRENT_SCOPE} AND (variables.scope IS NULL OR NOT EXISTS (
  SELECT 1 FROM (SELECT variables.instance AS instance, variables.name AS localName) found WHERE ${hasOwnVariable()})))`;

/**
 * Returns SQL that selects the keys of the process instances with a matching variable, as the column `instance` and possibly with
 * duplicates. A local variable counts while its element is active, unless the process instance itself has a variable of that
 * name.
 * @param variables the SQL that follows FROM, which ends with a WHERE clause
 */
export function currentOwners(variables: Condition): Condition {
  // DISTINCT merges the equally named local variables of a multi-instance activity. Without it, the NOT EXISTS below would scan
  // the instance's variables once for each iteration.
  const found = `SELECT DISTINCT instance, iif(scope IS NULL, NULL, name) AS localName FROM ${variables.sql}
    AND ${IS_IN_CURRENT_SCOPE}`;
  return {
    sql: `SELECT instance FROM (${found}) found WHERE localName IS NULL OR NOT ${hasOwnVariable()}`,
    parameters: variables.parameters,
  };
}

/** Like `currentOwners`, for the variables that meet a condition, in the order in which the indexes of values have them. */
export function ownersByValue(variable: Condition): Condition {
  const rows = { ...variable, sql: `${rowsByValue(variable)} WHERE ${IS_PASSED} AND ${variable.sql}` };
  return unionOf(currentOwners(rows), selectMembersByValue('instance', variable));
}

/**
 * Runs a query that `currentOwners` has built, and returns an SQL condition that lists the instance keys found. Embedding the
 * query as a subquery instead would be many times slower for a filter with hundreds of conditions.
 */
export function isListedOwner(database: Database, { sql, parameters }: Condition): Condition {
  const keys = database
    .prepare<{ instance: number }>(sql)
    .all(...parameters)
    .map(({ instance }) => instance);
  if (keys.length === 0) return NEVER;
  return {
    sql: 'processInstances.key IN (SELECT value FROM json_each(?))',
    parameters: [JSON.stringify(keys)],
  };
}

/**
 * Returns an SQL condition that tests whether a row of `processInstances` has a matching variable. Only variables that the
 * instance has now, or had at its end, are considered.
 */
export function hasCurrentVariable({ sql, parameters, isBroad = false }: Condition): Condition {
  if (sql === NEVER.sql) return NEVER;
  const ofInstance = `${isReadFrom('variables')} AND instance = processInstances.key AND ${sql}`;
  const owners = unionOf(
    selectMembers('instance', { sql: ofInstance, parameters }),
    currentOwners({ sql: `${rowsByInstance()} WHERE ${ofInstance}`, parameters }),
  );
  return { ...tried(`(${owners.sql})`, owners.parameters), isBroad };
}
