/**
 * Parses dates of the form `-?YYYY-MM-DD`. The year has 4 to 9 digits, and no leading zero if it has more than four (spec 14
 * §11).
 */
import { FeelDate } from './feel-date.js';
import { UnparsableText } from './unparsable-text.js';

const DATE = /^(-?)(\d{4}|[1-9]\d{4,8})-(\d\d)-(\d\d)$/;

export function parseDate(text: string): FeelDate | UnparsableText {
  return dateFrom(text) ?? new UnparsableText('date', text);
}

export function hasFormOfDate(text: string): boolean {
  return DATE.test(text);
}

/** Parses a date. Returns undefined if the text is not in date format, or if the date does not exist. */
export function dateFrom(text: string): FeelDate | undefined {
  const match = DATE.exec(text);
  if (match === null) return undefined;
  const year = Number(`${match[1] ?? ''}${match[2] ?? ''}`);
  return Object.is(year, -0) ? undefined : FeelDate.of(year, Number(match[3]), Number(match[4]));
}
