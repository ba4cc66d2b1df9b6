/** Converts the values of search terms into the field conditions of `/v2` (docs/reference/rest.md). */
import { isOnCalendar } from '../calendar.js';
import { SearchError } from './search-error.js';

type Condition = string | number | Readonly<Record<string, unknown>>;

/** Returns the condition for a comma-separated list of alternatives, or for a pattern with `*` or `?`. */
export function textCondition(value: string): Condition {
  if (/^(?:[<>]=?|!=?)[^<>]*$/.test(value)) {
    throw new SearchError(
      `An id or a name can be matched, also with *, but not compared or negated as in "${value}"`,
    );
  }
  const values = valuesOf(value);
  if (!/[*?]/.test(value)) return oneOf(values);
  if (values.length > 1) {
    throw new SearchError(
      `A pattern cannot be one of several values, but got "${value}": search for one at a time`,
    );
  }
  return { $like: value };
}

/** Returns the condition that a field contains the given text. */
export function containing(value: string): Condition {
  return { $like: `*${value.replace(/[\\*?]/g, '\\$&')}*` };
}

/** Whether the text is an integer of 64 bits, as keys are. */
export function isInt64(text: string): boolean {
  return /^[+-]?\d+$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);
}

/**
 * Whether a number has the bit layout of a key: a partition id from bit 51 on, and a counter below 2^45. Order numbers and other
 * business data rarely do.
 */
export function looksLikeKey(text: string): boolean {
  if (!isInt64(text)) return false;
  const number = BigInt(text);
  return number >> 51n > 0n && BigInt.asUintN(51, number) >> 45n === 0n;
}

/**
 * Returns the key if the text consists of one key. The digits may be grouped by spaces, as when a reference number is read out.
 */
export function keyInText(text: string): string | undefined {
  const digits = text.replace(/\s/g, '');
  return looksLikeKey(digits) ? digits : undefined;
}

export function keyCondition(value: string, term: string): Condition {
  return oneOf(keysOf(value, term));
}

export function keysOf(value: string, term: string): readonly string[] {
  const keys = valuesOf(value);
  const wrong = keys.find((key) => !isInt64(key));
  if (wrong !== undefined) {
    throw new SearchError(
      `The search term ${term}: needs a key such as 2251799813685251, but got "${wrong}"`,
    );
  }
  return keys;
}

/** Parses a condition on an integer, such as `3`, `1,2`, `>3` or `<=3`. */
export function integerCondition(value: string, term: string): Condition {
  const [, operator = '', digits = ''] = /^([<>]=?)?(.*)$/s.exec(value) ?? [];
  const numbers = valuesOf(digits).map((text) => (/^-?\d{1,9}$/.test(text) ? Number(text) : NaN));
  const [number = NaN, second] = numbers;
  if (numbers.some(Number.isNaN) || numbers.length === 0 || (operator !== '' && second !== undefined)) {
    throw new SearchError(`The search term ${term}: needs a number such as 3 or >3, but got "${value}"`);
  }
  return operator === '' ? oneOf(numbers) : { [OPERATORS[operator] ?? '$eq']: number };
}

export const OPERATORS: Readonly<Record<string, string>> = {
  '>': '$gt',
  '>=': '$gte',
  '<': '$lt',
  '<=': '$lte',
};

const DATE = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)?))?$/;

/**
 * Parses a condition on a date, such as `2026-12-24`, `>2026-12-01` or `<2026-12-24T18:00`. A value without an offset is in the
 * local time zone.
 */
export function dateCondition(value: string, term: string): Condition {
  const [, operator = '', text = ''] = /^([<>]=?)?(.*)$/s.exec(value) ?? [];
  const [, day, time] = DATE.exec(text) ?? [];
  const start = new Date(`${day ?? ''}T${time ?? '00:00'}`);
  if (
    day === undefined ||
    !isOnCalendar(text) ||
    Number.isNaN(start.getTime()) ||
    (operator === '' && time !== undefined)
  ) {
    throw new SearchError(
      `The search term ${term}: needs a day such as 2026-12-24, or a moment such as >2026-12-24T18:00, but got "${value}"`,
    );
  }
  if (time !== undefined) return { [OPERATORS[operator] ?? '$eq']: start.toISOString() };
  const end = new Date(start);
  end.setHours(24, 0, 0, 0);
  const [from, to] = [start.toISOString(), end.toISOString()];
  // A date without a time stands for the interval of the whole day.
  switch (operator) {
    case '>':
      return { $gte: to };
    case '>=':
      return { $gte: from };
    case '<':
      return { $lt: from };
    case '<=':
      return { $lt: to };
    default:
      return { $gte: from, $lt: to };
  }
}

export function valuesOf(value: string): readonly string[] {
  return value
    .split(',')
    .map((each) => each.trim())
    .filter((each) => each !== '');
}

function oneOf<Value extends string | number>(values: readonly Value[]): Condition {
  const [only, second] = values;
  return only !== undefined && second === undefined ? only : { $in: values };
}
