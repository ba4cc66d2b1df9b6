/** The order of values: numbers, strings and temporals of the same kind. Nothing else is ordered. */
import { STEPS } from '../costs.js';
import { spend } from '../meter.js';
import { compareNumbers } from '../numbers/number.js';
import { isTemporal } from '../temporal/temporal.js';
import { compareTemporals } from '../temporal/temporal-comparison.js';
import { deeper } from './depth.js';
import { isList, isNumber, type FeelValue } from './value.js';

/** Charges the comparison of two values, excluding their items. Decimals charge their own cost separately. */
export function chargeComparison(left: FeelValue, right: FeelValue): void {
  if (typeof left === 'string' && typeof right === 'string')
    spend(2 * STEPS.comparison + Math.min(left.length, right.length) * STEPS.copiedCharacter);
  else spend(typeof left === 'object' ? 1 : STEPS.comparison);
}

/** Compares two values. Returns a negative number, zero or a positive number, or undefined if they have no order. */
export function order(left: FeelValue, right: FeelValue): number | undefined {
  chargeComparison(left, right);
  if (isNumber(left)) return isNumber(right) ? compareNumbers(left, right) : undefined;
  if (typeof left === 'string') return typeof right === 'string' ? compareText(left, right) : undefined;
  return isTemporal(left) && isTemporal(right) ? compareTemporals(left, right) : undefined;
}

/** Compares two strings by UTF-16 code unit. */
function compareText(left: string, right: string): number {
  return left === right ? 0 : left < right ? -1 : 1;
}

/** Returns whether the value is a non-empty list whose items are mutually comparable, or are all such lists themselves. */
export function isComparableList(value: FeelValue, depth = 0): boolean {
  if (!isList(value)) return false;
  const [first] = value;
  if (first === undefined) return false;
  const next = deeper(depth);
  return (
    value.every((item) => order(first, item) !== undefined) ||
    value.every((item) => isComparableList(item, next))
  );
}
