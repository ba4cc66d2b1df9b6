/** Compiles a chain: a value followed by paths (`.name`) and filters (`[…]`). */
import type { ChainNode, ChainStep, Node } from '../ast.js';
import { STEPS } from '../costs.js';
import type { EvaluationState } from '../evaluation.js';
import { chargeList, heldBytes, release, spend } from '../meter.js';
import { toDouble, type FeelNumber } from '../numbers/number.js';
import { valueAtPath } from '../operators/property.js';
import { ItemScope, type Scope } from '../scope.js';
import { FeelError } from '../values/error.js';
import { textOf } from '../values/text.js';
import { isList, isNumber, type FeelList, type FeelValue } from '../values/value.js';
import type { Compile, Evaluator } from './evaluator.js';
import { readVariable } from './variable.js';

export type Step = (value: FeelValue, scope: Scope) => FeelValue;

export function compileChain(
  node: ChainNode,
  compile: Compile,
  filterOf: typeof compileFilter = compileFilter,
): Evaluator {
  const steps = node.steps.map((step): Step => {
    if (step.kind === 'filter') return filterOf(step.filter, compile);
    const { name } = step;
    return (value, scope) => valueAtPath(value, name, scope.state);
  });
  if (node.base.kind === 'variable') return compileQualifiedName(node.base.name, node.steps, steps);
  const base = compile(node.base);
  return (scope) => applySteps(base(scope), steps, scope, 0);
}

function applySteps(base: FeelValue, steps: readonly Step[], scope: Scope, from: number): FeelValue {
  spend(steps.length * STEPS.node);
  let value = base;
  for (let index = from; index < steps.length; index++) value = steps[index]?.(value, scope) ?? null;
  return value;
}

/**
 * Compiles a chain that begins with a variable, such as `a.b.c`. If `a` is missing, only that is reported, without further
 * warnings for `b` and `c`.
 */
function compileQualifiedName(name: string, nodes: readonly ChainStep[], steps: readonly Step[]): Evaluator {
  const firstFilter = nodes.findIndex((step) => step.kind === 'filter');
  const pathLength = firstFilter < 0 ? nodes.length : firstFilter;
  const [only] = steps;
  if (only !== undefined && steps.length === 1 && pathLength === 1) {
    return (scope) => {
      const variable = readVariable(name, scope);
      return variable === undefined ? null : only(variable, scope);
    };
  }
  return (scope) => {
    const mark = heldBytes();
    const variable = readVariable(name, scope);
    // Reading FEEL's loop variable `partial` copies a list, and the copy counts against the memory budget. That memory is
    // credited back here, because the filter or path that follows does not keep the copy.
    release(mark);
    return variable === undefined
      ? applySteps(null, steps, scope, pathLength)
      : applySteps(variable, steps, scope, 0);
  };
}

/** Returns the ascending positions of the items for which a filter has to be evaluated. */
export type Positions = (list: FeelList, scope: Scope) => Iterable<number>;

export function compileFilter(filter: Node, compile: Compile, positions?: Positions): Step {
  const select = compileSelection(filter, compile, positions);
  return (value, scope) => {
    return isList(value) ? select(value, scope) : expectedList(value, scope.state);
  };
}

/** Reports that a list was expected but another value was found, and returns null. */
export function expectedList(found: FeelValue, state: EvaluationState): null {
  state.warn('INVALID_TYPE', `Expected list but found '${textOf(found)}'`);
  return null;
}

type Selection = (list: FeelList, scope: Scope) => FeelValue;

function compileSelection(filter: Node, compile: Compile, positions: Positions | undefined): Selection {
  if (filter.kind === 'literal') {
    const { value } = filter;
    if (isNumber(value)) return (list) => itemAt(list, value);
    return (list, scope) => filterItems(value === true ? list : [], scope, () => true);
  }
  const evaluate = compile(filter);
  const perItem: Selection = (list, scope) => filterItems(list, scope, evaluate, positions?.(list, scope));
  if (readsItemsOnly(filter)) return perItem;
  // The expression in brackets may be an index, as in `list[n]`, so it is first evaluated once without an item. Warnings from
  // that evaluation are reported too.
  return (list, scope) => {
    scope.state.spend(1);
    const index = evaluate(scope);
    return isNumber(index) ? itemAt(list, index) : perItem(list, scope);
  };
}

function readsItemsOnly(filter: Node): boolean {
  if (filter.kind === 'comparison') return filter.operator !== '!=';
  return filter.kind === 'call' || filter.kind === 'method call';
}

/** Returns the item at a 1-based index. A negative index counts from the end, and fractions are rounded down. */
function itemAt(list: FeelList, index: FeelNumber): FeelValue {
  const position = Math.floor(toDouble(index));
  return list.at(position > 0 ? position - 1 : position === 0 ? list.length : position) ?? null;
}

/** Filters a list. If the filter yields a number for the first item, that number is used as an index instead. */
function filterItems(
  list: FeelList,
  scope: Scope,
  evaluate: Evaluator,
  positions: Iterable<number> = list.keys(),
): FeelValue {
  const kept: FeelValue[] = [];
  for (const position of positions) {
    spend(1);
    const item = list[position] ?? null;
    const result = evaluate(new ItemScope(scope, item));
    if (result === true) kept.push(item);
    else if (position > 0) continue;
    else if (result instanceof FeelError) return result;
    else if (isNumber(result)) return itemAt(list, result);
  }
  chargeList(kept.length);
  return kept;
}
