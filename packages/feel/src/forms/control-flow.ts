/** Conditions, loops, filters and named functions in forms. */
import type { ForNode, IfNode, IteratorNode, Node, QuantifiedNode, VariableNode } from '../ast.js';
import { compileFilter, type Step } from '../compiler/chain.js';
import { compileIf } from '../compiler/condition.js';
import type { Compile, Evaluator } from '../compiler/evaluator.js';
import { compileFor, compileQuantified, type RunLoops, runLoops } from '../compiler/iteration.js';
import { readVariable } from '../compiler/variable.js';
import type { Scope } from '../scope.js';
import { FeelFunction } from '../values/value.js';
import { asList } from './conversions.js';
import { testsInput } from './unary-tests.js';

export function compileFormIf(node: IfNode, compile: Compile): Evaluator {
  return compileIf(node, withTruthy(node.condition, compile));
}

export function compileFormLoop(node: ForNode | QuantifiedNode, compile: Compile): Evaluator {
  const iterators = node.iterators.map(countingThroughRange);
  return node.kind === 'for'
    ? compileFor({ ...node, iterators }, compile, runNestedLoops)
    : compileQuantified({ ...node, iterators }, withTruthy(node.condition, compile), runNestedLoops);
}

/** Wraps `compile` so that any value but false and null meets the condition, as in `if name then name else "nobody"`. */
function withTruthy(condition: Node, compile: Compile): Compile {
  return (node) => {
    const evaluate = compile(node);
    return node === condition ? (scope) => (evaluate(scope) ?? false) !== false : evaluate;
  };
}

/** Rewrites `for i in [1..3]` to `for i in 1..3`. */
function countingThroughRange(iterator: IteratorNode): IteratorNode {
  const { name, source } = iterator;
  if (source.kind !== 'values' || source.list.kind !== 'range') return iterator;
  const { start, end } = source.list;
  return start.closed && end.closed
    ? { name, source: { kind: 'count', from: start.value, to: end.value } }
    : iterator;
}

/** Runs loops in which each iterator can read the earlier ones, as in `for order in orders, line in order.lines`. */
const runNestedLoops: RunLoops = (loops, outer, visit) => {
  let hasLists = true;
  let goesOn = true;
  const enter = (depth: number, scope: Scope): boolean => {
    const loop = loops[depth];
    if (loop === undefined) goesOn = visit(scope);
    else if (!runLoops([loop], scope, (round) => enter(depth + 1, round))) hasLists = false;
    return goesOn && hasLists;
  };
  enter(0, outer);
  return hasLists;
};

/** Compiles a filter in a form. A single value is filtered as a list of one item, and `prices[> 5]` tests each item. */
export function compileFormFilter(filter: Node, compile: Compile): Step {
  const select = compileFilter(
    testsInput(filter) ? { kind: 'in', value: { kind: 'variable', name: 'item' }, tests: [filter] } : filter,
    compile,
  );
  return (value, scope) => select(asList(value), scope);
}

/**
 * Compiles a variable reference in a form's FEEL expression. The name may also refer to a function that a context defines, as
 * `cheaper` does in `{cheaper: function(a, b) …, sorted: sort(rows, cheaper)}`.
 */
export function compileFormVariable({ name }: VariableNode): Evaluator {
  return (scope) => {
    const value = readVariable(name, scope);
    if (value !== undefined) return value;
    const found = scope.findFunction(name, () => true);
    return found instanceof FeelFunction ? found : null;
  };
}
