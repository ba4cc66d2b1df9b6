/**
 * Validates the operands of `<` and `>` in filters. It rejects one that looks like a date or a number, but could only be compared
 * as text.
 */
import { writtenTimeOf } from './written-time.js';

const MONTH = '(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*';

const MEANT_AS_DATE = [
  /^(?:today|now|yesterday|tomorrow|heute|jetzt|gestern|morgen|current_?(?:date|time\w*))(?![\p{L}_])/iu,
  /^(?:(?:mon|tues|wednes|thurs|fri|satur|sun)day$|(?:last|next|this)[ _-]|date ?[( ]|@")/i,
  /^[+-]?\d+ ?(?:[smhdwy]|(?:min|minute|hour|day|week|month|year)s?)(?: ago)?$|^-?PT?\d+[YMWDHS]/,
  /^\d\d?(?:([./-])\d\d?\1\d\d|\.\d\d?\.$|\/\d{4}$)/,
  /^\d{4}(?:([./-])\d\d?\1\d\d?(?:$|[T Z+])|\d{4}T|-\d$)/i,
  new RegExp(`^(?:\\d\\d?(?:\\.|st|nd|rd|th)?[ -]?${MONTH}|(?:\\w{3},? )?${MONTH}\\.?[ -]\\d)`, 'i'),
];

const MEANT_AS_NUMBER = [
  /^(?:\+\d*\.?\d+|-?\.\d+|-?\d+\.|[\u2212\u2013]\d[\d.]*)$/,
  /^-?\d+(?:\.\d{3})*(?:[,'_ ]\d+)+(?:\.\d+)?$/,
  /^-?\p{Sc} ?-?\d|^-?\d[\d.,]* ?(?:[\p{Sc}%k]|EUR|USD|GBP|CHF)$/u,
];

/** Matches the placeholders that scripts produce for a missing value, such as `undefined` or `${name}`. */
const NO_VALUE =
  /^(?:true|false|null|undefined|None|NaN|-?Infinity|Invalid Date)$|^(?:\$[{(A-Za-z]|\{\{|%\w+%)/;

/**
 * Checks the operand of a range comparison (such as `>` or `<=`). Returns advice if it looks like a malformed date or number, or
 * like a missing value. Returns undefined if it is valid.
 */
export function adviceOnBound(bound: string): string | undefined {
  if (writtenTimeOf(bound) !== undefined) return undefined;
  if (MEANT_AS_DATE.some((form) => form.test(bound)))
    return `"${bound}" is no date in ISO form: write a day such as 2026-12-24, or a time such as 2026-12-24T18:00`;
  if (MEANT_AS_NUMBER.some((form) => form.test(bound)))
    return `"${bound}" is no plain number: write it like 1200.50 or -0.5`;
  const isQuotedOrPadded = /^["'\p{Pi}\u201e\s]|\s$/u.test(bound);
  return isQuotedOrPadded || NO_VALUE.test(bound)
    ? `${JSON.stringify(bound)} has no order: write a number, a date or a word, without inner quotes or spaces around it`
    : undefined;
}
