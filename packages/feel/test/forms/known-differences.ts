// Every kind of result in which the dialect differs from feelin, with the reason. The first kind that matches counts.
import { formDialectDifferences } from '../../src/forms/index.js';
import { type Difference, SYNTAX_ERROR } from './compare.js';

type Matches = (difference: Difference) => boolean;

const text =
  (pattern: RegExp): Matches =>
  (difference) =>
    pattern.test(difference.text);
const nullIn =
  (side: 'grevy' | 'feelin', pattern: RegExp): Matches =>
  (difference) =>
    difference[side] === null && pattern.test(difference.text);

const TEMPORAL = /\b(?:date|time|duration|now|today)\(|@"/;

export const KNOWN_DIFFERENCES: Readonly<Record<string, Matches>> = {
  // Users are told.
  'named: `formDialectDifferences` has a sentence for it': ({ text }) =>
    formDialectDifferences(text).length > 0,
  'syntax error: typing errors that feelin lets pass, odd names, repeated signs, calls of unnamed functions':
    ({ grevy }) => grevy === SYNTAX_ERROR,

  // Grevy accepts more, so that what works in a process works in a form.
  'more syntax: back-ticks, line breaks in strings, `and(…)`, blank texts': ({ feelin }) =>
    feelin === SYNTAX_ERROR,
  'more arguments: named parameters, paths of keys, texts and dates in `min`': nullIn(
    'feelin',
    /\(\w[\w ]*:|\b(?:min|max|union|get value|context put|context|number)\(/,
  ),
  'patterns: the matcher that has a budget reads the dialect of Java, and `split` returns no groups': text(
    /\b(?:matches|replace|split)\(/,
  ),

  // Faults of feelin.
  'input: in a condition, `?` is undefined instead of null': text(/\?/),
  'floating point: numbers stay exact, exponents count, and a scale is a whole number': text(
    /\b(?:modulo|decimal|floor|ceiling|round [a-z ]+|odd|even)\(|\d[eE]-?\d|\d{16}|\d \*\* -?\d\d|0\.1 \+ 0\.2|^string\(x\)$/,
  ),
  'months: they are whole, and counted as in a process': text(
    /years and months duration\(|[YM]"\) \/ duration\("P\d+[YM]/,
  ),
  'positions: 0, negative and null are handed to `slice` unchecked': text(
    /\b(?:substring|sublist|insert before|remove)\(.*(?:, 0|-\d|null|missing)/s,
  ),
  'sign: a space after the minus makes the number null': text(/^- \d$/),
  'seconds: their fractions are dropped': text(/= duration\("PT\d+\.5S|^time\(.*\d\.5\)$/),
  'today: it is not equal to the date of today': text(/^today\(\) = date/),
  'order: `median` and `mode` sort numbers as text': text(/^(?:median|mode)\(/),
  'identity: equal dates and contexts are not found in lists and ranges': text(
    /^(?:index of|list contains|includes)\(.*(?:\{|date|duration)/,
  ),
  'short lists: lists of fewer than two items are unwrapped even beside a list': text(
    /^\[.*\] !?= \[.*\]$|^(?:union|min|max|sum|mean|product|stddev)\(.*\[\d\]/,
  ),
  'filters: they drop null and false, and only a comparison sees the item': text(
    /[\])}"\w]\[(?![A-Z]\w+\/).+\]|\]\.a\.b/,
  ),
  'texts of temporals: 365 days are written as P1Y5D, midnight as a date, today() with a time': (
    difference,
  ) => /^(?:"" \+ )?string\(/.test(difference.text) && TEMPORAL.test(difference.text),
  'parts of temporals: a time lies in 1900, and a duration is not normalized': text(
    /"\)?\.(?:year|month|day|weekday|hour|minute|second)s?$/,
  ),

  // Deliberate limits.
  'whole days: a duration does not remember its units, so PT24H is a day of the calendar':
    text(/Berlin" \+ duration\("PT24H/),
  'distinct instants: list functions keep equal instants apart if their offsets differ':
    text(/^distinct values\(\[@/),
  'zones: a local value takes the zone of the other operand, since the server does not know the browser': ({
    text,
    variables,
    grevy,
    feelin,
  }) =>
    grevy !== null &&
    feelin !== null &&
    TEMPORAL.test(text) &&
    / (?:-|[<>]=?|!?=) /.test(text) &&
    /\d(?:[+-]\d\d:\d\d|@\w)/.test(
      text + JSON.stringify(Object.entries(variables).filter(([name]) => text.includes(name))),
    ),
  'mixed durations: a duration has months or days, and not both': nullIn(
    'grevy',
    /^duration\(.*\) [+-] duration\(/,
  ),
  'rare formats: week dates, 24:00, years beyond 9999, zones in other spellings or without a date': text(
    /^(?:\{a: \[)?(?:(?:date|time|date and time|duration)\("[^"]*"(?: \+ "")?\)|@"[^"]*")(?:\]\})?$|"-\d{4}-|^date\(\d{9}/,
  ),
  'functions and ranges are no values, and a call needs all arguments': text(
    /function ?\(|\.\.|\([<>] \d\)|> 3 (?:and|or)|\b(?:not|upper case)$|for (?:count|partial) |\{count:/,
  ),
  'names do not depend on the data, so `a-b` is a subtraction': text(
    /a[-+.]b|x\.y|^(?:null|true|false)(?: \+ 1)?$|string {2}length/,
  ),
  'rare escapes: `\\U` and escapes in keys stay as they are written': text(/\\U|\\"\w?":/),
  'wrong arguments: feelin converts or ignores them, and Grevy gives null': nullIn(
    'grevy',
    /^[a-z ]+\((?:[^()]|\([^()]*\))*\)$/,
  ),
  'wrong operands: feelin calculates and compares with whatever JavaScript makes of them': ({
    text,
    grevy,
  }) =>
    (grevy === null && TEMPORAL.test(text) && / [-+*/]+ /.test(text)) ||
    (grevy === false && /[<>]=? /.test(text)),
};

export function kindOf(difference: Difference): string {
  const [kind] = Object.entries(KNOWN_DIFFERENCES).find(([, matches]) => matches(difference)) ?? [];
  return kind?.replace(/[:,].*/, '') ?? `unknown: ${JSON.stringify(difference)}`;
}
