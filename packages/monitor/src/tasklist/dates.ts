/** Formats dates for the task list, in the user's language and time zone. */
import { knownDate } from '@grevy/api/unknown-date';
import { fieldValueOf } from '../format/times.js';
import { localeOfPage } from '../texts/texts.js';

const DAY_MS = 24 * 3_600_000;
const MORNING_HOUR = 8;

const startOfDay = (date: Date) => new Date(date.getFullYear(), date.getMonth(), date.getDate()).getTime();

/** The date formatters. They are created on first use, which is after the language has been chosen. */
let formats:
  | Readonly<{ days: Intl.RelativeTimeFormat; time: Intl.DateTimeFormat; full: Intl.DateTimeFormat }>
  | undefined;

function formatsOfLanguage() {
  const locale = localeOfPage();
  return (formats ??= {
    days: new Intl.RelativeTimeFormat(locale, { numeric: 'auto' }),
    time: new Intl.DateTimeFormat(locale, { timeStyle: 'short' }),
    full: new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' }),
  });
}

/** Formats a date relative to today: `today 14:00`, `tomorrow`, `3 days ago`. */
export function formatDay(date: string): string {
  if (knownDate(date) === null) return '–';
  const at = new Date(date);
  const days = Math.round((startOfDay(at) - startOfDay(new Date())) / DAY_MS);
  const day = formatsOfLanguage().days.format(days, 'day');
  return days === 0 ? `${day} ${formatsOfLanguage().time.format(at)}` : day;
}

/** Formats the time that has passed since a date: `12 days`, `5 hr`, `3 min`. */
export function formatAge(date: string): string {
  if (knownDate(date) === null) return '–';
  const minutes = Math.max(1, (Date.now() - Date.parse(date)) / 60_000);
  const [value, unit] =
    minutes < 60
      ? [minutes, 'minute']
      : minutes < 24 * 60
        ? [minutes / 60, 'hour']
        : [minutes / 24 / 60, 'day'];
  const unitDisplay = unit === 'day' ? 'long' : 'short';
  return Math.floor(value).toLocaleString(localeOfPage(), { style: 'unit', unit, unitDisplay });
}

export function formatDate(date: string): string {
  return knownDate(date) === null ? '–' : formatsOfLanguage().full.format(new Date(date));
}

export function isAhead(date: string | null): date is string {
  return date !== null && Date.parse(date) > Date.now();
}

export function morningIn(days: number): string {
  const now = new Date();
  return fieldValueOf(new Date(now.getFullYear(), now.getMonth(), now.getDate() + days, MORNING_HOUR));
}
