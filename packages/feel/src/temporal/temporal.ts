/** All temporal values of FEEL; `kind` tells them apart. */
import { DaysTimeDuration } from './days-time-duration.js';
import { FeelDateTime } from './feel-date-time.js';
import { FeelDate } from './feel-date.js';
import { FeelLocalDateTime } from './feel-local-date-time.js';
import { FeelLocalTime } from './feel-local-time.js';
import { FeelTime } from './feel-time.js';
import { YearsMonthsDuration } from './years-months-duration.js';

export type Temporal =
  | FeelDate
  | FeelLocalTime
  | FeelTime
  | FeelLocalDateTime
  | FeelDateTime
  | DaysTimeDuration
  | YearsMonthsDuration;

export function isTemporal(value: unknown): value is Temporal {
  return (
    value instanceof FeelDate ||
    value instanceof FeelDateTime ||
    value instanceof FeelLocalDateTime ||
    value instanceof FeelTime ||
    value instanceof FeelLocalTime ||
    value instanceof DaysTimeDuration ||
    value instanceof YearsMonthsDuration
  );
}

/**
 * Returns the text that is stored in a variable (spec 14 §12). It has the `java.time` format, except that a time with an offset
 * or a zone has the FEEL format.
 */
export function variableText(value: Temporal): string {
  return value.kind === 'time' ? value.feelText() : value.isoText();
}

/** As `variableText`, but zero seconds are kept, as RFC 3339 demands. */
export function variableTextWithSeconds(value: Temporal): string {
  return value.kind === 'time' ? value.feelText() : isoTextWithSeconds(value);
}

/**
 * Formats a value in ISO 8601, always with seconds. A time loses its zone, and a date and time has it in brackets after the
 * offset.
 */
export function isoTextWithSeconds(value: Temporal): string {
  switch (value.kind) {
    case 'time':
      return FeelTime.of(value.local, value.offsetSeconds).feelText();
    case 'date and time': {
      const text = FeelDateTime.ofOffset(value.local, value.offsetSeconds).feelText();
      return value.zone === undefined ? text : `${text}[${value.zone.id}]`;
    }
    case 'local time':
    case 'local date and time':
      return value.feelText();
    case 'date':
    case 'days and time duration':
    case 'years and months duration':
      return value.isoText();
  }
}
