/** Filters of the API as SQL. Values are always parameters, but for numbers that partial indexes must see. */
import type { ValueFilter } from '@grevy/api';
import { like } from '@grevy/api/compared-values';
import { keyFromText } from '@grevy/protocol';
import { MAX_TRIED_ROWS } from '../limits.js';
import { type Comparison, type Filter, type Json, QueryError } from '../query.js';
import { IS_PASSED, IS_READ, isReadFrom, LongSearch, readingAtMost } from '../storage/long-search.js';
import type { Database, SqlValue } from '../storage/sqlite.js';
import { indexedVariables, labelsWithValue, variablesWithValue } from './business-value.js';
import {
  currentOwners,
  hasCurrentVariable,
  isAmongTasksWith,
  isListedOwner,
  taskHasCurrentVariable,
} from './current-variables.js';
import { type Field, type Reference, type Source, text, valueOf } from './field.js';
import { globOf } from './pattern.js';
import type { Condition, RelatedField, Searchable } from './searchable.js';
import { ALWAYS, isAmong, join, NEVER, not, TRIED } from './sql-conditions.js';
import { idOfName, isInIndexOfValues, valueCondition } from './variable-value.js';

/** Rows of another table that stand in the condition one by one; of more, the other table is asked. */
const MAX_LISTED = 50;

/**
 * @param areLookedUp whether variables and other related rows are found first, and by them those who have them, however many
 *   they are. Else that is so where they are few; where they are many, each row is tried.
 */
export function conditionOf(
  database: Database,
  entity: Searchable,
  filter: Filter,
  areLookedUp: boolean,
): Condition {
  switch (filter.kind) {
    case 'all':
      return allOf(database, entity, filter.filters, areLookedUp);
    case 'any':
      return join(
        filter.filters.map((part) => conditionOf(database, entity, part, areLookedUp)),
        'OR',
      );
    case 'variable':
      return variableCondition(database, entity, filter, areLookedUp);
    case 'value':
      return businessValueCondition(database, entity, filter, areLookedUp);
    case 'field':
      return allOf(database, entity, [filter], areLookedUp);
  }
}

/** Whether each row is tried by what it has to do with. */
export function triesRows({ sql }: Condition): boolean {
  return sql.includes(TRIED);
}

function allOf(
  database: Database,
  entity: Searchable,
  filters: readonly Filter[],
  areLookedUp: boolean,
): Condition {
  const conditions: Condition[] = [];
  const related = new Map<string, RelatedComparison[]>();
  for (const filter of filters) {
    if (filter.kind !== 'field') {
      conditions.push(conditionOf(database, entity, filter, areLookedUp));
      continue;
    }
    const { field: name, comparison } = filter;
    const to = entity.related?.[name];
    if (to === undefined) {
      const lookedUp = entity.lookUps?.[name]?.(database, comparison, filters);
      conditions.push(lookedUp ?? fieldCondition(database, entity, name, comparison));
    } else {
      const field = to.narrowed?.(filters) ?? to.field;
      related.set(to.table, [...(related.get(to.table) ?? []), { to, field, name, comparison }]);
    }
  }
  for (const group of related.values())
    conditions.push(...relatedConditions(database, entity, group, areLookedUp));
  return join(conditions, 'AND');
}

interface RelatedComparison {
  readonly to: RelatedField;
  readonly field: Field;
  readonly name: string;
  readonly comparison: Comparison;
}

/**
 * The comparisons of one related table hold for one and the same of its rows. If all of them are negative, no related row may
 * have any of the values, which is also true where there is no related row at all.
 */
function relatedConditions(
  database: Database,
  entity: Searchable,
  group: readonly RelatedComparison[],
  areLookedUp: boolean,
): readonly Condition[] {
  const conditionOn = ({ field, name, comparison }: RelatedComparison) =>
    compare(database, field, name, comparison);
  const excluded = group.flatMap((each) => {
    const comparison = each.to.isQualifier === true ? undefined : excludedBy(each.comparison);
    return comparison === undefined ? [] : [{ ...each, comparison }];
  });
  if (excluded.length === group.length) {
    // Every candidate has to be read in any case, so a list of very many owners would save nothing.
    return excluded.map((each) =>
      not(relatedCondition(database, entity, each.to, [conditionOn(each)], false)),
    );
  }
  const [first] = group;
  return first === undefined
    ? []
    : [relatedCondition(database, entity, first.to, group.map(conditionOn), areLookedUp)];
}

/** The values that a negative comparison excludes; undefined for a positive one. */
function excludedBy({ operator, value }: Comparison): Comparison | undefined {
  if (operator === '$neq') return { operator: '$eq', value };
  if (operator === '$notIn') return { operator: '$in', value };
  return value === false && (operator === '$exists' || operator === '$eq')
    ? { operator, value: true }
    : undefined;
}

function fieldCondition(
  database: Database,
  entity: Searchable,
  name: string,
  comparison: Comparison,
): Condition {
  const special = entity.special?.[name];
  if (special !== undefined) {
    if (comparison.operator !== '$eq') throw new QueryError(`The filter '${name}' takes one value only.`);
    return special(comparison.value);
  }
  const list = entity.lists?.[name];
  if (list !== undefined) return listCondition(list, name, comparison);
  const field = entity.fields[name] ?? entity.hidden?.[name];
  if (field !== undefined) return compare(database, field, name, comparison, entity.table);
  if (name in entity.constants) return compareConstant(entity.constants[name] ?? null, comparison);
  throw new QueryError(`There is no filter field '${name}'.`);
}

function compare(
  database: Database,
  field: Field,
  name: string,
  comparison: Comparison,
  table?: string,
): Condition {
  const condition = (expression: string) => compareValue(expression, field, name, comparison);
  return within(database, field.source, condition, table);
}

/**
 * A condition on a referred table becomes one on the column that refers to it, with as few numbers as possible.
 * Columns refer to rows that are there.
 * @param table whose rows it is for, if these may be tried one after the other
 */
export function within(
  database: Database,
  source: Source,
  condition: (expression: string) => Condition,
  table?: string,
): Condition {
  if (typeof source === 'string') return condition(source);
  if (source.isOptional === true) return withinOptional(database, source, condition);
  if (table !== undefined && holdsForMost(database, source, condition))
    return condition(valueOf(source, table));
  const inner = within(database, source.of, condition);
  if (inner.sql === ALWAYS.sql || holdsForAll(database, source, inner)) return ALWAYS;
  const sql = `SELECT ${source.key} AS key FROM ${source.table} WHERE ${IS_READ} AND ${inner.sql}`;
  const keys = database.prepare<{ key: number }>(`${sql} LIMIT ${MAX_LISTED + 1}`).all(...inner.parameters);
  const [first] = keys;
  if (first === undefined) return NEVER;
  if (keys.length === 1) return { sql: `${source.column} = ${first.key}`, parameters: [] };
  if (keys.length > MAX_LISTED) {
    // A list of all that it holds for would be made anew for each search: too long for very many instances.
    return source.table === 'processInstances' && !areFew(database, source.table, inner)
      ? {
          sql: `EXISTS (${sql} AND ${source.table}.${source.key} = ${source.column})`,
          parameters: inner.parameters,
        }
      : { sql: `${source.column} IN (${sql})`, parameters: inner.parameters };
  }
  return { sql: `${source.column} IN (${keys.map((row) => row.key).join(', ')})`, parameters: [] };
}

function withinOptional(
  database: Database,
  { isOptional: _isOptional, ...source }: Reference,
  condition: (expression: string) => Condition,
): Condition {
  const ofReferred = within(database, source, condition);
  const { sql, parameters } = condition('NULL');
  const holdsForNull = database.prepare(`SELECT 1 WHERE ${sql}`).get(...parameters) !== undefined;
  return holdsForNull
    ? join([{ sql: `${source.column} IS NULL`, parameters: [] }, ofReferred], 'OR')
    : join([{ sql: `${source.column} IS NOT NULL`, parameters: [] }, ofReferred], 'AND');
}

/** What holds for most processes holds for most rows, too: a page is found sooner in the order of the list than by an index. */
function holdsForMost(
  database: Database,
  { table, of }: Reference,
  condition: (expression: string) => Condition,
): boolean {
  if (typeof of !== 'string') return holdsForMost(database, of, condition);
  if (table !== 'processes') return false;
  const { sql, parameters } = condition(of);
  const row = database
    .prepare<{ n: number | null; total: number }>(`SELECT sum(${sql}) AS n, count(*) AS total FROM processes`)
    .get(...parameters);
  const [n, total] = [row?.n ?? 0, row?.total ?? 0];
  return n < total && 2 * n > total;
}

/** Mostly there is one tenant, or one process: then no row has to be looked at. */
function holdsForAll(database: Database, { table }: Reference, { sql, parameters }: Condition): boolean {
  if (table !== 'processes') return false;
  return (
    database.prepare(`SELECT 1 FROM ${table} WHERE NOT (${sql}) LIMIT 1`).get(...parameters) === undefined
  );
}

function compareValue(expression: string, field: Field, name: string, comparison: Comparison): Condition {
  if (field.compared !== undefined) return field.compared(comparison);
  const convert = (value: string | number | boolean) => field.toSql(value, name);
  switch (comparison.operator) {
    case '$exists':
      return { sql: `${expression} IS ${comparison.value ? 'NOT NULL' : 'NULL'}`, parameters: [] };
    case '$like':
      return likeCondition(expression, field, comparison.value);
    case '$in':
    case '$notIn': {
      const values = comparison.value.map(convert).filter((value) => value !== undefined);
      // The numbers of an enumeration stand in the query, so that partial indexes are found.
      const isIn =
        field.names === undefined
          ? isAmong(expression, values)
          : { sql: `${expression} IN (${[...new Set(values)].join(', ')})`, parameters: [] };
      if (comparison.operator === '$in') return withImplied(isIn, field, values);
      return join([{ sql: `${expression} IS NULL`, parameters: [] }, not(isIn)], 'OR');
    }
    default: {
      const value = convert(comparison.value);
      if (value === undefined) return comparison.operator === '$neq' ? ALWAYS : NEVER;
      // The planner finds a partial index only by the very condition of the index.
      if (field.isBoolean === true) {
        const isWanted = (value === 1) === (comparison.operator === '$eq');
        return { sql: isWanted ? expression : `NOT (${expression})`, parameters: [] };
      }
      if (comparison.operator === '$eq' && field.equals !== undefined) return field.equals(value);
      const { sql, parameters } = literal(field, value);
      const implied = comparison.operator === '$eq' ? field.implied?.(value) : undefined;
      if (implied !== undefined) return { sql: `(${expression} = ${sql} AND ${implied})`, parameters };
      return { sql: `${expression} ${OPERATORS[comparison.operator]} ${sql}`, parameters };
    }
  }
}

/** Adds what all of the values imply. */
function withImplied(condition: Condition, { implied }: Field, values: readonly SqlValue[]): Condition {
  const [sql, ...others] = new Set(implied === undefined ? [] : values.map(implied));
  return sql === undefined || others.length > 0
    ? condition
    : join([condition, { sql, parameters: [] }], 'AND');
}

const OPERATORS = { $eq: '=', $neq: 'IS NOT', $gt: '>', $gte: '>=', $lt: '<', $lte: '<=' } as const;

function literal(field: Field, value: SqlValue): Condition {
  return field.names !== undefined && typeof value === 'number'
    ? { sql: String(value), parameters: [] }
    : { sql: '?', parameters: [value] };
}

function likeCondition(expression: string, field: Field, pattern: string): Condition {
  if (field.names === undefined) return { sql: `${expression} GLOB ?`, parameters: [globOf(pattern)] };
  const matches = like(pattern);
  const numbers = field.names.flatMap((name, index) => (matches(name) ? [index] : []));
  return { sql: `${expression} IN (${numbers.join(', ')})`, parameters: [] };
}

/** Holds for one of the texts of a JSON list, or for all where they must not be something. */
function listCondition(list: string, name: string, comparison: Comparison): Condition {
  const some = (wanted?: Comparison): Condition => {
    const { sql, parameters } =
      wanted === undefined ? ALWAYS : compareValue('value', text('value'), name, wanted);
    return { sql: `EXISTS (SELECT 1 FROM json_each(${list}) WHERE ${sql})`, parameters };
  };
  const none = (wanted?: Comparison): Condition => {
    const { sql, parameters } = some(wanted);
    return { sql: `NOT ${sql}`, parameters };
  };
  switch (comparison.operator) {
    case '$exists':
      return comparison.value ? some() : none();
    case '$neq':
      return none({ operator: '$eq', value: comparison.value });
    case '$notIn':
      return none({ operator: '$in', value: comparison.value });
    case '$eq':
      return join([mentions(list, comparison.value), some(comparison)], 'AND');
    case '$in': {
      const { value: values } = comparison;
      if (values.length > MAX_LISTED) return some(comparison);
      return join(
        [
          join(
            values.map((value) => mentions(list, value)),
            'OR',
          ),
          some(comparison),
        ],
        'AND',
      );
    }
    default:
      return some(comparison);
  }
}

/** Rules out most lists several times faster than reading them as JSON does. */
function mentions(list: string, item: Json): Condition {
  return { sql: `instr(${list}, ?) > 0`, parameters: [JSON.stringify(String(item))] };
}

/** What all rows have is compared here. */
function compareConstant(constant: Json, comparison: Comparison): Condition {
  switch (comparison.operator) {
    case '$exists':
      return (constant !== null) === comparison.value ? ALWAYS : NEVER;
    case '$eq':
      return constant === comparison.value ? ALWAYS : NEVER;
    case '$neq':
      return constant === comparison.value ? NEVER : ALWAYS;
    case '$in':
      return comparison.value.some((value) => value === constant) ? ALWAYS : NEVER;
    case '$notIn':
      return comparison.value.some((value) => value === constant) ? NEVER : ALWAYS;
    case '$like':
      return typeof constant === 'string' && like(comparison.value)(constant) ? ALWAYS : NEVER;
    default: {
      const difference = typeof constant === 'number' ? constant - Number(comparison.value) : NaN;
      const holds = {
        $gt: difference > 0,
        $gte: difference >= 0,
        $lt: difference < 0,
        $lte: difference <= 0,
      };
      return holds[comparison.operator] ? ALWAYS : NEVER;
    }
  }
}

/** Few rows are running or have an incident, so those are looked up first, as few of others are; else each candidate is tried. */
function relatedCondition(
  database: Database,
  entity: Searchable,
  to: RelatedField,
  conditions: readonly Condition[],
  areLookedUp: boolean,
): Condition {
  const { table, owner, only, index } = to;
  const all = join([...(only === undefined ? [] : [{ sql: only, parameters: [] }]), ...conditions], 'AND');
  // Another index would lead to the rows of all others, too.
  const byOwner = index === undefined ? '' : ` INDEXED BY ${index}`;
  const hasIndex = /\bstate = 0\b|\bincidents > 0\b/.test(all.sql) && !all.sql.includes('NOT (incidents');
  return {
    sql:
      areLookedUp || hasIndex || areFew(database, table, all)
        ? `${entity.table}.key IN (SELECT ${owner} FROM ${table} WHERE ${IS_READ} AND ${all.sql})`
        : `${TRIED} ${table}${byOwner} WHERE ${isReadFrom(table)} AND ${table}.${owner} = ${entity.table}.key AND ${all.sql})`,
    parameters: all.parameters,
  };
}

/** Whether all of them are found in few rows. */
export function areFew(database: Database, table: string, { sql, parameters }: Condition): boolean {
  const count = database.prepare(`SELECT count(*) FROM ${table} WHERE ${IS_READ} AND ${sql}`);
  try {
    readingAtMost(MAX_TRIED_ROWS, () => count.get(...parameters));
    return true;
  } catch (error) {
    if (!(error instanceof LongSearch)) throw error;
    return false;
  }
}

type VariableFilter = Extract<Filter, { kind: 'variable' }>;

const SCOPE = 'coalesce(scope, instance)';

function asksForAbsence({ comparison }: VariableFilter): boolean {
  return comparison.operator === '$exists' && !comparison.value;
}

/** The variables of that name and value in any scope, behind `FROM variables WHERE`; undefined if there can be none. */
export function variablesLike(database: Database, filter: VariableFilter): Condition | undefined {
  if (asksForAbsence(filter)) return undefined;
  const { name, comparison } = filter;
  const id = idOfName(database, name);
  if (id === undefined) return undefined;
  const { sql, parameters } = valueCondition(comparison);
  return { sql: `name = ${id} AND ${sql}`, parameters };
}

/** Those who have the variables are looked up first if they are few; else each candidate is tried. */
function variableCondition(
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
    return areLookedUp || isRare ? isAmongTasksWith(variables) : taskHasCurrentVariable(variables);
  }
  if (areLookedUp || isRare) {
    return {
      sql: `${candidate} IN (SELECT ${SCOPE} FROM variables WHERE ${IS_READ} AND ${sql})`,
      parameters,
    };
  }
  const ofCandidate = `instance = ${entity.table}.${variablesOf.instance} AND ${SCOPE} = ${candidate}`;
  return {
    sql: `${TRIED} variables INDEXED BY variablesByInstance WHERE ${isReadFrom('variables')} AND ${ofCandidate} AND ${sql})`,
    parameters,
  };
}

/** As for a variable, the instances that have the value are looked up first if they are few. */
function businessValueCondition(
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

/** The keys of such variables, if the index alone finds them and they are few: one pass is quicker than trying rows. */
function fewVariables(database: Database, variable: Condition): readonly number[] | undefined {
  if (!isInIndexOfValues(variable)) return undefined;
  const found = database
    .prepare<{ key: number }>(
      `SELECT key FROM ${indexedVariables(variable)} WHERE ${IS_PASSED} AND ${variable.sql} LIMIT ?`,
    )
    .all(...variable.parameters, MAX_TRIED_ROWS + 1);
  return found.length > MAX_TRIED_ROWS ? undefined : found.map(({ key }) => key);
}

/** A key from a special filter, as a number that can stand in SQL. */
export function keyLiteral(value: Json): string {
  return String(keyFromText(String(value)) ?? -1);
}
