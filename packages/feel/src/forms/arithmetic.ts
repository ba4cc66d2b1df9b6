/** Arithmetic in forms: durations keep their fractions, and dates mix with times. */
import { OPERATIONS, type Operations, surcharged } from '../compiler/arithmetic.js';
import { divide, type FeelNumber, fromBigInt, multiply, wholePart, withScale } from '../numbers/number.js';
import {
  addValues,
  divideValues,
  isDuration,
  multiplyValues,
  type Operation,
  subtractValues,
} from '../operators/arithmetic.js';
import { NANOS_PER_DAY } from '../temporal/clock.js';
import {
  DaysTimeDuration,
  FeelDate,
  FeelDateTime,
  type FeelDuration,
  FeelLocalDateTime,
  FeelTime,
} from '../temporal/index.js';
import { type FeelValue, isNumber } from '../values/value.js';
import { widened } from './conversions.js';

const plus: Operation = (left, right, state) =>
  shifted(left, right) ?? shifted(right, left) ?? addValues(left, right, state);

const minus: Operation = (left, right, state) => {
  if (isDuration(right)) return shifted(left, right.negated()) ?? subtractValues(left, right, state);
  const [end, start] = [widened(left, right), widened(right, left)];
  // This is computed here because the standard FEEL subtraction of two times with offsets loses the sign.
  return end instanceof FeelTime && start instanceof FeelTime
    ? start.until(end)
    : subtractValues(end, start, state);
};

const times: Operation = (left, right, state) => {
  const [duration, factor] = isNumber(left) ? [right, left] : [left, right];
  if (!(duration instanceof DaysTimeDuration) || !isNumber(factor)) return multiplyValues(left, right, state);
  return DaysTimeDuration.ofNanoseconds(
    wholePart(withScale(multiply(lengthOf(duration), factor), 0, 'HALF_EVEN')),
  );
};

const dividedBy: Operation = (left, right, state) => {
  const [dividend, divisor] = [widened(left, right), widened(right, left)];
  if (!isDuration(dividend) || !isDuration(divisor) || divisor.isZero())
    return divideValues(left, right, state);
  return divide(lengthOf(dividend), lengthOf(divisor));
};

export const FORM_OPERATIONS: Operations = {
  ...OPERATIONS,
  '+': surcharged(plus),
  '-': surcharged(minus),
  '*': surcharged(times),
  '/': surcharged(dividedBy),
};

/**
 * Adds a duration to a date or time in the two cases in which forms differ from processes. A date plus a fraction of a day gives
 * a date and time. A zoned date and time plus whole days keeps its time of day across daylight saving changes. Returns undefined
 * for all other sums.
 */
function shifted(point: FeelValue, shift: FeelValue): FeelValue | undefined {
  if (!(shift instanceof DaysTimeDuration)) return undefined;
  if (shift.nanoseconds % BigInt(NANOS_PER_DAY) !== 0n)
    return point instanceof FeelDate ? FeelLocalDateTime.atStartOfDay(point).plus(shift) : undefined;
  if (!(point instanceof FeelDateTime) || point.zone === undefined) return undefined;
  return FeelDateTime.ofLocal(point.local.plus(shift), point.zone, point.offsetSeconds);
}

function lengthOf(duration: FeelDuration): FeelNumber {
  return duration instanceof DaysTimeDuration ? fromBigInt(duration.nanoseconds) : duration.totalMonths;
}
