/** Chooses the compiler of each kind of node. */
import type { Node } from '../ast.js';
import { BYTES, STEPS } from '../costs.js';
import { heldBytes, hold, release, spend } from '../meter.js';
import { Decimal } from '../numbers/decimal.js';
import { compileArithmetic, compileNegation } from './arithmetic.js';
import { compileChain } from './chain.js';
import { compileContext, compileList } from './collections.js';
import { compileBetween, compileComparison, compileInputComparison } from './comparison.js';
import { compileFor, compileQuantified } from './iteration.js';
import { compileFunction } from './function-definition.js';
import { compileIf } from './condition.js';
import { compileInstanceOf } from './instance-of.js';
import { compileCall, compileMethodCall } from './invocation.js';
import { compileLogic } from './logic.js';
import { compileInput, compileVariable } from './variable.js';
import { compileIn, compileRangeTest, compileTest } from './unary-tests.js';
import type { Compile, Evaluator } from './evaluator.js';

/**
 * Wraps an evaluator so that its work counts against the evaluation's budget. If the result is a simple value, such as a number,
 * it cannot refer to any intermediate value. FEEL has no side effects, so those values are then garbage, and their memory is
 * returned to the budget.
 */
export function chargedNode(evaluate: Evaluator): Evaluator {
  return (scope) => {
    spend(STEPS.node);
    const mark = heldBytes();
    const value = evaluate(scope);
    if (typeof value === 'number' || typeof value === 'boolean' || value === null) release(mark);
    else if (
      typeof value === 'object' &&
      !Array.isArray(value) &&
      (value instanceof Decimal || 'kind' in value)
    ) {
      release(mark);
      hold(value instanceof Decimal ? value.bytes : BYTES.temporal);
    }
    return value;
  };
}

export function compileKind(node: Node, compile: Compile): Evaluator {
  switch (node.kind) {
    case 'literal': {
      const { value } = node;
      return () => value;
    }
    case 'variable':
      return compileVariable(node);
    case 'input':
      return compileInput();
    case 'list':
      return compileList(node, compile);
    case 'context':
      return compileContext(node, compile);
    case 'chain':
      return compileChain(node, compile);
    case 'arithmetic':
      return compileArithmetic(node, compile);
    case 'negation':
      return compileNegation(node, compile);
    case 'and':
    case 'or':
      return compileLogic(node, compile);
    case 'comparison':
      return compileComparison(node, compile);
    case 'input comparison':
      return compileInputComparison(node, compile);
    case 'between':
      return compileBetween(node, compile);
    case 'instance of':
      return compileInstanceOf(node, compile);
    case 'in':
      return compileIn(node, compile);
    case 'test':
      return compileTest(node, compile);
    case 'range':
      return compileRangeTest(node, compile);
    case 'if':
      return compileIf(node, compile);
    case 'for':
      return compileFor(node, compile);
    case 'some':
    case 'every':
      return compileQuantified(node, compile);
    case 'function':
      return compileFunction(node, compile);
    case 'call':
      return compileCall(node, compile);
    case 'method call':
      return compileMethodCall(node, compile);
  }
}
