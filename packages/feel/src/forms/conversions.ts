/** The implicit type conversions that FEEL applies in forms. */
import { STEPS } from '../costs.js';
import { spend } from '../meter.js';
import { SECONDS_PER_DAY } from '../temporal/clock.js';
import {
  DaysTimeDuration,
  FeelDateTime,
  FeelLocalDateTime,
  FeelTime,
  isTemporal,
  type Temporal,
} from '../temporal/index.js';
import { type FeelValue, isList } from '../values/value.js';

/** Wraps a single value in a list, for places where a list is expected. Null stays null. */
export function asList(value: FeelValue): FeelValue {
  return value === null || isList(value) ? value : [value];
}

/** Unwraps a list of one item, for places where a single value is expected. */
export function asItem(value: FeelValue): FeelValue {
  return isList(value) && value.length === 1 ? (value[0] ?? null) : value;
}

/** Prepares the value of a text field or a select for parsing as a number. A blank field counts as 0. */
export function numberText(text: string): string {
  spend(STEPS.decimal + text.length);
  return text.trim() || '0';
}

/**
 * Converts a temporal value to the kind of `other`, if that kind carries more information. A local value takes the zone of
 * `other` and not the browser's zone, so that the page and the server get the same result.
 */
export function widened(value: FeelValue, other: FeelValue): FeelValue {
  if (!isTemporal(value) || !isTemporal(other)) return value;
  spend(STEPS.temporal);
  return widenedTemporal(value, other);
}

function widenedTemporal(value: Temporal, other: Temporal): Temporal {
  if (value.kind === 'date' && (other.kind === 'date and time' || other.kind === 'local date and time'))
    return widenedTemporal(FeelLocalDateTime.atStartOfDay(value), other);
  if (value.kind === 'local date and time' && other.kind === 'date and time')
    return FeelDateTime.ofLocal(value, other.zone ?? other.offsetSeconds);
  if (value.kind === 'local time' && other.kind === 'time') return FeelTime.of(value, other.offsetSeconds);
  // For form-js, a year has 365 days and a month 30.
  if (value.kind === 'years and months duration' && other.kind === 'days and time duration')
    return DaysTimeDuration.ofSeconds((value.years * 365 + value.months * 30) * SECONDS_PER_DAY);
  return value;
}
