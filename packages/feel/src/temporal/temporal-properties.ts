/** The properties of temporal values that a path reads (spec 14 §10.5). */
import type { DaysTimeDuration } from './days-time-duration.js';
import type { FeelDateTime } from './feel-date-time.js';
import type { FeelDate } from './feel-date.js';
import type { FeelLocalDateTime } from './feel-local-date-time.js';
import type { FeelLocalTime } from './feel-local-time.js';
import type { FeelTime } from './feel-time.js';
import type { Temporal } from './temporal.js';
import type { YearsMonthsDuration } from './years-months-duration.js';

/**
 * The value of a property of a date, time or duration: a whole number, a zone id or an offset. It is null for the offset or zone
 * of a local value.
 */
export type PropertyValue = number | bigint | string | DaysTimeDuration | null;

type Property<T> = (value: T) => PropertyValue;
type Properties<T> = Readonly<Record<string, Property<T>>>;

const DATE: Properties<FeelDate> = {
  year: (date) => date.year,
  month: (date) => date.month,
  day: (date) => date.day,
  weekday: (date) => date.weekday,
};

const TIME: Properties<FeelTime | FeelLocalTime> = {
  timezone: zoneId,
  second: (time) => time.second,
  'time offset': offset,
  minute: (time) => time.minute,
  hour: (time) => time.hour,
};

const DATE_TIME: Properties<FeelDateTime | FeelLocalDateTime> = {
  timezone: zoneId,
  year: (value) => value.date.year,
  second: (value) => localPart(value).time.second,
  month: (value) => value.date.month,
  day: (value) => value.date.day,
  'time offset': offset,
  weekday: (value) => value.date.weekday,
  minute: (value) => localPart(value).time.minute,
  hour: (value) => localPart(value).time.hour,
};

const DAYS_TIME: Properties<DaysTimeDuration> = {
  days: (duration) => duration.days,
  hours: (duration) => duration.hours,
  minutes: (duration) => duration.minutes,
  seconds: (duration) => duration.seconds,
};

const YEARS_MONTHS: Properties<YearsMonthsDuration> = {
  years: (duration) => duration.years,
  months: (duration) => duration.months,
};

const PROPERTIES: { readonly [Value in Temporal as Value['kind']]: Properties<Value> } = {
  date: DATE,
  'local time': TIME,
  time: TIME,
  'local date and time': DATE_TIME,
  'date and time': DATE_TIME,
  'days and time duration': DAYS_TIME,
  'years and months duration': YEARS_MONTHS,
};

/** Returns a property of a temporal value, or undefined if values of this kind have no such property. */
export function temporalProperty(value: Temporal, name: string): PropertyValue | undefined {
  // The cast is safe, because the type of the table gives each kind the properties of its own values.
  const properties = PROPERTIES[value.kind] as Properties<Temporal>;
  return Object.hasOwn(properties, name) ? properties[name]?.(value) : undefined;
}

/** Returns the property names of a temporal value, in the order in which the warning about an unknown property lists them. */
export function temporalPropertyNames(value: Temporal): readonly string[] {
  return Object.keys(PROPERTIES[value.kind]);
}

function localPart(value: FeelDateTime | FeelLocalDateTime): FeelLocalDateTime {
  return value.kind === 'date and time' ? value.local : value;
}

function zoneId(value: FeelTime | FeelLocalTime | FeelDateTime | FeelLocalDateTime): string | null {
  return 'zone' in value ? (value.zone?.id ?? null) : null;
}

function offset(value: FeelTime | FeelLocalTime | FeelDateTime | FeelLocalDateTime): DaysTimeDuration | null {
  return 'offset' in value ? value.offset : null;
}
