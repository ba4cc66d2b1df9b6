/** Implements `+ - * / **` and the unary minus. There is a fast path for whole numbers, as long as the result stays exact. */
import type { ArithmeticNode, ArithmeticOperator, NegationNode } from '../ast.js';
import { STEPS } from '../costs.js';
import { chargeString, spend } from '../meter.js';
import {
  addValues,
  divideValues,
  multiplyValues,
  negateValue,
  raiseValues,
  subtractValues,
  type Operation,
} from '../operators/arithmetic.js';
import { negate } from '../numbers/number.js';
import { isNumber, type FeelValue } from '../values/value.js';
import type { Compile, Evaluator } from './evaluator.js';

export type Operations = Readonly<Record<ArithmeticOperator, Operation>>;

export const OPERATIONS: Operations = {
  '+': surcharged(addValues),
  '-': surcharged(subtractValues),
  '*': surcharged(multiplyValues),
  '/': surcharged(divideValues),
  '**': surcharged(raiseValues),
};

export function surcharged(operation: Operation): Operation {
  return (left, right, state) => {
    if (typeof left === 'object' || typeof right === 'object')
      spend(isNumber(left) && isNumber(right) ? STEPS.decimal : STEPS.temporal);
    const result = operation(left, right, state);
    if (typeof left !== 'number' || typeof right !== 'number' || typeof result !== 'number')
      state.spendSurcharge();
    return result;
  };
}

export function compileArithmetic(
  node: ArithmeticNode,
  compile: Compile,
  operations: Operations = OPERATIONS,
): Evaluator {
  const first = compile(node.first);
  const rest = node.rest.map(({ operator, operand }) => ({
    operator,
    operation: operations[operator],
    operand: compile(operand),
  }));
  const [only] = rest;
  if (only !== undefined && node.rest.length === 1)
    return compileBinary(only.operator, only.operation, first, only.operand);
  return (scope) => {
    scope.state.spend(rest.length);
    let value = first(scope);
    for (const { operation, operand } of rest) value = operation(value, operand(scope), scope.state);
    return charged(value);
  };
}

/**
 * Charges the memory of a chain's final string. The intermediate strings cost nothing, because V8 copies a concatenation only
 * when it is read.
 */
function charged(result: FeelValue): FeelValue {
  if (typeof result === 'string') chargeString(result.length);
  return result;
}

function compileBinary(
  operator: ArithmeticOperator,
  operation: Operation,
  left: Evaluator,
  right: Evaluator,
): Evaluator {
  if (operator === '+') {
    return (scope) => {
      const leftValue = left(scope);
      const rightValue = right(scope);
      if (typeof leftValue === 'number' && typeof rightValue === 'number') {
        const sum = leftValue + rightValue;
        if (Number.isSafeInteger(sum)) return sum;
      }
      return charged(operation(leftValue, rightValue, scope.state));
    };
  }
  return (scope) => {
    const leftValue = left(scope);
    return operation(leftValue, right(scope), scope.state);
  };
}

export function compileNegation(node: NegationNode, compile: Compile): Evaluator {
  if (node.operand.kind === 'literal' && isNumber(node.operand.value)) {
    const constant = negate(node.operand.value);
    return () => constant;
  }
  const operand = compile(node.operand);
  return (scope) => negateValue(operand(scope), scope.state);
}
