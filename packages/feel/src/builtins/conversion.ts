/** Conversions to strings and numbers. Conversions to dates, times and durations are in temporal.ts. */
import { parseNumber, type FeelNumber } from '../numbers/number.js';
import { FeelError } from '../values/error.js';
import { feelString } from '../values/text.js';
import type { FeelValue } from '../values/value.js';
import { builtin, type Builtin } from './builtin.js';

export const CONVERSION_FUNCTIONS: readonly Builtin[] = [
  builtin('string', ['from'], ([value = null]) => feelString(value)),
  builtin('number', ['from'], ([text]) => (typeof text === 'string' ? numberOf(text) : undefined)),
  builtin('number', ['from', 'grouping separator'], ([text, grouping]) => {
    if (typeof text !== 'string' || typeof grouping !== 'string') return undefined;
    if (isGrouping(grouping)) return separated(text, grouping, null);
    return new FeelError("illegal argument for grouping. Must be one of ' ', ',' or '.'");
  }),
  builtin('number', ['from', 'grouping separator', 'decimal separator'], ([text, grouping, point]) => {
    if (typeof text !== 'string' || !isMark(grouping) || !isMark(point)) return undefined;
    const isUsable =
      (grouping === null || isGrouping(grouping)) && (point === null || isPoint(point)) && grouping !== point;
    if (isUsable) return separated(text, grouping, point);
    // The separators are invalid. If only one was given, returning undefined reports a type error. If both were given, the error
    // lists the valid separators.
    if (grouping === null || point === null) return undefined;
    return new FeelError(
      "illegal arguments for grouping or decimal. Must be one of ' ' (grouping only), ',' or '.'",
    );
  }),
];

function isMark(value: FeelValue | undefined): value is string | null {
  return value === null || typeof value === 'string';
}

function isGrouping(value: string): boolean {
  return value === ' ' || value === ',' || value === '.';
}

function isPoint(value: string): boolean {
  return value === ',' || value === '.';
}

function separated(text: string, grouping: string | null, point: string | null): FeelNumber | FeelError {
  const ungrouped = grouping === null ? text : text.replaceAll(grouping, '');
  return numberOf(point === null ? ungrouped : ungrouped.replaceAll(point, '.'));
}

/** Matches a non-ASCII decimal digit. Digits of all scripts are accepted, except digits that take two UTF-16 units. */
const FOREIGN_DIGIT = /(?![0-9\u{10000}-\u{10ffff}])\p{Nd}/gu;

/** Converts a digit of any script to ASCII. Unicode encodes each script's digits consecutively, from zero to nine. */
function digitText(digit: string): string {
  let value = 0;
  while (/\p{Nd}/u.test(String.fromCharCode(digit.charCodeAt(0) - value - 1))) value++;
  return String(value);
}

function numberOf(text: string): FeelNumber | FeelError {
  return (
    parseNumber(text.replace(FOREIGN_DIGIT, digitText)) ?? new FeelError(`Can't parse '${text}' as a number`)
  );
}
