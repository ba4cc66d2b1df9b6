/**
 * Equality and order of temporal values (spec 14 §10.4). The functions return undefined for values of different kinds, including
 * a local and a zoned value.
 */
import { DaysTimeDuration } from './days-time-duration.js';
import { FeelDateTime } from './feel-date-time.js';
import { FeelDate } from './feel-date.js';
import { FeelLocalDateTime } from './feel-local-date-time.js';
import { FeelLocalTime } from './feel-local-time.js';
import { FeelTime } from './feel-time.js';
import type { Temporal } from './temporal.js';
import { YearsMonthsDuration } from './years-months-duration.js';

/**
 * Tests equality. Zoned values need the same local value, offset and zone, which is stricter than `compareTemporals(…) === 0`.
 */
export function temporalsEqual(left: Temporal, right: Temporal): boolean | undefined {
  if (left instanceof FeelDate && right instanceof FeelDate) return left.equals(right);
  if (left instanceof FeelDateTime && right instanceof FeelDateTime) return left.equals(right);
  if (left instanceof FeelLocalDateTime && right instanceof FeelLocalDateTime) return left.equals(right);
  if (left instanceof FeelTime && right instanceof FeelTime) return left.equals(right);
  if (left instanceof FeelLocalTime && right instanceof FeelLocalTime) return left.equals(right);
  if (left instanceof DaysTimeDuration && right instanceof DaysTimeDuration) return left.equals(right);
  if (left instanceof YearsMonthsDuration && right instanceof YearsMonthsDuration) return left.equals(right);
  return undefined;
}

/**
 * Returns a negative number, 0 or a positive number. Two times with offsets give 0 if they are the same instant. If their zones
 * differ, `<=` and `>=` are then true, although `=` is false.
 */
export function compareTemporals(left: Temporal, right: Temporal): number | undefined {
  if (left instanceof FeelDate && right instanceof FeelDate) return left.compareTo(right);
  if (left instanceof FeelDateTime && right instanceof FeelDateTime) return left.compareTo(right);
  if (left instanceof FeelLocalDateTime && right instanceof FeelLocalDateTime) return left.compareTo(right);
  if (left instanceof FeelTime && right instanceof FeelTime) return left.compareTo(right);
  if (left instanceof FeelLocalTime && right instanceof FeelLocalTime) return left.compareTo(right);
  if (left instanceof DaysTimeDuration && right instanceof DaysTimeDuration) return left.compareTo(right);
  if (left instanceof YearsMonthsDuration && right instanceof YearsMonthsDuration) {
    return left.compareTo(right);
  }
  return undefined;
}
