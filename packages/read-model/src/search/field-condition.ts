/** Turns the comparison of one field into SQL. Values are parameters, except for the numbers that a partial index must see. */
import { like } from '@grevy/api/compared-values';
import { type Comparison, type Json, QueryError } from '../query.js';
import { SAMPLE_INTERRUPTION } from '../storage/interruption.js';
import type { Database, SqlValue } from '../storage/sqlite.js';
import { type Condition, type Field, text } from './field.js';
import { mayContain, patternCondition } from './pattern.js';
import { MAX_LISTED, within } from './referred-rows.js';
import type { Searchable } from './searchable.js';
import { ALWAYS, isAmong, join, NEVER, not } from './sql-conditions.js';

export function fieldCondition(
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
  const map = Object.entries(entity.maps ?? {}).find(([prefix]) => name.startsWith(`${prefix}.`));
  if (map !== undefined) return entryCondition(map[1], name.slice(map[0].length + 1), comparison);
  throw new QueryError(`There is no filter field '${name}'.`);
}

export function compare(
  database: Database,
  field: Field,
  name: string,
  comparison: Comparison,
  table?: string,
): Condition {
  const condition = (expression: string) =>
    field.compared?.(comparison, database, name) ?? compareValue(expression, field, name, comparison);
  return within(database, field.source, condition, table);
}

function compareValue(expression: string, field: Field, name: string, comparison: Comparison): Condition {
  const convert = (value: string | number | boolean) => field.toSql(value, name);
  switch (comparison.operator) {
    case '$exists':
      return { sql: `${expression} IS ${comparison.value ? 'NOT NULL' : 'NULL'}`, parameters: [] };
    case '$like':
      return likeCondition(expression, field, comparison.value);
    case '$in':
    case '$notIn': {
      const values = comparison.value.map(convert).filter((value) => value !== undefined);
      // The numbers of an enumeration are written into the SQL, so that SQLite finds partial indexes.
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
      // A boolean field is tested directly, without `= ?`, because SQLite uses a partial index only if the query has exactly the
      // condition of that index.
      if (field.isBoolean === true) {
        const isWanted = (value === 1) === (comparison.operator === '$eq');
        return isWanted
          ? { sql: expression, parameters: [], subset: field.subsetOf?.(1) }
          : { sql: `NOT (${expression})`, parameters: [] };
      }
      if (comparison.operator === '$eq' && field.equals !== undefined) return field.equals(value);
      const { sql, parameters } = literal(field, value);
      const implied = comparison.operator === '$eq' ? field.implied?.(value) : undefined;
      const subset = comparison.operator === '$eq' ? field.subsetOf?.(value) : undefined;
      if (implied !== undefined)
        return { sql: `(${expression} = ${sql} AND ${implied})`, parameters, subset };
      return { sql: `${expression} ${OPERATORS[comparison.operator]} ${sql}`, parameters, subset };
    }
  }
}

/**
 * Adds the field's `implied` condition, which lets SQLite use a partial index. It is added only if it is the same for all the
 * values.
 */
function withImplied(
  condition: Condition,
  { implied, subsetOf }: Field,
  values: readonly SqlValue[],
): Condition {
  const [sql, ...others] = new Set(implied === undefined ? [] : values.map(implied));
  if (sql === undefined || others.length > 0) return condition;
  const subset = values.every((value) => subsetOf?.(value) === 'open') ? 'open' : undefined;
  return join([condition, { sql, parameters: [], subset }], 'AND');
}

const OPERATORS = { $eq: '=', $neq: 'IS NOT', $gt: '>', $gte: '>=', $lt: '<', $lte: '<=' } as const;

function literal(field: Field, value: SqlValue): Condition {
  return field.names !== undefined && typeof value === 'number'
    ? { sql: String(value), parameters: [] }
    : { sql: '?', parameters: [value] };
}

function likeCondition(expression: string, field: Field, pattern: string): Condition {
  if (field.names === undefined) return patternCondition(expression, pattern);
  const matches = like(pattern);
  const numbers = field.names.flatMap((name, index) => (matches(name) ? [index] : []));
  return { sql: `${expression} IN (${numbers.join(', ')})`, parameters: [] };
}

/** Compares a JSON list of strings. A positive comparison must match one string, and a negative comparison must hold for all. */
function listCondition(list: string, name: string, comparison: Comparison): Condition {
  const some = (wanted?: Comparison): Condition => {
    const { sql, parameters } =
      wanted === undefined ? ALWAYS : compareValue('value', text('value'), name, wanted);
    return {
      sql: `EXISTS (SELECT 1 FROM json_each(${list}) WHERE ${SAMPLE_INTERRUPTION} AND ${sql})`,
      parameters,
    };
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

/**
 * Compares an entry of a JSON object. A string never equals a number. A missing entry meets the negative comparisons, as null
 * does.
 */
function entryCondition(map: string, name: string, comparison: Comparison): Condition {
  const { operator, value } = comparison;
  if (operator === '$neq') return not(entryCondition(map, name, { operator: '$eq', value }));
  if (operator === '$notIn') return not(entryCondition(map, name, { operator: '$in', value }));
  if (operator === '$exists' && !value) return not(entryCondition(map, name, { operator, value: true }));
  const entry: Field = {
    ...text('entry.value'),
    toSql: (each) => (typeof each === 'number' ? each : String(each)),
  };
  const { sql, parameters } = compareValue('entry.value', entry, name, comparison);
  // The entry must have the same type as the operand. Otherwise SQLite would treat every text as greater than every number, and
  // match a number against a text pattern.
  const ofSameType =
    operator === '$exists' || operator === '$in'
      ? '1'
      : `entry.type ${typeof value === 'string' ? '=' : '<>'} 'text'`;
  return {
    sql: `EXISTS (SELECT 1 FROM json_each(${map}) entry WHERE ${SAMPLE_INTERRUPTION} AND entry.key = ? AND ${ofSameType} AND ${sql})`,
    parameters: [name, ...parameters],
  };
}

/** Returns a quick text test for an item, which rules out most lists without parsing them as JSON. */
function mentions(list: string, item: Json): Condition {
  return mayContain(list, JSON.stringify(String(item)));
}

export function matchesConstant(constant: Json, comparison: Comparison): boolean {
  switch (comparison.operator) {
    case '$exists':
      return (constant !== null) === comparison.value;
    case '$eq':
      return constant === comparison.value;
    case '$neq':
      return constant !== comparison.value;
    case '$in':
      return comparison.value.some((value) => value === constant);
    case '$notIn':
      return comparison.value.every((value) => value !== constant);
    case '$like':
      return typeof constant === 'string' && like(comparison.value)(constant);
    default: {
      const difference = typeof constant === 'number' ? constant - Number(comparison.value) : NaN;
      const holds = {
        $gt: difference > 0,
        $gte: difference >= 0,
        $lt: difference < 0,
        $lte: difference <= 0,
      };
      return holds[comparison.operator];
    }
  }
}
