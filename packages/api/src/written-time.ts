/** Dates and times as variables and filters spell them, and their order in time (docs/reference/search.md, "Dates"). */
import { isOnCalendar } from './calendar.js';
import { MAX_KEPT_TIME_ZONES } from './limits.js';

/** A month, a day or a moment. Times are nanoseconds since 1970 on a wall clock, which is read as if it showed UTC. */
export interface WrittenTime {
  readonly unit: 'month' | 'day' | 'moment';
  readonly start: bigint;
  /** The first time that no longer belongs to it. */
  readonly end: bigint;
  /** How far its wall clock is ahead of UTC; undefined if the text does not say. */
  readonly offset: bigint | undefined;
}

const DATE = /^(\d{4})([-/.])(\d\d)(?:\2(\d\d)(?:[T ](.+))?)?$/i;
/** FEEL writes the time zone as `@Europe/Berlin`, and Java as `[Europe/Berlin]`. */
const TIME = /^(\d\d:\d\d)(?::(\d\d)(?:\.(\d+))?)?(Z|[+-]\d\d(?::?\d\d)?)?(?:[@[]([\w/+-]+)\]?)?$/i;

const MILLISECOND = 1_000_000n;
const SECOND = 1_000n * MILLISECOND;
const DAY = 86_400n * SECOND;

/** Undefined for any other text, and for a date that does not exist. */
export function writtenTimeOf(text: string): WrittenTime | undefined {
  const [, year = '', separator, month = '', day, time] = DATE.exec(text) ?? [];
  const date = `${year}-${month}-${day ?? '01'}`;
  // `2026.12` is a number.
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

/** The length of a time of day or of an offset. `Z` has no digits, and is 0. */
function lengthOf(text: string): bigint {
  const [hours = 0, minutes = 0, seconds = 0] = (text.match(/\d\d/g) ?? []).map(Number);
  return BigInt((hours * 60 + minutes) * 60 + seconds) * (text.includes('-') ? -SECOND : SECOND);
}

/** Whether the text is a day or a time. Invoice numbers such as `2026-11` look like months, so a month is not. */
export function isDate(text: string): boolean {
  return (writtenTimeOf(text)?.unit ?? 'month') !== 'month';
}

/**
 * Gives a function that tells whether a time begins before the period (-1), within it (0) or after it (1).
 * @param timeZone of the times without an offset. Without it, such a time is compared with the wall clock of the other one.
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

/** The days, in ISO form, between which every time within the period is written, whatever the offsets are. */
export function daysAround({ start, end }: WrittenTime): readonly [first: string, last: string] {
  const dayOf = (time: bigint) => new Date(Number(time / MILLISECOND)).toISOString().slice(0, 10);
  const last = dayOf(end + 2n * DAY);
  return [dayOf(start - 2n * DAY), last.startsWith('+') ? '9999-12-31' : last];
}

export function isTimeZone(name: string): boolean {
  return formatOf(name) !== null;
}

/** As in `Date`, a time that a change of the clocks skips or repeats has the offset from before that change. */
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

/** Creating a format takes many times longer than using it. */
const FORMATS = new Map<string, Intl.DateTimeFormat | null>();

/** Null for an unknown time zone. */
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
