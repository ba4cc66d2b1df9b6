/** `+ - * / **` and the unary minus on any values. Operands that do not fit give null and a warning. */
import type { EvaluationState } from '../evaluation.js';
import {
  add,
  divide,
  isZero,
  multiply,
  negate,
  power,
  subtract,
  toDecimal,
  wholePart,
} from '../numbers/number.js';
import type { FeelNumber } from '../numbers/number.js';
import { DaysTimeDuration } from '../temporal/days-time-duration.js';
import type { FeelDuration } from '../temporal/parse-duration.js';
import { isTemporal } from '../temporal/temporal.js';
import { addTemporal, subtractTemporal } from '../temporal/temporal-arithmetic.js';
import { YearsMonthsDuration } from '../temporal/years-months-duration.js';
import { textOf } from '../values/text.js';
import { isNumber, type FeelValue } from '../values/value.js';
import { MAX_STRING_LENGTH } from '../limits.js';
import { LimitExceeded } from '../failures.js';

export type Operation = (left: FeelValue, right: FeelValue, state: EvaluationState) => FeelValue;

export const addValues: Operation = (left, right, state) => {
  if (isNumber(left) && isNumber(right)) return add(left, right);
  if (typeof left === 'string' && typeof right === 'string') return concatenate(left, right);
  const sum = isTemporal(left) && isTemporal(right) ? addTemporal(left, right) : undefined;
  return sum ?? invalid(`Can't add '${textOf(right)}' to '${textOf(left)}'`, state);
};

export const subtractValues: Operation = (left, right, state) => {
  if (isNumber(left) && isNumber(right)) return subtract(left, right);
  const difference = isTemporal(left) && isTemporal(right) ? subtractTemporal(left, right) : undefined;
  return difference ?? invalid(`Can't subtract '${textOf(right)}' from '${textOf(left)}'`, state);
};

export const multiplyValues: Operation = (left, right, state) => {
  if (isNumber(left)) {
    if (isNumber(right)) return multiply(left, right);
    if (isDuration(right)) return right.times(wholePart(left));
  }
  if (isDuration(left) && isNumber(right)) return left.times(wholePart(right));
  return invalid(`Can't multiply '${textOf(left)}' by '${textOf(right)}'`, state);
};

export const divideValues: Operation = (left, right, state) => {
  if (isNumber(right) && !isZero(right)) {
    if (isNumber(left)) return divide(left, right);
    if (isDuration(left)) return divideDuration(left, right);
  }
  if (isDuration(right) && !right.isZero()) {
    const bothDaysTime = left instanceof DaysTimeDuration && right instanceof DaysTimeDuration;
    if (bothDaysTime) return Number(left.dividedBy(right));
    const bothMonths = left instanceof YearsMonthsDuration && right instanceof YearsMonthsDuration;
    if (bothMonths) return Number(left.dividedBy(right));
  }
  return invalid(`Can't divide '${textOf(left)}' by '${textOf(right)}'`, state);
};

export const raiseValues: Operation = (left, right, state) => {
  if (!isNumber(left)) return expected('number', left, state);
  return isNumber(right) ? power(left, right) : expected('number', right, state);
};

export function negateValue(value: FeelValue, state: EvaluationState): FeelValue {
  if (isNumber(value)) return negate(value);
  return expected('number', value, state);
}

function concatenate(left: string, right: string): string {
  if (left.length + right.length > MAX_STRING_LENGTH) {
    throw new LimitExceeded(`A text would be longer than ${MAX_STRING_LENGTH} characters`);
  }
  return left + right;
}

function divideDuration(duration: FeelDuration, divisor: FeelNumber): FeelValue {
  const { unscaled, scale } = toDecimal(divisor);
  return duration.dividedByNumber(unscaled, scale);
}

export function isDuration(value: FeelValue): value is FeelDuration {
  return value instanceof DaysTimeDuration || value instanceof YearsMonthsDuration;
}

function expected(type: string, found: FeelValue, state: EvaluationState): null {
  return invalid(`Expected ${type} but found '${textOf(found)}'`, state);
}

function invalid(message: string, state: EvaluationState): null {
  state.warn('INVALID_TYPE', message);
  return null;
}
