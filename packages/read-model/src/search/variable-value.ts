/**
 * Builds SQL conditions on the values of variables. They always compare the complete value, even if its row has only a truncated
 * one, and regardless of how its JSON is written.
 */
import { INDEXED_VALUE_LENGTH } from '../limits.js';
import { type Comparison, QueryError } from '../query.js';
import { CHECK_INTERRUPTION } from '../storage/interruption.js';
import type { NameRow } from '../storage/shared-rows.js';
import type { Database } from '../storage/sqlite.js';
import { rangeOfValue } from '../storage/variables/page-entries.js';
import type { Condition } from './field.js';
import { patternCondition, prefilterOf } from './pattern.js';
import { ALWAYS, isAmong, join, not } from './sql-conditions.js';
import { normalForm, spellingsOf, storedText } from './value-spellings.js';

/** The beginning of a value, which is the part that the index of values has. */
export const INDEXED_VALUE = `substr(value, 1, ${INDEXED_VALUE_LENGTH})`;

/** Whether the index may have only a part of the value. */
export const IS_LONG_VALUE: Condition = {
  sql: `length(${INDEXED_VALUE}) >= ${INDEXED_VALUE_LENGTH}`,
  parameters: [],
};

/** SQL for the whole value of a variable. A long value is truncated in its row, and is read from `largeValues` or `listItems`. */
export const WHOLE_VALUE = `iif(isTruncated AND ${CHECK_INTERRUPTION}, coalesce(
  (SELECT l.value FROM largeValues l WHERE l.key = variables.key),
  (SELECT '[' || group_concat(item, ',') || ']'
   FROM (SELECT item FROM listItems WHERE variable = variables.key ORDER BY place))), value)`;

/** Like `WHOLE_VALUE`, but for the row `former` of `formerValues`. It is null if only the beginning of a long value was kept. */
export const WHOLE_FORMER_VALUE = `iif(former.isTruncated AND ${CHECK_INTERRUPTION},
  (SELECT l.value FROM largeFormerValues l WHERE l.variable = former.variable AND l.since = former.since), former.value)`;

/** Marks a search condition as needing the whole value of a variable, and not only the prefix in the index. */
export function readingValue(condition: Condition): Condition {
  return { ...condition, readsValue: true };
}

/**
 * Builds an SQL condition on a variable's complete value. The index holds short values in full, so a short value that does not
 * match is ruled out without reading its table row.
 * @param test builds the condition, given an SQL expression for the value
 */
export function testingValue(test: (value: string) => Condition, value = WHOLE_VALUE): Condition {
  const { sql, parameters } = test(INDEXED_VALUE);
  return { ...readingValue(test(value)), indexed: { sql: `(${IS_LONG_VALUE.sql} OR ${sql})`, parameters } };
}

export function broad(condition: Condition): Condition {
  return { ...condition, isBroad: true };
}

/** Returns a condition on the values in the table `variables`. The operands are JSON texts. */
export function valueCondition(comparison: Comparison): Condition {
  switch (comparison.operator) {
    case '$exists':
      return readingValue({ sql: `value IS ${comparison.value ? 'NOT NULL' : 'NULL'}`, parameters: [] });
    case '$eq':
      return equalsOneOf([comparison.value]);
    case '$neq':
      return not(equalsOneOf([comparison.value]));
    case '$in':
      return equalsOneOf(comparison.value);
    case '$notIn':
      return not(equalsOneOf(comparison.value));
    case '$like':
      return isLike(comparison.value);
    default:
      throw new QueryError(`Variables cannot be compared with ${comparison.operator}.`);
  }
}

function equalsOneOf(values: readonly (string | number | boolean)[]): Condition {
  const texts = values.map((value) => storedText(String(value)));
  const scalars = texts.filter((text) => !/^[[{]/.test(text)).flatMap(spellingsOf);
  const beginnings = scalars.map((text) => text.slice(0, INDEXED_VALUE_LENGTH));
  const areShort = scalars.every((text) => text.length < INDEXED_VALUE_LENGTH);
  const isWhole = areShort ? ALWAYS : readingValue(isAmong(WHOLE_VALUE, scalars));
  const ranges = beginnings.map(rangeOfValue);
  const isScalar = join(
    [{ ...isAmong(INDEXED_VALUE, beginnings), isWholeValue: true, ranges }, isWhole],
    'AND',
  );
  const areStructures = ['[', '{'].map((bracket) => {
    const forms = texts.filter((text) => text.startsWith(bracket)).map(normalForm);
    const isEqual = readingValue(isAmong(`normalForm(${WHOLE_VALUE})`, forms));
    return join([beginsWith(bracket), broad(isEqual)], 'AND');
  });
  return join([isScalar, ...areStructures], 'OR');
}

function isLike(pattern: string): Condition {
  if (!/[*?\\]/.test(pattern)) return equalsOneOf([pattern]);
  const { begin, isAll } = beginningOf(pattern);
  if (isAll && begin !== '') return beginsWith(begin);
  const matches = testingValue((value) => {
    const { sql, parameters } = patternCondition(value, pattern);
    const isLikeUnescaped = `instr(${value}, '\\uD') AND isLike(withoutSurrogateEscapes(${value}), ?)`;
    return { sql: `(${sql} OR ${isLikeUnescaped})`, parameters: [...parameters, pattern] };
  });
  return join(
    [begin === '' ? ALWAYS : beginsWith(begin), broad(containing(matches, [longestAscii(pattern)]))],
    'AND',
  );
}

/** Returns the longest literal part of a pattern that is the same in every spelling of a JSON text. */
function longestAscii(pattern: string): string {
  return pattern
    .split(/[*?]|\\.?|[^ -~]/su)
    .reduce((one, other) => (other.length > one.length ? other : one));
}

/** Notes that the JSON of every variable that meets a condition contains one of the texts. */
export function containing(condition: Condition, texts: readonly string[] | undefined): Condition {
  return texts === undefined || texts.length === 0 || texts.includes('')
    ? condition
    : { ...condition, substrings: texts.map(prefilterOf) };
}

export function beginsWith(begin: string): Condition {
  return between(begin, `${begin}\u{10ffff}`);
}

export function between(first: string, after: string): Condition {
  const range = [first, after] as const;
  return { sql: `${INDEXED_VALUE} >= ? AND ${INDEXED_VALUE} < ?`, parameters: range, ranges: [range] };
}

/**
 * Returns the literal prefix of a wildcard pattern, which can be looked up in the index. `isAll` is true if every value with that
 * prefix matches the pattern.
 */
function beginningOf(pattern: string): { readonly begin: string; readonly isAll: boolean } {
  const [text = ''] = /^[^*?\\\ud800-\udfff]*/.exec(pattern) ?? [];
  return {
    begin: text.slice(0, INDEXED_VALUE_LENGTH),
    isAll: pattern === `${text}*` && text.length <= INDEXED_VALUE_LENGTH,
  };
}

/** The number that the column `name` has for a variable name; undefined if the table `names` lacks that name. */
export function idOfName(database: Database, name: string): number | undefined {
  return database.prepare<Pick<NameRow, 'id'>>('SELECT id FROM names WHERE name = ?').get(name)?.id;
}
