/** Conditions of a WHERE clause, combined so that even very many stay within the limits of SQLite. */
import { MAX_CHAINED_CONDITIONS, MAX_LISTED_VALUES } from '../limits.js';
import type { SqlValue } from '../storage/sqlite.js';
import type { Condition, Subset } from './field.js';

export const ALWAYS: Condition = { sql: '1', parameters: [] };
export const NEVER: Condition = { sql: '0', parameters: [] };

export function join(conditions: readonly Condition[], word: 'AND' | 'OR'): Condition {
  const decisive = word === 'AND' ? NEVER : ALWAYS;
  if (conditions.some(({ sql }) => sql === decisive.sql)) return decisive;
  const parts = conditions.filter(({ sql }) => sql !== (word === 'AND' ? ALWAYS : NEVER).sql);
  const [first] = parts;
  if (first === undefined) return word === 'AND' ? ALWAYS : NEVER;
  if (parts.length === 1) return first;
  if (parts.length > MAX_CHAINED_CONDITIONS) {
    const middle = Math.floor(parts.length / 2);
    return join([join(parts.slice(0, middle), word), join(parts.slice(middle), word)], word);
  }
  const readsValue = parts.some((part) => part.readsValue);
  const isNarrow = ({ hasFewCandidates }: Condition) => hasFewCandidates;
  return {
    sql: `(${parts.map(({ sql }) => sql).join(` ${word} `)})`,
    parameters: parts.flatMap(({ parameters }) => parameters),
    subset: subsetOfJoined(parts, word),
    triesRows: parts.some(({ triesRows }) => triesRows),
    hasFewCandidates: word === 'AND' ? parts.some(isNarrow) : parts.every(isNarrow),
    readsValue,
    indexed: readsValue ? join(parts.map(indexedPart), word) : undefined,
    isBroad: parts.some(({ isBroad }) => isBroad),
    isWholeValue: word === 'AND' && parts.some(({ isWholeValue }) => isWholeValue),
    isNumericRange: word === 'AND' && parts.some(({ isNumericRange }) => isNumericRange),
    ranges: rangesOfJoined(parts, word),
    substrings: substringsOfJoined(parts, word),
  };
}

function rangesOfJoined(parts: readonly Condition[], word: 'AND' | 'OR'): Condition['ranges'] {
  const numeric = parts.find(({ isNumericRange }) => isNumericRange);
  if (word === 'AND') return (numeric ?? parts.find(({ ranges }) => ranges !== undefined))?.ranges;
  const areAllBounded = numeric === undefined && parts.every(({ ranges }) => ranges !== undefined);
  return areAllBounded ? parts.flatMap(({ ranges = [] }) => ranges) : undefined;
}

function substringsOfJoined(parts: readonly Condition[], word: 'AND' | 'OR'): Condition['substrings'] {
  const lists = parts.map(({ substrings }) => substrings).filter((list) => list !== undefined);
  if (word === 'AND') return lists[0];
  return lists.length === parts.length ? lists.flat() : undefined;
}

/**
 * Returns the part of a condition on `variables` that can be checked from the index, without reading the row. It matches every
 * variable that the whole condition matches, and possibly more.
 */
export function indexedPart(condition: Condition): Condition {
  return condition.readsValue === true ? (condition.indexed ?? ALWAYS) : condition;
}

function subsetOfJoined(parts: readonly Condition[], word: 'AND' | 'OR'): Subset | undefined {
  const isWithin = (subset: Subset) => (part: Condition) => part.subset === subset;
  return (['active', 'with incident', 'open'] as const).find((subset) =>
    word === 'AND' ? parts.some(isWithin(subset)) : parts.every(isWithin(subset)),
  );
}

export function not({ sql, parameters, triesRows = false, readsValue = false }: Condition): Condition {
  if (sql === ALWAYS.sql) return NEVER;
  return sql === NEVER.sql ? ALWAYS : { sql: `NOT (${sql})`, parameters, triesRows, readsValue };
}

/**
 * Returns an EXISTS condition that is checked for each row of the outer query.
 * @param from the inner query after the word FROM
 */
export function tried(from: string, parameters: readonly SqlValue[]): Condition {
  return { sql: `EXISTS (SELECT 1 FROM ${from})`, parameters, triesRows: true };
}

/**
 * Returns the condition that an expression has one of the values.
 * @param values strings or numbers
 */
export function isAmong(expression: string, values: readonly SqlValue[]): Condition {
  if (values.length === 0) return NEVER;
  if (values.length > MAX_LISTED_VALUES) {
    return { sql: `${expression} IN (SELECT value FROM json_each(?))`, parameters: [JSON.stringify(values)] };
  }
  return { sql: `${expression} IN (${values.map(() => '?').join(', ')})`, parameters: values };
}
