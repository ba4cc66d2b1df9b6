/**
 * The SQL function that tests whether a variable's JSON text contains a value that matches a `ValueFilter`. SQLite calls it for
 * each candidate row.
 */
import type { ValueFilter } from '@grevy/api';
import { isDate, positionIn, type WrittenTime, writtenTimeOf } from '@grevy/api/written-time';
import { MAX_KEPT_VALUE_MATCHES } from '../limits.js';
import { HIDDEN_TEXT } from '../masking/masked-names.js';
import { checkInterruption } from '../storage/interruption.js';
import type { Database } from '../storage/sqlite.js';
import { interruptibleLike } from './pattern.js';
import { exactNumber, NUMBER } from './value-spellings.js';

export interface ValueMatch {
  /** The path of field names to the value. If the path crosses a list, any item may match. Null searches at any depth. */
  readonly fields: readonly string[] | null;
  readonly comparison: ValueFilter['comparison'];
  /**
   * Whether the searched JSON has been masked. If so, a string with a hidden part never matches, not even a range comparison or a
   * negation.
   */
  readonly isMasked?: boolean;
}

type Comparison = ValueMatch['comparison'];
type Test = (json: string) => boolean;

/** Registers the SQL function `hasValue(json, match)` on a connection. */
export function addValueMatching(database: Database): void {
  // The tests are cached, because a query passes the same few matches for every row.
  const tests = new Map<string, Test>();
  database.function('hasValue', (json, match) => {
    checkInterruption();
    let test = tests.get(String(match));
    if (test === undefined) {
      if (tests.size >= MAX_KEPT_VALUE_MATCHES) tests.clear();
      test = testOf(JSON.parse(String(match)) as ValueMatch);
      tests.set(String(match), test);
    }
    return test(String(json)) ? 1 : 0;
  });
}

function testOf({ fields, comparison, isMasked = false }: ValueMatch): Test {
  const { operator, value: operand } = comparison;
  const isMet = scalarTest(comparison);
  const asksForPresence = operator === '$exists' || (operator === '$like' && operand === '*');
  const isNegation = operator === '$neq' || operator === '$notIn';
  return (json) => {
    // Whether the field exists, or its path leads through an empty list. A negation such as `$neq` matches only in these cases,
    // because a misspelled field name would otherwise match everything.
    let isPresent = false;
    // Use an explicit stack instead of recursion, because values may be nested deeply.
    const open: (readonly [value: unknown, depth: number])[] = [[parsed(json), 0]];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      const [value, depth] = next;
      const field = fields?.[depth];
      if (field === undefined && asksForPresence) return true;
      isPresent ||= field === undefined || (Array.isArray(value) && value.length === 0);
      if (Array.isArray(value)) for (const item of value) open.push([item, depth]);
      else if (typeof value !== 'object' || value === null) {
        checkInterruption();
        if (isMasked && String(value).includes(HIDDEN_TEXT)) {
          if (isNegation) return false;
        } else if (field === undefined && isMet(value)) return !isNegation;
      } else if (fields === null) for (const item of Object.values(value)) open.push([item, depth]);
      else if (field !== undefined && Object.hasOwn(value, field)) {
        open.push([Reflect.get(value, field), depth + 1]);
      }
    }
    return isNegation && isPresent;
  };
}

/** Matches a number with so many digits that a double may not hold it exactly. */
const LONG_NUMBER = /[\d.]{16}/;

/** Parses a JSON text. Long numbers become strings, so that they keep their digits. */
function parsed(json: string): unknown {
  if (!LONG_NUMBER.test(json)) return JSON.parse(json);
  return JSON.parse(
    json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, (token) =>
      token.startsWith('"') || !LONG_NUMBER.test(token) || !LONG_NUMBER.test(exactNumber(token))
        ? token
        : `"${exactNumber(token)}"`,
    ),
  );
}

/**
 * Returns the test for one scalar value. For a negation such as `$neq`, it returns the positive test (`$eq`), and the caller
 * requires that no value passes it.
 */
function scalarTest(comparison: Comparison): (value: unknown) => boolean {
  switch (comparison.operator) {
    case '$exists':
      return () => true;
    case '$like': {
      const isLike = interruptibleLike(comparison.value);
      return (value) => isLike(String(value));
    }
    case '$eq':
    case '$in':
    case '$neq':
    case '$notIn':
      return equalityTest(comparison);
    default: {
      const signs = { $gt: [1], $gte: [0, 1], $lt: [-1], $lte: [-1, 0] }[comparison.operator];
      const signAt = orderOf(String(comparison.value), comparison.timeZone);
      // Booleans and null never match an ordering comparison. If they were compared as text, `null` would be greater than most
      // words.
      return (value) =>
        (typeof value === 'string' || typeof value === 'number') && signs.includes(signAt(String(value)));
    }
  }
}

function equalityTest(comparison: Comparison): (value: unknown) => boolean {
  const texts = new Set([comparison.value].flat().map(String));
  const numbers = new Set([...texts].flatMap(withExactNumber));
  const positions = equalDates(comparison).map((date) => positionIn(date, comparison.timeZone));
  return (value) => {
    if (typeof value === 'number') return numbers.has(exactNumber(String(value)));
    const text = String(value);
    if ((LONG_NUMBER.test(text) ? numbers : texts).has(text)) return true;
    const time = positions.length === 0 ? undefined : writtenTimeOf(text);
    return time !== undefined && time.unit !== 'month' && positions.some((position) => position(time) === 0);
  };
}

/**
 * Returns the operands of a comparison that are dates. A date matches every time that falls within it, so a day matches any time
 * of that day.
 */
export function equalDates({ value, timeZone }: Comparison): readonly WrittenTime[] {
  if (timeZone === undefined) return [];
  return [value]
    .flat()
    .map(String)
    .filter(isDate)
    .flatMap((text) => writtenTimeOf(text) ?? []);
}

/**
 * Returns a function that compares a text with the bound, as a number, a date or plain text. It gives -1, 0 or 1 for a text
 * below, at or above the bound, and NaN for a text of another kind.
 */
function orderOf(bound: string, timeZone: string | undefined): (text: string) => number {
  if (NUMBER.test(bound))
    return (text) => (NUMBER.test(text) ? signOf(numberOf(text), numberOf(bound)) : NaN);
  const period = writtenTimeOf(bound);
  if (period === undefined) return (text) => (NUMBER.test(text) || isDate(text) ? NaN : signOf(text, bound));
  const position = positionIn(period, timeZone);
  return (text) => {
    const time = writtenTimeOf(text);
    if (time !== undefined) return position(time);
    // The text is not a date, but it may begin like one, as the ID `2026-12-24-001` does. Such a text is compared with the
    // filter's date alphabetically, which gives the chronological order because the year comes first.
    const isAlike = /^\d{4}\D\d\d/.test(text) && text[4] === bound[4] && !NUMBER.test(text);
    return isAlike ? signOf(text.slice(0, bound.length), bound) : NaN;
  };
}

/** Returns the text and, if it is a number, its exact form. `12.50` also matches the number 12.5, but `007` is not a number. */
export function withExactNumber(text: string): readonly string[] {
  return NUMBER.test(text) && !/^-?0\d/.test(text) ? [text, exactNumber(text)] : [text];
}

function numberOf(text: string): number | bigint {
  return /^-?\d{16,}$/.test(text) ? BigInt(text) : Number(text);
}

function signOf<Value extends string | number | bigint>(one: Value, other: Value): number {
  return one < other ? -1 : one > other ? 1 : 0;
}
