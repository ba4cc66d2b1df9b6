/** Formats times and durations for display, in the browser's time zone. */
import { knownDate } from '@grevy/api/unknown-date';

const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** Round durations for the ticks of scales and axes, in ascending order. */
export const ROUND_DURATIONS_MS: readonly number[] = [
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500],
  ...[1, 2, 5, 10, 30].map((seconds) => seconds * SECOND),
  ...[1, 2, 5, 10, 30].map((minutes) => minutes * MINUTE),
  ...[1, 2, 4, 12].map((hours) => hours * HOUR),
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000].map((days) => days * DAY),
];

const two = (value: number) => String(value).padStart(2, '0');
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/**
 * Formats a time as `14:52:11` if it is today, and otherwise as `16 Dec 10:40`. The year is added if it is not the current one.
 */
export function timeText(date: string, now = new Date()): string {
  const at = new Date(date);
  if (Number.isNaN(at.getTime()) || knownDate(date) === null) return '–';
  const clock = `${two(at.getHours())}:${two(at.getMinutes())}`;
  if (at.toDateString() === now.toDateString()) return `${clock}:${two(at.getSeconds())}`;
  const day = `${at.getDate()} ${MONTHS[at.getMonth()] ?? ''}`;
  return at.getFullYear() === now.getFullYear() ? `${day} ${clock}` : `${day} ${at.getFullYear()} ${clock}`;
}

/** Formats a time briefly: as `14:52` if it is today, and otherwise as `16 Dec`. */
export function clockText(date: string, now = new Date()): string {
  const text = timeText(date, now);
  if (knownDate(date) === null) return text;
  const isToday = new Date(date).toDateString() === now.toDateString();
  return isToday ? text.slice(0, -3) : text.slice(0, -6);
}

/** Formats a time relative to now: `20 min ago`, `yesterday`, `3 d ago`. */
export function agoText(date: string, now = new Date()): string {
  const yesterday = new Date(now);
  yesterday.setDate(now.getDate() - 1);
  if (new Date(date).toDateString() === yesterday.toDateString()) return 'yesterday';
  return `${durationText(between(date, null, now.getTime()))} ago`;
}

/** Formats the full date and time with the time zone, for tooltips. */
export function fullTime(date: string): string {
  const at = new Date(date);
  return Number.isNaN(at.getTime()) || knownDate(date) === null
    ? ''
    : at.toLocaleString('en-GB', { dateStyle: 'full', timeStyle: 'long' });
}

/** Formats a duration with at most two units: `4 ms`, `0.8 s`, `12 min`, `3 h 3 min`, `1 d 4 h`. */
export function durationText(ms: number): string {
  if (Number.isNaN(ms)) return 'an unknown time';
  if (ms < 100) return `${Math.max(0, Math.round(ms))} ms`;
  if (ms < 9.95 * SECOND) return `${(ms / SECOND).toFixed(1).replace(/\.0$/, '')} s`;
  if (ms < MINUTE) return `${Math.round(ms / SECOND)} s`;
  if (ms < HOUR) return `${Math.floor(ms / MINUTE)} min`;
  if (ms < DAY) return units(ms, HOUR, 'h', MINUTE, 'min');
  return units(ms, DAY, 'd', HOUR, 'h');
}

/** Formats an estimated duration with one unit and about two digits, such as `1.9 min` or `17 h`. */
export function roughDurationText(ms: number): string {
  if (ms < MINUTE) return ms < SECOND ? `${Math.round(ms)} ms` : durationText(ms);
  const [unitMs, name] = ms < HOUR ? [MINUTE, 'min'] : ms < DAY ? [HOUR, 'h'] : [DAY, 'd'];
  const amount = ms / unitMs;
  return `${Number(amount.toFixed(amount < 10 ? 1 : 0))} ${name}`;
}

function units(ms: number, large: number, largeName: string, small: number, smallName: string): string {
  const rest = Math.floor((ms % large) / small);
  return `${Math.floor(ms / large)} ${largeName}${rest === 0 ? '' : ` ${rest} ${smallName}`}`;
}

/** Returns the milliseconds between two dates, or until now if `to` is null. Returns NaN if the start date is unknown. */
export function between(from: string, to: string | null, now = Date.now()): number {
  return Math.max(0, (to === null ? now : Date.parse(to)) - Date.parse(knownDate(from) ?? ''));
}

/** Formats the browser's UTC offset on the given date: `UTC`, `UTC+1`, `UTC−3:30`. */
export function utcOffsetText(at = new Date()): string {
  const west = at.getTimezoneOffset();
  if (west === 0) return 'UTC';
  const minutes = Math.abs(west) % 60;
  return `UTC${west < 0 ? '+' : '−'}${Math.floor(Math.abs(west) / 60)}${minutes === 0 ? '' : `:${two(minutes)}`}`;
}

/** Formats the browser's time zone, such as `Europe/Berlin (UTC+1)`. */
export function timeZoneText(at = new Date()): string {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  return timeZone === 'UTC' ? timeZone : `${timeZone} (${utcOffsetText(at)})`;
}

/** Formats a date as the value of a `datetime-local` input. */
export function fieldValueOf(date: Date): string {
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}
