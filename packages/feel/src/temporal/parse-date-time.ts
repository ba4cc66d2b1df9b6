/**
 * Parses date and time texts: a date, `T`, `hh:mm[:ss[.fraction]]`, and optionally an offset, `@zone` or `offset[zone]`. A date
 * alone means its midnight (spec 14 §11, spec 30 §12).
 */
import { NANOS_PER_DAY } from './clock.js';
import { FeelDateTime } from './feel-date-time.js';
import { FeelLocalDateTime } from './feel-local-date-time.js';
import { FeelLocalTime } from './feel-local-time.js';
import { dateFrom, hasFormOfDate } from './parse-date.js';
import { nanoOfDayFrom, zoneFromSuffix } from './parse-time.js';
import { UnparsableText, type TextKind } from './unparsable-text.js';
import { parseZone } from './zone.js';

const TIME_AND_ZONE = /^(\d\d:[0-5]\d(?::[0-5]\d(?:\.\d{1,9})?)?)(Z|[+-]\d\d:\d\d|@.*)?$/;

export function parseDateTime(text: string): FeelDateTime | FeelLocalDateTime | UnparsableText {
  if (hasFormOfDate(text)) {
    const date = dateFrom(text);
    return date === undefined
      ? new UnparsableText('date(-time)', text)
      : FeelLocalDateTime.atStartOfDay(date);
  }
  return dateTimeFrom(text) ?? new UnparsableText(kindOfText(text), text);
}

/**
 * Parses the constant `date and time("…")`. Unlike `parseDateTime`, it accepts a trailing dot after the seconds of a local time.
 */
export function parseDateTimeConstant(text: string): FeelDateTime | FeelLocalDateTime | UnparsableText {
  const parsed = parseDateTime(text);
  if (!(parsed instanceof UnparsableText) || !/:\d\d\.$/.test(text)) return parsed;
  return dateTimeFrom(text.slice(0, -1)) ?? parsed;
}

function dateTimeFrom(text: string): FeelDateTime | FeelLocalDateTime | undefined {
  const bracket = text.indexOf('[');
  if (bracket < 0) return withoutBracketsFrom(text);
  // The offset decides the instant, and the zone only how it is shown.
  const instant = text.includes('@') ? undefined : withoutBracketsFrom(text.slice(0, bracket));
  const zone = text.endsWith(']') ? parseZone(text.slice(bracket + 1, -1), 'hh:mm[:ss]') : undefined;
  return instant instanceof FeelDateTime && zone !== undefined ? instant.withZone(zone) : undefined;
}

function withoutBracketsFrom(text: string): FeelDateTime | FeelLocalDateTime | undefined {
  const separator = text.indexOf('T');
  const match = TIME_AND_ZONE.exec(text.slice(separator + 1));
  const date = separator < 0 ? undefined : dateFrom(text.slice(0, separator));
  const nanoOfDay = match === null ? undefined : nanoOfDayFrom(match[1] ?? '');
  if (match === null || date === undefined || nanoOfDay === undefined) return undefined;
  if (nanoOfDay === NANOS_PER_DAY) return undefined;
  const local = FeelLocalDateTime.of(date, FeelLocalTime.ofNanoOfDay(nanoOfDay));
  if (match[2] === undefined) return local;
  const zone = zoneFromSuffix(match[2]);
  return zone === undefined ? undefined : FeelDateTime.ofLocal(local, zone);
}

/** Returns the kind of value that an invalid text resembles, which the error message names. */
function kindOfText(text: string): TextKind {
  const separator = text.indexOf('T');
  const match = TIME_AND_ZONE.exec(text.slice(separator + 1));
  const isLocal = match !== null && match[2] === undefined && hasFormOfDate(text.slice(0, separator));
  return isLocal ? 'local-date-time' : 'date-time';
}
