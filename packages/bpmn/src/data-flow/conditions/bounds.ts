/**
 * A cheap test of whether two conditions exclude each other. It avoids a full search for each pair of flows at a gateway with
 * hundreds of flows.
 */
import { isNumber, toDouble, type FeelValue } from '@grevy/feel';
import { append } from '../../grouping.js';
import type { Budget } from '../budget.js';
import { CaseSearch } from './case-search.js';
import { requiredPathsOf } from './comparisons.js';
import type { Condition } from './condition.js';

type Bound = number | string;

/** For each variable path, the closed range of values outside of which a condition is never true. */
type Bounds = ReadonlyMap<string, readonly [low: Bound, high: Bound]>;

/**
 * Bounds are computed only for a condition with at most this many optional variables, meaning variables that may be null. With
 * more, enumerating their combinations costs more time than the bounds save.
 */
const MAX_OPTIONAL_PATHS = 3;
const NO_BOUNDS: Bounds = new Map();

const BOUNDS = new WeakMap<Condition, Bounds>();

function boundsOf(condition: Condition, budget: Budget): Bounds {
  const bounds = BOUNDS.get(condition) ?? searchBounds(condition, budget);
  // Bounds are not cached once the budget is exhausted, because a later analysis may have enough steps to find them.
  if (!budget.isExhausted) BOUNDS.set(condition, bounds);
  return bounds;
}

function searchBounds(condition: Condition, budget: Budget): Bounds {
  const { isExact, all } = condition.comparisons;
  const required = new Set(requiredPathsOf(condition.node));
  if (!isExact || condition.paths.size - required.size > MAX_OPTIONAL_PATHS) return NO_BOUNDS;
  const met = new Map<string, (FeelValue | undefined)[]>();
  const outcome = new CaseSearch([condition], budget).find([condition], (_, values) => {
    for (const path of condition.paths) append(met, path, values.get(path)?.value);
    return false;
  });
  if (outcome === 'unknown') return NO_BOUNDS;
  const bounds = [...Map.groupBy(all, ({ path }) => path)].flatMap(([path, comparisons]) => {
    const range = rangeOf(
      met.get(path) ?? [],
      comparisons.map(({ constant }) => constant),
    );
    return range === undefined ? [] : [[path, range] as const];
  });
  return new Map(bounds);
}

/**
 * Returns the range of values that some sample values of a variable represent. A number represents the whole interval between the
 * condition's neighbouring constants: for `x > 1 and x < 9`, the sample 5 represents 1 to 9. A string that is not one of the
 * constants represents any other string, so the result is then undefined.
 */
function rangeOf(
  values: readonly (FeelValue | undefined)[],
  constants: readonly FeelValue[],
): readonly [Bound, Bound] | undefined {
  const numbersOf = (all: typeof values): readonly number[] =>
    all
      .flatMap((value) => (value !== undefined && isNumber(value) ? toDouble(value) : []))
      .sort((a, b) => a - b);
  const [numbers, marks] = [numbersOf(values), numbersOf(constants)];
  const known = new Set<unknown>(constants);
  const strings = values
    .filter((value): value is string => typeof value === 'string' && known.has(value))
    .sort();
  const sorted = [numbers, strings].find(({ length }) => length === values.length) ?? [];
  const [low, high] = [sorted[0], sorted.at(-1)];
  if (low === undefined || high === undefined) return undefined;
  if (typeof low === 'string' || typeof high === 'string') return [low, high];
  return [marks.findLast((mark) => mark <= low) ?? -Infinity, marks.find((mark) => mark >= high) ?? Infinity];
}

export function areDisjoint(one: Condition, other: Condition, budget: Budget): boolean {
  for (const [path, [low, high]] of boundsOf(one, budget)) {
    const [otherLow, otherHigh] = boundsOf(other, budget).get(path) ?? [low, high];
    if (typeof low !== typeof otherLow || high < otherLow || otherHigh < low) return true;
  }
  return false;
}

/**
 * A quick test of whether `outer` could be true for all values for which `inner` is true. It returns false if `inner` allows a
 * wider range of some variable than `outer` does.
 */
export function mayContain(outer: Condition, inner: Condition, budget: Budget): boolean {
  for (const [path, [low, high]] of boundsOf(inner, budget)) {
    const [outerLow, outerHigh] = boundsOf(outer, budget).get(path) ?? [low, high];
    if (low < outerLow || outerHigh < high) return false;
  }
  return true;
}
