/**
 * Implements the built-in functions `date`, `time`, `date and time`, `years and months duration`, `now`, `today` and the calendar
 * functions for typed arguments (spec 14 §11). They return undefined if the arguments denote no valid value. The caller truncates
 * numbers to integers.
 */
import type { DaysTimeDuration } from './days-time-duration.js';
import { FeelDateTime } from './feel-date-time.js';
import { FeelDate } from './feel-date.js';
import { FeelLocalDateTime } from './feel-local-date-time.js';
import { FeelLocalTime } from './feel-local-time.js';
import { FeelTime } from './feel-time.js';
import { TemporalRangeError } from './temporal-range-error.js';
import type { YearsMonthsDuration } from './years-months-duration.js';
import { MAX_OFFSET_SECONDS } from './zone-offset.js';
import { parseZone, type ZoneOrOffset } from './zone.js';

export type AnyDateTime = FeelDateTime | FeelLocalDateTime;
export type AnyTime = FeelTime | FeelLocalTime;

const WEEKDAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'] as const;
const MONTHS = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
] as const;

/** Implements `date(year, month, day)`. A day beyond the end of the month is invalid. */
export function dateOf(year: bigint, month: bigint, day: bigint): FeelDate | undefined {
  return FeelDate.of(Number(year), Number(month), Number(day));
}

/** Implements `date(from)` for a date, or a date and time. */
export function dateFromTemporal(from: FeelDate | AnyDateTime): FeelDate {
  return from.kind === 'date' ? from : from.date;
}

/**
 * Implements `time(hour, minute, second)` and `time(hour, minute, second, offset)`. Fractions of a second in the offset are
 * dropped.
 */
export function timeOf(
  hour: bigint,
  minute: bigint,
  second: bigint,
  nanoOfSecond: number,
  offset?: DaysTimeDuration,
): AnyTime | undefined {
  const local = FeelLocalTime.of(Number(hour), Number(minute), Number(second), nanoOfSecond);
  if (local === undefined || offset === undefined) return local;
  const offsetSeconds = Number(offset.wholeSeconds);
  return Math.abs(offsetSeconds) > MAX_OFFSET_SECONDS ? undefined : FeelTime.of(local, offsetSeconds);
}

/** Implements `time(from)`. The time of a date is midnight in UTC. */
export function timeFromTemporal(from: FeelDate | AnyDateTime): AnyTime {
  switch (from.kind) {
    case 'date':
      return FeelTime.of(FeelLocalTime.ofNanoOfDay(0), 0);
    case 'local date and time':
      return from.time;
    case 'date and time':
      return FeelTime.of(from.local.time, from.offsetSeconds, from.zone);
  }
}

/** Implements `date and time(date, time)`. If the first argument has a time, only its date is used. */
export function dateAndTimeOf(date: FeelDate | AnyDateTime, time: AnyTime): AnyDateTime {
  const day = dateFromTemporal(date);
  if (time.kind === 'local time') return FeelLocalDateTime.of(day, time);
  return FeelDateTime.ofLocal(FeelLocalDateTime.of(day, time.local), time.zone ?? time.offsetSeconds);
}

/**
 * `date and time(value, zone)`: the same instant in the zone, or a local value with the zone attached.
 *
 * @throws TemporalRangeError when there is no such zone.
 */
export function dateAndTimeInZone(value: AnyDateTime, zoneId: string): FeelDateTime {
  const zone = parseZone(zoneId, 'any');
  if (zone === undefined) throw TemporalRangeError.zone(unknownZoneText(zoneId));
  return value.kind === 'date and time' ? value.withZone(zone) : FeelDateTime.ofLocal(value, zone);
}

/** Implements `years and months duration(from, to)`. Times of day are ignored. */
export function yearsMonthsBetween(
  from: FeelDate | AnyDateTime,
  to: FeelDate | AnyDateTime,
): YearsMonthsDuration {
  return dateFromTemporal(from).monthsUntil(dateFromTemporal(to));
}

/** Implements the FEEL function `now()`. */
export function nowAt(epochMs: number, zone: ZoneOrOffset): FeelDateTime {
  return FeelDateTime.ofEpochMs(epochMs, zone);
}

/** Implements the FEEL function `today()`. */
export function todayAt(epochMs: number, zone: ZoneOrOffset): FeelDate {
  return FeelDateTime.ofEpochMs(epochMs, zone).date;
}

/** Implements the FEEL function `day of year`, which returns 1 to 366. */
export function dayOfYear(value: FeelDate | AnyDateTime): number {
  return dateFromTemporal(value).dayOfYear;
}

/** Implements the FEEL function `day of week`, which returns the English name. */
export function dayOfWeek(value: FeelDate | AnyDateTime): string {
  return WEEKDAYS[dateFromTemporal(value).weekday - 1] ?? '';
}

/** Implements the FEEL function `week of year`, which returns the ISO 8601 week from 1 to 53. */
export function weekOfYear(value: FeelDate | AnyDateTime): number {
  return dateFromTemporal(value).weekOfYear;
}

/** Implements the FEEL function `month of year`, which returns the English name. */
export function monthOfYear(value: FeelDate | AnyDateTime): string {
  return MONTHS[dateFromTemporal(value).month - 1] ?? '';
}

/** Implements the FEEL function `last day of month`. */
export function lastDayOfMonth(value: FeelDate | AnyDateTime): FeelDate {
  return dateFromTemporal(value).lastDayOfMonth();
}

function unknownZoneText(zoneId: string): string {
  return /^[A-Za-z][A-Za-z0-9~/._+-]+$/.test(zoneId)
    ? `java.time.zone.ZoneRulesException: Unknown time-zone ID: ${zoneId}`
    : `java.time.DateTimeException: Invalid ID for region-based ZoneId, invalid format: ${zoneId}`;
}
