/** Filters rows by a variable or by a business value. */
import type { ValueFilter } from '@grevy/api';
import { isNotDropped } from '../entities/variables/row.js';
import { MAX_TRIED_ROWS } from '../limits.js';
import { type Filter, QueryError } from '../query.js';
import { IS_PASSED, IS_READ, isReadFrom } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { inAnyBlock } from '../storage/value-blocks.js';
import { indexedVariables, labelsWithValue, variablesWithValue } from './business-value.js';
import { areFew } from './count.js';
import { currentOwners, hasCurrentVariable, isListedOwner } from './current-variables.js';
import type { Condition } from './field.js';
import type { Searchable } from './searchable.js';
import { join, NEVER, not, tried } from './sql-conditions.js';
import { isAmongTasksWith, taskHasVariable } from './task-variable-filter.js';
import { idOfName, valueCondition } from './variable-value.js';

type VariableFilter = Extract<Filter, { kind: 'variable' }>;

const SCOPE = 'coalesce(scope, instance)';

function asksForAbsence({ comparison }: VariableFilter): boolean {
  return comparison.operator === '$exists' && !comparison.value;
}

/** A condition on `variables` for the variables of that name and value in any scope. Undefined if no variable can match. */
export function variablesLike(database: Database, filter: VariableFilter): Condition | undefined {
  if (asksForAbsence(filter)) return undefined;
  const { name, comparison } = filter;
  const id = idOfName(database, name);
  if (id === undefined) return undefined;
  const value = valueCondition(comparison);
  return { ...value, sql: `name = ${id} AND ${inAnyBlock(database).sql} AND ${value.sql}` };
}

/** Looks up the owners of the variables first if the variables are few. Otherwise each candidate is tried. */
export function variableCondition(
  database: Database,
  entity: Searchable,
  filter: VariableFilter,
  areLookedUp: boolean,
): Condition {
  const variablesOf = filter.isLocal === true ? entity.localVariablesOf : entity.variablesOf;
  if (variablesOf === undefined) throw new QueryError('There is no filter by variables here.');
  if (asksForAbsence(filter)) {
    const comparison = { operator: '$exists', value: true } as const;
    // Every candidate has to be read in any case, so a list of very many owners would save nothing.
    return not(variableCondition(database, entity, { ...filter, comparison }, false));
  }
  const variables = variablesLike(database, filter);
  if (variables === undefined) return NEVER;
  const isRare = !areLookedUp && areFew(database, 'variables', variables);
  const { sql, parameters } = variables;
  const candidate = `${entity.table}.${variablesOf.column}`;
  if (variablesOf.in === 'instance') {
    if (!areLookedUp && !isRare) return hasCurrentVariable(variables);
    const owners = currentOwners({ sql: `${IS_READ} AND ${sql}`, parameters });
    if (isRare) return isListedOwner(database, owners);
    return { sql: `${candidate} IN (${owners.sql})`, parameters };
  }
  if (variablesOf.in === 'scopes around a task') {
    return areLookedUp || isRare ? isAmongTasksWith(variables, filter) : taskHasVariable(variables, filter);
  }
  const existing = `${sql} AND ${isNotDropped('variables')}`;
  if (areLookedUp || isRare) {
    return {
      sql: `${candidate} IN (SELECT ${SCOPE} FROM variables WHERE ${IS_READ} AND ${existing})`,
      parameters,
    };
  }
  const ofCandidate = `instance = ${entity.table}.${variablesOf.instance} AND ${SCOPE} = ${candidate}`;
  return tried(
    `variables INDEXED BY variablesByInstance WHERE ${isReadFrom('variables')} AND ${ofCandidate} AND ${existing}`,
    parameters,
  );
}

/** As for a variable, the instances that have the value are looked up first if they are few. */
export function businessValueCondition(
  database: Database,
  { table }: Searchable,
  filter: ValueFilter,
  areLookedUp: boolean,
): Condition {
  if (table !== 'processInstances') throw new QueryError('There is no filter by values here.');
  const isPossible = ({ sql }: Condition) => sql !== NEVER.sql;
  const { businessId, tags } = labelsWithValue(filter);
  const variables = variablesWithValue(database, filter).filter(isPossible);
  const listed = variables.map((each) => (areLookedUp ? undefined : fewVariables(database, each)));
  const unlisted = variables.filter((_, index) => listed[index] === undefined);
  const isRare = () =>
    (!isPossible(businessId) || areFew(database, table, businessId)) &&
    unlisted.every((each) => areFew(database, 'variables', each));
  if (!areLookedUp && !isRare()) return triedValue(database, filter);
  const labeled = [
    { from: `${table} WHERE ${IS_READ}`, ...businessId },
    { from: `${table} INDEXED BY taggedInstances WHERE ${IS_PASSED}`, ...tags },
  ].filter(isPossible);
  const listedKeys = JSON.stringify(listed.flatMap((keys) => keys ?? []));
  const owners = [
    ...labeled.map(({ from, sql, parameters }) => ({
      sql: `SELECT key FROM ${from} AND ${sql}`,
      parameters,
    })),
    currentOwners({ sql: 'key IN (SELECT value FROM json_each(?))', parameters: [listedKeys] }),
    ...unlisted.map((each) =>
      currentOwners({ ...each, sql: `${IS_READ} AND ${each.sql}` }, indexedVariables(each)),
    ),
  ];
  return {
    sql: `${table}.key IN (${owners.map(({ sql }) => sql).join(' UNION ALL ')})`,
    parameters: owners.flatMap(({ parameters }) => parameters),
  };
}

/** Tries each process instance for a business value. */
export function triedValue(database: Database, filter: ValueFilter): Condition {
  const { businessId, tags } = labelsWithValue(filter);
  return join([businessId, tags, hasCurrentVariable(join(variablesWithValue(database, filter), 'OR'))], 'OR');
}

/**
 * The keys of the matching variables, if the index alone finds them and they are few. One pass over the index is faster than
 * trying rows.
 */
function fewVariables(database: Database, variable: Condition): readonly number[] | undefined {
  if (variable.readsValue === true) return undefined;
  const found = database
    .prepare<{ key: number }>(
      `SELECT key FROM ${indexedVariables(variable)} WHERE ${IS_PASSED} AND ${variable.sql} LIMIT ?`,
    )
    .all(...variable.parameters, MAX_TRIED_ROWS + 1);
  return found.length > MAX_TRIED_ROWS ? undefined : found.map(({ key }) => key);
}
