/** Dates and times as variables and filters spell them, and their order in time (docs/reference/search.md, "Dates"). */
import { isOnCalendar } from './calendar.js';
import { MAX_KEPT_TIME_ZONES } from './limits.js';

/**
 * A month, a day or an instant. Its times are wall-clock times in nanoseconds since 1970, computed as if the wall clock showed
 * UTC.
 */
export interface WrittenTime {
  readonly unit: 'month' | 'day' | 'moment';
  readonly start: bigint;
  /** The exclusive end of the period. */
  readonly end: bigint;
  /** The offset from UTC in nanoseconds, or undefined if the text has neither an offset nor a time zone. */
  readonly offset: bigint | undefined;
}

const DATE = /^(\d{4})([-/.])(\d\d)(?:\2(\d\d)(?:[T ](.+))?)?$/i;
/**
 * Matches a time of day with an optional offset and zone. FEEL writes the zone as `@Europe/Berlin`, and Java as
 * `[Europe/Berlin]`.
 */
const TIME = /^(\d\d:\d\d)(?::(\d\d)(?:\.(\d+))?)?(Z|[+-]\d\d(?::?\d\d)?)?(?:[@[]([\w/+-]+)\]?)?$/i;

const MILLISECOND = 1_000_000n;
const SECOND = 1_000n * MILLISECOND;
const DAY = 86_400n * SECOND;

/** Parses a month, a day, or a date with a time. Returns undefined for any other text, and for a date that does not exist. */
export function writtenTimeOf(text: string): WrittenTime | undefined {
  const [, year = '', separator, month = '', day, time] = DATE.exec(text) ?? [];
  const date = `${year}-${month}-${day ?? '01'}`;
  // A text such as `2026.12` is a decimal number and not a month.
  if (separator === undefined || (separator === '.' && day === undefined) || !isOnCalendar(date))
    return undefined;
  const midnight = new Date(date);
  const start = BigInt(midnight.getTime()) * MILLISECOND;
  if (time !== undefined) return momentOf(start, time);
  if (day !== undefined) return { unit: 'day', start, end: start + DAY, offset: undefined };
  const end = BigInt(midnight.setUTCMonth(Number(month))) * MILLISECOND;
  return { unit: 'month', start, end, offset: undefined };
}

function momentOf(midnight: bigint, time: string): WrittenTime | undefined {
  const [, minute = '', second = '00', fraction = '', offset, zone] = TIME.exec(time) ?? [];
  if (!/^(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d$/.test(`${minute}:${second}`)) return undefined;
  const start = midnight + lengthOf(`${minute}:${second}`) + BigInt(fraction.slice(0, 9).padEnd(9, '0'));
  const moment = { unit: 'moment', start, end: start + 1n } as const;
  if (offset !== undefined) return { ...moment, offset: lengthOf(offset) };
  if (zone === undefined) return { ...moment, offset: undefined };
  return isTimeZone(zone) ? { ...moment, offset: start - instantOf(start, zone) } : undefined;
}

/** Converts a time of day or a UTC offset to nanoseconds. `Z` has no digits, and yields 0. */
function lengthOf(text: string): bigint {
  const [hours = 0, minutes = 0, seconds = 0] = (text.match(/\d\d/g) ?? []).map(Number);
  return BigInt((hours * 60 + minutes) * 60 + seconds) * (text.includes('-') ? -SECOND : SECOND);
}

/** Whether the text is a day or a time. A month does not count, because invoice numbers such as `2026-11` look like months. */
export function isDate(text: string): boolean {
  return (writtenTimeOf(text)?.unit ?? 'month') !== 'month';
}

/**
 * Returns a function that reports whether a time begins before the period (-1), within it (0) or after it (1).
 * @param timeZone the zone of times without an offset. If it is undefined, such times are compared by their wall-clock values.
 */
export function positionIn(period: WrittenTime, timeZone: string | undefined): (time: WrittenTime) => number {
  const { start, end, offset } = period;
  const isUnclear = offset === undefined && timeZone === undefined;
  const instant = (wall: bigint) =>
    offset !== undefined || timeZone === undefined ? wall - (offset ?? 0n) : instantOf(wall, timeZone);
  const [from, until] = [instant(start), period.unit === 'moment' ? instant(start) + 1n : instant(end)];
  const shift = offset === undefined || timeZone === undefined ? 0n : offsetAt(from, timeZone) - offset;
  const position = (time: bigint, first: bigint, after: bigint) => (time < first ? -1 : time < after ? 0 : 1);
  return (time) =>
    time.offset === undefined || isUnclear
      ? position(time.start, start + shift, end + shift)
      : position(time.start - time.offset, from, until);
}

/**
 * Returns the first and last ISO day of a period, widened by two days on each side. A timestamp within the period then has its
 * date in this range, whatever its UTC offset.
 */
export function daysAround({ start, end }: WrittenTime): readonly [first: string, last: string] {
  const dayOf = (time: bigint) => new Date(Number(time / MILLISECOND)).toISOString().slice(0, 10);
  const last = dayOf(end + 2n * DAY);
  return [dayOf(start - 2n * DAY), last.startsWith('+') ? '9999-12-31' : last];
}

export function isTimeZone(name: string): boolean {
  return formatOf(name) !== null;
}

/**
 * Converts a wall-clock time in a zone to an instant. As in `Date`, a time that a clock change skips or repeats uses the offset
 * from before that change.
 */
function instantOf(wall: bigint, timeZone: string): bigint {
  const [before, after] = [offsetAt(wall - DAY, timeZone), offsetAt(wall + DAY, timeZone)];
  const isLater =
    before !== after &&
    offsetAt(wall - before, timeZone) !== before &&
    offsetAt(wall - after, timeZone) === after;
  return wall - (isLater ? after : before);
}

function offsetAt(instant: bigint, timeZone: string): bigint {
  const [, offset = ''] = (formatOf(timeZone)?.format(Number(instant / MILLISECOND)) ?? '').split('GMT');
  return lengthOf(offset);
}

/** A cache of formats by time zone, because creating a format takes many times longer than using it. */
const FORMATS = new Map<string, Intl.DateTimeFormat | null>();

/** Returns the cached format of a time zone, or null if the zone is unknown. */
function formatOf(timeZone: string): Intl.DateTimeFormat | null {
  let format = FORMATS.get(timeZone);
  if (format !== undefined) return format;
  try {
    format = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
  } catch {
    format = null;
  }
  if (FORMATS.size >= MAX_KEPT_TIME_ZONES) FORMATS.clear();
  FORMATS.set(timeZone, format);
  return format;
}
