/** Reads dates and times as people type or paste them, and writes them in the formats of form-js (ADR 139). */
import { texts } from '../texts/texts.js';
import { invalidEntry } from './form-values.js';
import { INVISIBLE } from './number-entry.js';

type DatePart = 'day' | 'month' | 'year';

export interface DateFormat {
  readonly order: readonly DatePart[];
  readonly separator: string;
}

export interface DateRules {
  readonly format: DateFormat;
  readonly subtype?: 'date' | 'time' | 'datetime' | undefined;
  readonly use24h?: boolean | undefined;
  /** The step between the allowed times, in minutes. */
  readonly timeInterval?: number | undefined;
  readonly timeSerializingFormat?: 'utc_offset' | 'utc_normalized' | 'no_timezone' | undefined;
  readonly disallowPassedDates?: boolean | undefined;
}

/**
 * The result of parsing an entry: the value (a date as `2026-12-31`, or a time as minutes since midnight), or an error message.
 */
type Reading<Value> = { readonly value: Value } | { readonly problem: string };

const DAY_MINUTES = 24 * 60;
const DATE = /^(\d{1,4})([./-]) ?(\d{1,2})\2 ?(\d{1,4})\.?$/;
const TIME = /^(\d{1,2})(?:[:.h]?(\d\d)(?::00)?)?\s*(?:([ap])\.?\s?m?\.?|h|uhr)?$/i;

/** Returns the order of day, month and year in a locale, and their separator. The default is the browser's locale. */
export function dateFormatOf(locale?: string): DateFormat {
  const parts = new Intl.DateTimeFormat(locale, { calendar: 'gregory' }).formatToParts(0);
  const order = parts.flatMap(({ type }) =>
    type === 'day' || type === 'month' || type === 'year' ? type : [],
  );
  const separator = /[./-]/.exec(parts.find(({ type }) => type === 'literal')?.value ?? '')?.[0] ?? '/';
  return { order, separator };
}

export function patternOf({ order, separator }: DateFormat): string {
  return order.map((part) => texts.form.entry.dateParts[part]).join(separator);
}

/** Converts an ISO date such as `2026-12-31` to the given format. */
export function dateText(date: string, { order, separator }: DateFormat): string {
  const [year = '', month = '', day = ''] = date.split('-');
  return order.map((part) => ({ year, month, day })[part].padStart(2, '0')).join(separator);
}

export function timeText(minutes: number, use24h: boolean | undefined): string {
  const hour = Math.floor(minutes / 60);
  if (use24h === true) return `${twoDigits(hour)}:${twoDigits(minutes % 60)}`;
  return `${twoDigits(hour % 12 || 12)}:${twoDigits(minutes % 60)} ${hour < 12 ? 'AM' : 'PM'}`;
}

export function localDateOf(date: Date): string {
  return `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`;
}

/** Returns the texts for a field's date input and time input, which show its value in the browser's time zone. */
export function dateTimeTexts(
  value: unknown,
  { subtype = 'date', format, use24h }: DateRules,
): readonly string[] {
  if (typeof value !== 'string') return ['', ''];
  if (subtype === 'date') return [dateText(value, format), ''];
  if (subtype === 'time') {
    const [, hour, minute = '0', zone, sign, zoneHour = '0', zoneMinute = '0'] =
      /^(\d+)(?::(\d+))?[\d:.]*(Z|([+-])(\d\d):?(\d\d)?)?/.exec(value) ?? [];
    if (hour === undefined) return ['', ''];
    const zoneMinutes = (sign === '-' ? -1 : 1) * (Number(zoneHour) * 60 + Number(zoneMinute));
    const shift = zone === undefined ? 0 : -new Date().getTimezoneOffset() - zoneMinutes;
    return ['', timeText(withinDay(Number(hour) * 60 + Number(minute) + shift), use24h)];
  }
  const at = new Date(value);
  if (Number.isNaN(at.getTime())) return ['', ''];
  return [dateText(localDateOf(at), format), timeText(at.getHours() * 60 + at.getMinutes(), use24h)];
}

/**
 * Parses the texts of a field's date input and time input.
 * @returns the field's value: null, a string, or an `InvalidEntry`
 */
export function readDateTime(entered: readonly string[], rules: DateRules, now = new Date()): unknown {
  const [enteredDate = '', enteredTime = ''] = entered.map((text) => text.replace(INVISIBLE, '').trim());
  if (enteredDate === '' && enteredTime === '') return null;
  const date = enteredDate === '' ? undefined : readDate(enteredDate, rules, now);
  if (date !== undefined && 'problem' in date) return invalidEntry(entered, date.problem);
  const time = enteredTime === '' ? undefined : readTime(enteredTime, rules);
  if (time !== undefined && 'problem' in time) return invalidEntry(entered, time.problem);
  const { subtype = 'date', timeSerializingFormat } = rules;
  if (subtype === 'date') return date?.value ?? null;
  if (subtype === 'time' && time !== undefined)
    return serializedTime(time.value, -now.getTimezoneOffset(), timeSerializingFormat);
  if (date === undefined || time === undefined) return invalidEntry(entered, texts.form.entry.dateAndTime);
  const at = new Date(`${date.value}T${timeText(time.value, true)}`);
  // Rejects a time that does not exist because daylight saving time begins. JavaScript would silently shift it.
  if (at.getHours() * 60 + at.getMinutes() !== time.value)
    return invalidEntry(entered, texts.form.entry.skippedTime);
  const day = timeSerializingFormat === 'utc_normalized' ? at.toISOString().slice(0, 10) : date.value;
  return `${day}T${serializedTime(time.value, -at.getTimezoneOffset(), timeSerializingFormat)}`;
}

export function readDate(
  text: string,
  { format, disallowPassedDates }: DateRules,
  now: Date,
): Reading<string> {
  const [, first = '', separator, second = '', third = ''] = DATE.exec(text) ?? [];
  const dayFirst = existingDate(third, second, first);
  const monthFirst = existingDate(third, first, second);
  let readings = [dayFirst, monthFirst];
  if (first.length === 4) readings = [existingDate(first, second, third)];
  // If the user typed the locale's date separator, assume the locale's order of day and month. With any other separator, both
  // orders are tried.
  else if (separator === format.separator && format.order[0] !== 'year')
    readings = [format.order[0] === 'day' ? dayFirst : monthFirst];
  const [value, other] = new Set(readings.filter((reading) => reading !== undefined));
  if (value === undefined) return { problem: texts.form.entry.notADate(patternOf(format)) };
  if (other !== undefined) return { problem: texts.form.entry.ambiguousDate(patternOf(format)) };
  const isPast = disallowPassedDates === true && value < localDateOf(now);
  return isPast ? { problem: texts.form.entry.pastDate } : { value };
}

function existingDate(year: string, month: string, day: string): string | undefined {
  const date = `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
  if (!/^[1-9]\d{3}-\d\d-\d\d$/.test(date)) return undefined;
  return localDateOf(new Date(`${date}T12:00`)) === date ? date : undefined;
}

function readTime(text: string, { use24h, timeInterval }: DateRules): Reading<number> {
  const [, hours = '', minutes = '0', half] = TIME.exec(text) ?? [];
  const hour = Number(hours);
  const isHour = hours !== '' && (half === undefined ? hour < 24 : hour >= 1 && hour <= 12);
  if (!isHour || Number(minutes) > 59)
    return { problem: texts.form.entry.notATime(timeText(14 * 60, use24h)) };
  const value = (half === undefined ? hour : (hour % 12) + (/p/i.test(half) ? 12 : 0)) * 60 + Number(minutes);
  if (use24h !== true && half === undefined && /^[1-9]$/.test(hours) && !/h/i.test(text))
    return { problem: texts.form.entry.ambiguousTime(timeText(value, false), timeText(value + 720, false)) };
  const excess = value % (timeInterval || 1);
  if (timeInterval === undefined || excess === 0) return { value };
  const nearest = (start: number) => timeText(withinDay(start - excess), use24h);
  return { problem: texts.form.entry.offInterval(nearest(value), nearest(value + timeInterval)) };
}

/**
 * Writes a time of day in the field's serialization format.
 * @param offset the offset of the browser's time zone, in minutes east of UTC
 */
function serializedTime(minutes: number, offset: number, format: DateRules['timeSerializingFormat']): string {
  if (format === 'utc_normalized') return `${timeText(withinDay(minutes - offset), true)}Z`;
  const zone = format === 'utc_offset' ? `${offset < 0 ? '-' : '+'}${timeText(Math.abs(offset), true)}` : '';
  return timeText(minutes, true) + zone;
}

function withinDay(minutes: number): number {
  return ((minutes % DAY_MINUTES) + DAY_MINUTES) % DAY_MINUTES;
}

function twoDigits(number: number): string {
  return String(number).padStart(2, '0');
}
