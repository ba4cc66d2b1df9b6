/**
 * Compiles `for`, `some` and `every`. All iterators are evaluated before the first iteration, and cannot read each other's
 * variables.
 */
import type { ForNode, IteratorNode, QuantifiedNode } from '../ast.js';
import { BYTES, STEPS } from '../costs.js';
import type { EvaluationState } from '../evaluation.js';
import { LimitExceeded, UnexpectedFailure } from '../failures.js';
import { MAX_ITERATORS, MAX_LIST_SIZE } from '../limits.js';
import { chargeList, hold, spend } from '../meter.js';
import { add, compareNumbers, toDouble, type FeelNumber } from '../numbers/number.js';
import { PartialScope, VariableScope, VariablesScope, type Scope } from '../scope.js';
import { textOf } from '../values/text.js';
import { isList, isNumber, type FeelValue } from '../values/value.js';
import { expectedList } from './chain.js';
import { freeNamesOf } from './free-names.js';
import type { Compile, Evaluator } from './evaluator.js';
import { warnNoBoolean } from './logic.js';

/** Evaluates the values of an iterator. For a range with non-numeric bounds, it reports a warning and returns undefined. */
type Source = (scope: Scope) => FeelValue | Count | undefined;

interface Loop {
  readonly name: string;
  readonly source: Source;
}

/** Visits each combination of items until `visit` returns false. Returns false if an iterator's value is not a list. */
export type RunLoops = (loops: readonly Loop[], scope: Scope, visit: (round: Scope) => boolean) => boolean;

export const runLoops: RunLoops = (loops, scope, visit) => {
  const sources = openSources(loops, scope);
  if (sources !== null) forEachRound(loops, sources, scope, visit);
  return sources !== null;
};

export function compileFor(node: ForNode, compile: Compile, run: RunLoops = runLoops): Evaluator {
  const loops = compileIterators(node.iterators, compile);
  const result = compile(node.result);
  const usesPartial = freeNamesOf([node.result]).includes('partial');
  return (scope) => {
    const results: FeelValue[] = [];
    const hasLists = run(loops, scope, (round) => {
      hold(BYTES.item);
      results.push(result(usesPartial ? new PartialScope(round, results) : round));
      if (results.length > MAX_LIST_SIZE) {
        throw new LimitExceeded(`A list would have more than ${MAX_LIST_SIZE} items`);
      }
      return true;
    });
    if (!hasLists) return null;
    chargeList(0);
    return results;
  };
}

export function compileQuantified(
  node: QuantifiedNode,
  compile: Compile,
  run: RunLoops = runLoops,
): Evaluator {
  const loops = compileIterators(node.iterators, compile);
  const condition = compile(node.condition);
  const decisive = node.kind === 'some';
  return (scope) => {
    let outcome: boolean | null = !decisive;
    const hasLists = run(loops, scope, (round) => {
      const holds = condition(round);
      if (holds === decisive) outcome = decisive;
      else if (holds !== !decisive) {
        if (outcome !== null) warnNoBoolean(holds, scope.state);
        outcome = null;
      }
      return outcome !== decisive;
    });
    return hasLists ? outcome : null;
  };
}

function compileIterators(nodes: readonly IteratorNode[], compile: Compile): readonly Loop[] {
  if (nodes.length > MAX_ITERATORS)
    throw new LimitExceeded(`A loop has more than ${MAX_ITERATORS} iterators`);
  return nodes.map(({ name, source }) => ({
    name,
    source:
      source.kind === 'values'
        ? compileValues(compile(source.list))
        : compileCount(compile(source.from), compile(source.to)),
  }));
}

function compileValues(list: Evaluator): Source {
  return (scope) => list(scope);
}

function compileCount(from: Evaluator, to: Evaluator): Source {
  return (scope) => {
    const first = from(scope);
    const last = to(scope);
    if (!isNumber(first)) return expectedNumber(first, scope.state);
    return isNumber(last) ? new Count(first, last) : expectedNumber(last, scope.state);
  };
}

function expectedNumber(found: FeelValue, state: EvaluationState): undefined {
  state.warn('INVALID_TYPE', `Expected number but found '${textOf(found)}'`);
  return undefined;
}

const MAX_COUNT = 2_147_483_647;

/** Counts up or down in steps of one, as far as the end allows. */
class Count implements Iterable<FeelNumber> {
  readonly #step: 1 | -1;

  constructor(
    private readonly first: FeelNumber,
    private readonly last: FeelNumber,
  ) {
    this.#step = compareNumbers(first, last) <= 0 ? 1 : -1;
    if (Math.abs(toDouble(last) - toDouble(first)) > MAX_COUNT) {
      throw new UnexpectedFailure('java.lang.IllegalArgumentException', 'More than Int.MaxValue elements.');
    }
  }

  *[Symbol.iterator](): Iterator<FeelNumber> {
    const { first, last } = this;
    const step = this.#step;
    for (let value = first; compareNumbers(value, last) * step <= 0; value = add(value, step)) yield value;
  }
}

/** Evaluates all iterators. If any of them is not a list, this reports each such iterator and returns null. */
function openSources(loops: readonly Loop[], scope: Scope): readonly Iterable<FeelValue>[] | null {
  spend(loops.length * STEPS.context);
  const sources: Iterable<FeelValue>[] = [];
  for (const value of loops.map(({ source }) => source(scope))) {
    if (value instanceof Count || isList(value)) sources.push(value);
    else if (value !== undefined) expectedList(value, scope.state);
  }
  return sources.length === loops.length ? sources : null;
}

/** Runs through all combinations, the last iterator fastest, until `visit` returns false. */
function forEachRound(
  loops: readonly Loop[],
  sources: readonly Iterable<FeelValue>[],
  scope: Scope,
  visit: (round: Scope) => boolean,
): void {
  const [only] = loops;
  const [values] = sources;
  if (only !== undefined && values !== undefined && loops.length === 1) {
    for (const value of values) {
      scope.state.spend(1);
      if (!visit(new VariableScope(scope, only.name, value))) return;
    }
    return;
  }
  const names = loops.map(({ name }) => name);
  const combine = (chosen: readonly FeelValue[]): boolean => {
    const source = sources[chosen.length];
    if (source === undefined) return visit(new VariablesScope(scope, names, chosen));
    for (const value of source) {
      spend(2 + chosen.length * STEPS.copiedItem);
      if (!combine([...chosen, value])) return false;
    }
    return true;
  };
  combine([]);
}
