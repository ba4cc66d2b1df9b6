/** The two equalities of FEEL: `=` (three-valued) and the one that list functions use (two-valued). */
import { BYTES, STEPS } from '../costs.js';
import { chargeString, hold, spend } from '../meter.js';
import { compareNumbers, numberKey } from '../numbers/number.js';
import { isTemporal } from '../temporal/temporal.js';
import { temporalsEqual } from '../temporal/temporal-comparison.js';
import { chargeComparison } from './order.js';
import { FeelContext, type FeelList, type FeelValue, isList, isNumber } from './value.js';
import { deeper } from './depth.js';
import { FeelError } from './error.js';

/** A step counter that limits comparisons made outside of an evaluation. */
export interface Work {
  spend(steps: number): void;
}

/** Receives a report when `=` compares two operands of different kinds. */
export interface EqualityContext {
  report(left: FeelValue, right: FeelValue): void;
}

const UNBOUNDED: Work = { spend: () => undefined };

/** Implements `=`. An error counts as null, and null equals only null. Returns null for other values of different kinds. */
export function equal(
  left: FeelValue,
  right: FeelValue,
  context: EqualityContext,
  depth = 0,
): boolean | null {
  chargeComparison(left, right);
  if (left instanceof FeelError) return equal(null, right, context, depth);
  if (right instanceof FeelError) return equal(left, null, context, depth);
  if (left === null || right === null) return left === right;
  if (isNumber(left) && isNumber(right)) return compareNumbers(left, right) === 0;
  if (typeof left === 'string' && typeof right === 'string') return left === right;
  if (typeof left === 'boolean' && typeof right === 'boolean') return left === right;
  if (isList(left) && isList(right)) return equalLists(left, right, context, deeper(depth));
  if (left instanceof FeelContext && right instanceof FeelContext)
    return equalContexts(left, right, context, deeper(depth));
  const result = isTemporal(left) && isTemporal(right) ? temporalsEqual(left, right) : undefined;
  if (result !== undefined) return result;
  if (depth === 0) context.report(left, right);
  return null;
}

/** Compares two lists from the last item to the first. Items of different kinds count as unequal. */
function equalLists(left: FeelList, right: FeelList, context: EqualityContext, depth: number): boolean {
  if (left.length !== right.length) return false;
  for (let index = left.length - 1; index >= 0; index--) {
    if (equal(left[index] ?? null, right[index] ?? null, context, depth) !== true) return false;
  }
  return true;
}

function equalContexts(
  left: FeelContext,
  right: FeelContext,
  context: EqualityContext,
  depth: number,
): boolean {
  const keys = left.keys();
  if (left.size !== right.size || keys.some((key) => right.get(key) === undefined)) return false;
  for (let index = keys.length - 1; index >= 0; index--) {
    const key = keys[index] ?? '';
    if (equal(left.get(key) ?? null, right.get(key) ?? null, context, depth) !== true) return false;
  }
  return true;
}

/** The equality that `list contains` and a list used as a unary test apply. Unlike `=`, it never returns null. */
export function same(left: FeelValue, right: FeelValue, work: Work = UNBOUNDED, depth = 0): boolean {
  chargeComparison(left, right);
  if (left === right) return true;
  if (isNumber(left) && isNumber(right)) return compareNumbers(left, right) === 0;
  if (isList(left) && isList(right)) return sameLists(left, right, work, deeper(depth));
  if (left instanceof FeelContext && right instanceof FeelContext) {
    return sameContexts(left, right, work, deeper(depth));
  }
  if (isTemporal(left) && isTemporal(right)) return temporalsEqual(left, right) ?? false;
  return left instanceof FeelError && right instanceof FeelError && left.message === right.message;
}

function sameLists(left: FeelList, right: FeelList, work: Work, depth: number): boolean {
  if (left.length !== right.length) return false;
  work.spend(left.length);
  return left.every((item, index) => same(item, right[index] ?? null, work, depth));
}

function sameContexts(left: FeelContext, right: FeelContext, work: Work, depth: number): boolean {
  if (left.identity === 'itself' || right.identity === 'itself' || left.size !== right.size) return false;
  work.spend(left.size);
  for (const [key, value] of left.entries()) {
    const other = right.get(key);
    if (other === undefined || !same(value, other, work, depth)) return false;
  }
  return true;
}

/**
 * Returns a string that is the same for values with equal content. The FEEL functions `distinct values`, `index of` and `union`
 * compare values by this key. Returns undefined if the value contains a function, a range or an error.
 */
export function contentKey(value: FeelValue, depth = 0): string | undefined {
  spend(isTemporal(value) ? 2 * STEPS.temporal : STEPS.convertedValue);
  hold(BYTES.string);
  if (value === null || typeof value === 'boolean') return String(value);
  if (typeof value === 'string') {
    chargeString(value.length);
    return `"${value.length}:${value}`;
  }
  if (isNumber(value)) return numberKey(value);
  if (isTemporal(value)) return `${value.kind} ${value.feelText()} ${value.isoText()}`;
  if (isList(value)) return joinedKeys('[', value, deeper(depth));
  if (!(value instanceof FeelContext)) return undefined;
  spend(value.size * STEPS.entry * 4);
  const parts = [...value.keys()].sort().flatMap((key) => [key, value.get(key) ?? null]);
  return joinedKeys('{', parts, deeper(depth));
}

function joinedKeys(opening: string, parts: FeelList, depth: number): string | undefined {
  const keys = parts.map((part) => contentKey(part, depth));
  if (keys.includes(undefined)) return undefined;
  chargeString(keys.reduce((length, key = '') => length + key.length + 1, 0));
  return `${opening}${keys.join(',')};`;
}
