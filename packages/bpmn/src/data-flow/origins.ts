/** Where the value of a variable at one point can come from, and what that means for its shape. */
import type { Budget } from './budget.js';
import type { Guard } from './guards.js';
import { isNullable, narrowed, withNullsOf, withoutNull, withUnprovenNull } from './nulls.js';
import { presentValue, type Value } from './scope.js';
import { isUnknown, NULL, UNKNOWN, type Shape } from './shape.js';
import type { Write } from './variable.js';

/**
 * What has happened on every path from an origin. After `optional`, a writer was free to omit the variable.
 * After `unsubmitted`, a form was submitted without its optional field. An `uncertain` path may be one that no instance takes.
 */
export type Fact = Guard | 'optional' | 'unsubmitted' | 'uncertain';

/** `undeclared` is a writer that may send any variable. */
type Origin = Write | 'unwritten' | 'undeclared';

/** Empty at a point that no token reaches. */
export type Origins = ReadonlyMap<Origin, readonly Fact[]>;

export function unwritten(...facts: readonly Fact[]): Origins {
  return new Map([['unwritten', facts]]);
}

export const UNWRITTEN = unwritten();

/** The steps that it takes to combine or to judge these origins. */
export function costOf(origins: Origins): number {
  let steps = 1;
  for (const facts of origins.values()) steps += (1 + facts.length) / 8;
  return steps;
}

/** The origins after one of several paths. */
export function either(alternatives: readonly Origins[]): Origins {
  if (alternatives.length === 1 && alternatives[0] !== undefined) return alternatives[0];
  const merged = new Map<Origin, readonly Fact[]>();
  for (const [origin, facts] of alternatives.flatMap((origins) => [...origins])) {
    const known = merged.get(origin) ?? facts;
    // A path that an instance surely can take decides alone.
    if (isDoubtful(known) !== isDoubtful(facts)) merged.set(origin, isDoubtful(known) ? facts : known);
    else merged.set(origin, commonFacts(known, facts));
  }
  return merged;
}

/** Each gateway on a path adds a fact, so comparing every pair of facts would cost more than `costOf` counts. */
export function commonFacts(one: readonly Fact[], other: readonly Fact[]): readonly Fact[] {
  if (one === other) return one;
  const known = new Set(other);
  return one.filter((fact) => known.has(fact));
}

/** The origins after parallel paths, of which one may have overwritten the value that another has kept. */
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

/** Where `origins` leaves the variable unwritten, it has the value of an earlier point or of an outer scope. */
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
 * The value of a variable whose writers are all known.
 * @param trustsForms whether an optional form field on every path decides the type, as a required one does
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
    // A later gateway that tests the same variable may keep this origin away.
    const isCertain = !isDoubtful(facts) && !chosenBy.some((each) => tested.has(each));
    const written = origin === 'unwritten' ? NULL : (origin.infer?.() ?? UNKNOWN);
    const isTypedByForm = trustsForms && origin === 'unwritten' && facts.includes('unsubmitted');
    // An undeclared writer is assumed to keep the type of a variable that has one.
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

/** Without a contract, workers may write any value of the variable's shape, so the origins decide only about null. */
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
