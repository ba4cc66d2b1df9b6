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
 * A fact that is true on every path from an origin of a variable's value to the current point.
 * - `optional`: the writer was free to omit the variable.
 * - `unsubmitted`: a form was submitted without this optional field.
 * - `uncertain`: it may be that no instance takes the path.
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

/**
 * Merges the origins of a variable's value (the writes that it may come from) where alternative paths meet, of which an instance
 * takes only one.
 */
export function either(alternatives: readonly Origins[]): Origins {
  if (alternatives.length === 1 && alternatives[0] !== undefined) return alternatives[0];
  const merged = new Map<Origin, readonly Fact[]>();
  for (const [origin, facts] of alternatives.flatMap((origins) => [...origins])) {
    const known = merged.get(origin) ?? facts;
    // Two paths may lead from the same origin, one certain and one uncertain. The origin is then certain, so keep the facts of
    // the certain path.
    if (isDoubtful(known) !== isDoubtful(facts)) merged.set(origin, isDoubtful(known) ? facts : known);
    else merged.set(origin, commonFacts(known, facts));
  }
  return merged;
}

/**
 * Returns the facts that both lists contain. The lists can be long, because each gateway on a path adds a fact. A set keeps the
 * time linear, which is what `costOf` charges to the budget.
 */
export function commonFacts(one: readonly Fact[], other: readonly Fact[]): readonly Fact[] {
  if (one === other) return one;
  const known = new Set(other);
  return one.filter((fact) => known.has(fact));
}

/**
 * Merges the origins of a variable's value where parallel branches join. If one branch always writes the variable, it may
 * overwrite the values from the other branches, so their origins are marked as uncertain.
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

/**
 * Replaces the origin `unwritten` with the origins from `earlier`. If a path does not write the variable, the variable keeps the
 * value that it had earlier or in an outer scope.
 */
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
    // The path from this origin depends on conditions on the variables in `chosenBy`. If a later gateway tests one of those
    // variables again, it may rule out that path, so the origin is not certain.
    const isCertain = !isDoubtful(facts) && !chosenBy.some((each) => tested.has(each));
    const written = origin === 'unwritten' ? NULL : (origin.infer?.() ?? UNKNOWN);
    const isTypedByForm = trustsForms && origin === 'unwritten' && facts.includes('unsubmitted');
    // The variable may also come from a writer that has not declared its outputs. Do not infer null in that case, so that the
    // declared writers alone determine the type.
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
 * Adds null to the variable's shape (its inferred type) or removes it, depending on whether the variable can be null at this
 * point. The rest of the shape stays as it is, because a worker without a contract may write any value of that shape.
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
