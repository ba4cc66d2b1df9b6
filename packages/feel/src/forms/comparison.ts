/** Comparisons in forms. They convert their operands, and compare dates and times by their instants. */
import type {
  BetweenNode,
  ComparisonNode,
  ComparisonOperator,
  InputComparisonNode,
  RangeNode,
} from '../ast.js';
import type { Compile, Evaluator } from '../compiler/evaluator.js';
import { readInput } from '../compiler/variable.js';
import { parseNumber } from '../numbers/number.js';
import { satisfies } from '../operators/comparison.js';
import { FeelDateTime, isTemporal } from '../temporal/index.js';
import { equal } from '../values/equality.js';
import { order } from '../values/order.js';
import { type FeelValue, isList, isNumber } from '../values/value.js';
import { asItem, numberText, widened } from './conversions.js';

type Bound = readonly [ComparisonOperator, Evaluator];

export function compileFormComparison(
  node: ComparisonNode | InputComparisonNode | BetweenNode | RangeNode,
  compile: Compile,
): Evaluator {
  switch (node.kind) {
    case 'comparison':
      return allOf(compile(node.left), [node.operator, compile(node.right)]);
    case 'input comparison':
      return allOf(readInput, [node.operator, compile(node.right)]);
    case 'between':
      return allOf(compile(node.value), ['>=', compile(node.low)], ['<=', compile(node.high)]);
    case 'range':
      return compileOpenEndedRange(node, compile);
  }
}

/** Compares the operand with each bound. The result is true if all comparisons are true, and null if any of them is null. */
function allOf(operand: Evaluator, ...bounds: readonly Bound[]): Evaluator {
  return (scope) => {
    scope.state.spend(bounds.length);
    const value = operand(scope);
    const results = bounds.map(([operator, bound]) => compare(operator, value, bound(scope)));
    return results.includes(null) ? null : !results.includes(false);
  };
}

/** Compiles a range test in which a null bound, such as an empty field, leaves that end of the range open. */
function compileOpenEndedRange({ start, end }: RangeNode, compile: Compile): Evaluator {
  const [from, to] = [compile(start.value), compile(end.value)];
  return (scope) => {
    const [input, low, high] = [readInput(scope), from(scope), to(scope)];
    if (low === null && high === null) return null;
    return (
      (low === null || compare(start.closed ? '>=' : '>', input, low)) &&
      (high === null || compare(end.closed ? '<=' : '<', input, high))
    );
  };
}

function compare(operator: ComparisonOperator, left: FeelValue, right: FeelValue): boolean | null {
  if (operator === '=') return formEqual(left, right);
  if (operator === '!=') return formEqual(left, right) !== true;
  if (left === null || !(isNumber(right) || typeof right === 'string' || isTemporal(right))) return null;
  const result = formOrder(asItem(left), right);
  return result !== undefined && satisfies(operator, result);
}

/** Compares two values for equality as forms do. Returns null for values of different kinds. */
export function formEqual(left: FeelValue, right: FeelValue): boolean | null {
  const unwraps = left !== null && right !== null && isList(left) !== isList(right);
  const [first, second] = unwraps ? [asItem(left), asItem(right)] : [left, right];
  const result = isTemporal(first) ? formOrder(first, second) : undefined;
  return result === undefined ? equal(first, second, { report: () => undefined }) : result === 0;
}

export function formOrder(left: FeelValue, right: FeelValue): number | undefined {
  return order(comparable(left, right), comparable(right, left));
}

/** Converts `value` so that the standard FEEL ordering compares it with `other` in the way that forms do. */
export function comparable(value: FeelValue, other: FeelValue): FeelValue {
  if (typeof value === 'string' && isNumber(other)) return parseNumber(numberText(value)) ?? value;
  const wide = widened(value, other);
  return wide instanceof FeelDateTime ? wide.withZone(0) : wide;
}
