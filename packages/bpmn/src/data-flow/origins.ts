/**
 * Tracks the origins of a variable, which are the writes that its value at a point can come from, and derives its shape from
 * them.
 */
import type { Budget } from './budget.js';
import type { Guard } from './guards.js';
import { isNullable, narrowed, withNullsOf, withoutNull, withUnprovenNull } from './nulls.js';
import { presentValue, type Value } from './scope.js';
import { isUnknown, NULL, UNKNOWN, type Shape } from './shape.js';
import type { Write } from './variable.js';

/**
 * A fact that is true on every path from an origin. `optional` means that a writer was free to omit the variable, `unsubmitted`
 * that a form was submitted without its optional field, and `uncertain` that possibly no instance takes the path.
 */
export type Fact = Guard | 'optional' | 'unsubmitted' | 'uncertain';

/** A source of a variable's value. `undeclared` stands for a writer that may send any variable. */
type Origin = Write | 'unwritten' | 'undeclared';

/** The possible origins of a variable at a point, each with its facts. The map is empty if no token reaches the point. */
export type Origins = ReadonlyMap<Origin, readonly Fact[]>;

export function unwritten(...facts: readonly Fact[]): Origins {
  return new Map([['unwritten', facts]]);
}

export const UNWRITTEN = unwritten();

/** Returns the number of budget steps that combining or checking these origins costs. */
export function costOf(origins: Origins): number {
  let steps = 1;
  for (const facts of origins.values()) steps += (1 + facts.length) / 8;
  return steps;
}

/** Merges the origins of alternative paths, of which an instance takes one. */
export function either(alternatives: readonly Origins[]): Origins {
  if (alternatives.length === 1 && alternatives[0] !== undefined) return alternatives[0];
  const merged = new Map<Origin, readonly Fact[]>();
  for (const [origin, facts] of alternatives.flatMap((origins) => [...origins])) {
    const known = merged.get(origin) ?? facts;
    // If an origin is certain on one path and uncertain on the other, the facts of the certain path are kept.
    if (isDoubtful(known) !== isDoubtful(facts)) merged.set(origin, isDoubtful(known) ? facts : known);
    else merged.set(origin, commonFacts(known, facts));
  }
  return merged;
}

/**
 * Returns the facts that both lists contain. It uses a set, because the lists can be long: each gateway on a path adds a fact,
 * and `costOf` assumes linear time.
 */
export function commonFacts(one: readonly Fact[], other: readonly Fact[]): readonly Fact[] {
  if (one === other) return one;
  const known = new Set(other);
  return one.filter((fact) => known.has(fact));
}

/**
 * Merges the origins of parallel branches. If only one branch writes the variable, the other branches' values may have been
 * overwritten.
 */
export function together(branches: readonly Origins[], areAllTaken: boolean): Origins {
  if (branches.some(({ size }) => size === 0)) return new Map();
  const writing = branches.filter((branch) => !branch.has('unwritten'));
  const joined = new Map<Origin, readonly Fact[]>();
  for (const [origin, facts] of branches.flatMap((origins) => [...origins]))
    joined.set(origin, [...new Set([...(joined.get(origin) ?? []), ...facts])]);
  for (const [origin, facts] of joined)
    if (writing.some((branch) => !branch.has(origin)))
      joined.set(origin, [...new Set<Fact>(facts).add('uncertain')]);
  if (areAllTaken && writing.length > 0) joined.delete('unwritten');
  return joined;
}

/** Replaces the `unwritten` origin with the origins at an earlier point or in an outer scope. */
export function orEarlier(origins: Origins, earlier: () => Origins): Origins {
  const facts = origins.get('unwritten');
  if (facts === undefined) return origins;
  if (origins.size === 1 && facts.length === 0) return earlier();
  return either([
    new Map([...origins].filter(([origin]) => origin !== 'unwritten')),
    new Map(
      [...earlier()].map(([origin, own]) => [
        origin,
        own.concat(facts.filter((fact) => !own.includes(fact))),
      ]),
    ),
  ]);
}

/**
 * Infers the possible values of a variable from its origins.
 * @param trustsForms whether an optional form field determines the variable's type, as a required field does
 */
export function valueFrom(name: string, origins: Origins, budget: Budget, trustsForms = false): Value {
  if (!budget.spend(costOf(origins) * 2)) return presentValue(UNKNOWN);
  const all = [...origins.values()];
  const shared = new Set(
    guardsIn(all.filter((facts) => !isDoubtful(facts)).reduce(commonFacts, all[0] ?? [])),
  );
  const tested = new Set([...shared].flatMap(({ names }) => names));
  const cases = [...origins].flatMap(([origin, facts]) => {
    if (origin === 'undeclared') return [];
    const guards = guardsIn(facts);
    const chosenBy = guards.flatMap((guard) => (shared.has(guard) ? [] : guard.names));
    // A later gateway that tests the same variable may prevent this origin from reaching the read.
    const isCertain = !isDoubtful(facts) && !chosenBy.some((each) => tested.has(each));
    const written = origin === 'unwritten' ? NULL : (origin.infer?.() ?? UNKNOWN);
    const isTypedByForm = trustsForms && origin === 'unwritten' && facts.includes('unsubmitted');
    // If the variable also has an undeclared writer, that writer is assumed to write the same type as the known writers.
    const isSupplied = origins.has('undeclared') && isUnknown(written) && !isTypedByForm;
    const shape = narrowed(
      name,
      isSupplied ? UNKNOWN : written,
      guards.flatMap(({ nonNull }) => nonNull),
    );
    const isTested = guards.some(({ names }) => names.includes(name));
    return {
      origin,
      facts,
      chosenBy,
      shape: isCertain ? shape : withUnprovenNull(shape),
      isExact: isCertain && !isTested,
    };
  });
  const gap = cases.find(({ origin }) => origin === 'unwritten');
  const isMissing = gap !== undefined && origins.size === 1;
  const mayBeAbsent = gap?.shape.scalars.has('null') === true;
  const unknownIfMissing = (some: typeof cases): Shape =>
    isMissing || some.length === 0 ? UNKNOWN : budget.union(some.map(({ shape }) => shape));
  return {
    shape: unknownIfMissing(cases),
    written: unknownIfMissing(cases.filter((each) => each !== gap)),
    presence: isMissing
      ? 'missing'
      : !mayBeAbsent
        ? 'present'
        : gap.facts.includes('optional')
          ? 'optional'
          : 'skipped',
    isStored: true,
    tested: [...tested],
    isExact: cases.every((each) => each === gap || each.isExact),
    chosenBy: cases.flatMap(({ shape, chosenBy }) => (isNullable(shape) ? chosenBy : [])),
  };
}

/**
 * Makes a variable's shape nullable or not, depending on whether its origins can leave it null. The rest of the shape stays
 * unchanged, because without a contract a worker may write any value of that shape.
 */
export function withNullFrom(name: string, shape: Shape, origins: Origins, budget: Budget): Shape {
  const [first = [], ...others] = origins.values();
  const shared = guardsIn(others.reduce(commonFacts, first));
  const exact = valueFrom(name, origins, budget).shape;
  const judged = exact.scalars.has('unknown') ? shape : withNullsOf([exact], withoutNull(shape));
  return narrowed(
    name,
    judged,
    shared.flatMap(({ nonNull }) => nonNull),
  );
}

export function guardsIn(facts: readonly Fact[]): readonly Guard[] {
  return facts.filter((fact) => typeof fact !== 'string');
}

function isDoubtful(facts: readonly Fact[]): boolean {
  return facts.includes('uncertain');
}
