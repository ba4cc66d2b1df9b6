/** Unary tests, `in`, and ranges as tests of the input. */
import type { InNode, Node, RangeNode, TestNode, UnaryTests } from '../ast.js';
import { STEPS } from '../costs.js';
import { spend } from '../meter.js';
import { compareEqual, compareRange } from '../operators/comparison.js';
import { INPUT_VARIABLE, TestScope, VariableScope } from '../scope.js';
import { same } from '../values/equality.js';
import { FeelError } from '../values/error.js';
import { FeelRange, type FeelValue, isList } from '../values/value.js';
import type { Compile, Evaluator } from './evaluator.js';
import { warnNoBoolean } from './logic.js';
import { readInput } from './variable.js';

/** Compiles a list of unary tests. The evaluator returns null if the outcome is neither true nor false. */
export function compileUnaryTests(tests: UnaryTests, compile: Compile): Evaluator {
  if (tests.kind === 'any') return () => true;
  const anyOf = compileAnyOf(tests.tests, compile);
  if (!tests.negated) return anyOf;
  return (scope) => {
    const result = anyOf(scope);
    if (typeof result === 'boolean') return !result;
    warnNoBoolean(result, scope.state);
    return null;
  };
}

export function compileIn(node: InNode, compile: Compile): Evaluator {
  const value = compile(node.value);
  const anyOf = compileAnyOf(node.tests, compile);
  return (scope) => {
    const input = value(scope);
    return input instanceof FeelError ? input : anyOf(new VariableScope(scope, INPUT_VARIABLE, input));
  };
}

/**
 * Compiles alternative tests. The result is true if any test is true. Otherwise it is null if any test is not a boolean, which is
 * reported once, or else false.
 */
function compileAnyOf(tests: readonly Node[], compile: Compile): Evaluator {
  const evaluators = tests.map(compile);
  const [only] = evaluators;
  if (only !== undefined && evaluators.length === 1) return only;
  return (scope) => {
    let outcome: boolean | null = false;
    for (const [index, test] of evaluators.entries()) {
      const result = test(scope);
      if (result === true) return true;
      if (result === false || outcome === null) continue;
      if (index < evaluators.length) warnNoBoolean(result, scope.state);
      outcome = null;
    }
    return outcome;
  };
}

/**
 * Compiles an expression that is used as a unary test.
 * - If it reads `?`, its value is the result, or null if that is not a boolean.
 * - If it computes a boolean (not a literal), `true` matches any input, and `false` matches only the input `false`.
 * - If it is a list, it matches an input that it contains or equals. Any other value is compared with the input by `=`.
 */
export function compileTest(node: TestNode, compile: Compile): Evaluator {
  const expression = compile(node.expression);
  const { isBooleanLiteral } = node;
  return (scope) => {
    spend(STEPS.unaryTest);
    const input = readInput(scope);
    const test = new TestScope(scope, input);
    const expected = expression(test);
    if (expected instanceof FeelError) return expected;
    if (test.hasReadInput) return typeof expected === 'boolean' ? expected : null;
    if (typeof expected === 'boolean' && !isBooleanLiteral) {
      return expected || compareEqual(input, expected, scope.state) === true;
    }
    if (!isList(expected)) return compareEqual(input, expected, scope.state);
    return contains(expected, input) || compareEqual(input, expected, scope.state) === true;
  };
}

function contains(list: readonly FeelValue[], input: FeelValue): boolean {
  return list.some((item) => same(item, input));
}

export function compileRangeTest(node: RangeNode, compile: Compile): Evaluator {
  const start = compile(node.start.value);
  const end = compile(node.end.value);
  return (scope) => {
    spend(STEPS.unaryTest);
    const range = new FeelRange(
      { value: start(scope), closed: node.start.closed },
      { value: end(scope), closed: node.end.closed },
    );
    // The input is deliberately read twice, once for each bound of the range. A missing input thus gives one warning per bound.
    readInput(scope);
    return compareRange(readInput(scope), range, scope.state);
  };
}
