/** Unary tests and `in` in the dialect of forms, where a test that cannot be decided is false instead of null. */
import type { InNode, Node, TestNode, UnaryTests } from '../ast.js';
import type { Compile, Evaluator } from '../compiler/evaluator.js';
import { readInput } from '../compiler/variable.js';
import { STEPS } from '../costs.js';
import { spend } from '../meter.js';
import { INPUT_VARIABLE, TestScope, VariableScope } from '../scope.js';
import { type FeelValue, isList } from '../values/value.js';
import { formEqual } from './comparison.js';

/**
 * Compiles a form's condition as unary tests, whose input is null. A condition that evaluates to null therefore matches, just
 * like one that evaluates to true. For example, "hide if" `amount <= 100` hides a field until an amount is entered.
 */
export function compileFormTests(tests: UnaryTests, compile: Compile): Evaluator {
  if (tests.kind === 'any') return () => true;
  const evaluators = tests.tests.map((test) =>
    test.kind === 'test'
      ? compileTest(test, compile, (value, input) =>
          typeof value === 'boolean' && (input === null || test.expression.kind !== 'literal')
            ? value
            : matches(value, input),
        )
      : compile(test),
  );
  return (scope) => evaluators.some((test) => test(scope) === true) !== tests.negated;
}

/** Compiles `in` for forms, where `a in b` is null only if `b` is null. */
export function compileFormIn(node: InNode, compile: Compile): Evaluator {
  const operand = compile(node.value);
  const isSingle = node.tests.length === 1;
  const evaluators = node.tests.flatMap(rangesAsTests).map((test): Evaluator => {
    if (test.kind === 'test')
      return compileTest(test, compile, (value, input) =>
        isSingle && value === null ? null : matches(value, input),
      );
    const evaluate = compile(test);
    return (scope) => evaluate(scope) === true;
  });
  return (outer) => {
    const scope = new VariableScope(outer, INPUT_VARIABLE, operand(outer));
    const results = evaluators.map((test) => test(scope));
    return results.includes(true) || (results.includes(false) ? false : null);
  };
}

export function testsInput({ kind }: Node): boolean {
  return kind === 'range' || kind === 'input comparison';
}

/** Splits a list that contains ranges or comparisons into separate tests: `a in [[1..3], > 7, 5]` has three tests. */
function rangesAsTests(test: Node): readonly Node[] {
  if (test.kind !== 'test' || test.expression.kind !== 'list' || !test.expression.items.some(testsInput))
    return [test];
  return test.expression.items.map((item) => (testsInput(item) ? item : { ...test, expression: item }));
}

/**
 * Compiles one test. If it reads `?` and yields a boolean, that boolean is the result. Otherwise `decide` computes the result.
 */
function compileTest(
  node: TestNode,
  compile: Compile,
  decide: (value: FeelValue, input: FeelValue) => boolean | null,
): Evaluator {
  const expression = compile(node.expression);
  return (outer) => {
    spend(STEPS.unaryTest);
    const input = readInput(outer);
    const scope = new TestScope(outer, input);
    const value = expression(scope);
    return scope.hasReadInput && typeof value === 'boolean' ? value : decide(value, input);
  };
}

function matches(value: FeelValue, input: FeelValue): boolean {
  return (isList(value) ? value : [value]).some((item) => formEqual(item, input) === true);
}
