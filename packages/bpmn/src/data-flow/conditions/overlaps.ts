/** Finds the flows of an exclusive gateway whose conditions can be true at the same time. */
import { isSameExpression } from '@grevy/feel/syntax';
import { DATA_FLOW_LIMITS } from '../../limits.js';
import type { ExclusiveGateway, SequenceFlow } from '../../model/elements.js';
import type { Budget } from '../budget.js';
import { areDisjoint, mayContain } from './bounds.js';
import { CaseSearch, type Case, type Predicate, type ShapeOf } from './case-search.js';
import { branchesOf, type Branch, type Condition } from './condition.js';
import { exclusiveCondition } from './exclusive-condition.js';
import { thresholdsOverlap } from './thresholds.js';

export interface Overlap {
  /** The flow whose condition should change, so that `preferred` has priority over it. */
  readonly yielding: SequenceFlow;
  readonly preferred: SequenceFlow;
  /**
   * Whether both conditions are proven to be true for some input. An unproven overlap depends on a combination of values of
   * unrelated variables, which may never occur.
   */
  readonly isProven: boolean;
  /**
   * Variable values that make both conditions true. It may be undefined, because two conditions that are equal, or that share no
   * variables, are reported even without an example.
   */
  readonly example: Case | undefined;
  /**
   * The flow that the engine takes for the values in `example`. It may be a third flow, whose condition is checked earlier. It is
   * undefined if there is no example that decides this.
   */
  readonly taken: SequenceFlow | undefined;
  /**
   * A suggested condition for the flow with the lower priority, which excludes the values that the preferred flows match. It is
   * null if no values would be left, and undefined if no such condition can be written.
   */
  readonly suggestion: string | null | undefined;
}

/** The evidence that two conditions overlap. */
interface Evidence extends Pick<Overlap, 'isProven' | 'example'> {
  /** An additional requirement for an example, besides making both conditions true. */
  readonly isExample?: Predicate;
}

export class Overlaps {
  /** Whether the search for overlaps was complete. It becomes false once a search reaches a limit. */
  isComplete = true;
  readonly #branches: readonly Branch[];
  readonly #examples: ReadonlyMap<Condition, Case | undefined>;

  constructor(
    gateway: ExclusiveGateway,
    private readonly budget: Budget,
    private readonly shapeOf: ShapeOf,
  ) {
    this.#branches = branchesOf(gateway);
    const conditions = this.#branches.map(({ condition }) => condition);
    this.#examples = new Map(conditions.map((each) => [each, this.#find([each])]));
  }

  /**
   * Yields the overlaps between the gateway's conditions. Each flow gets at most one suggested new condition, so that all
   * suggestions can be applied together.
   */
  *all(): Generator<Overlap> {
    const counts = { proven: 0, suspected: 0 };
    const ranked = this.#ranked();
    for (const [rank, own] of ranked.entries()) {
      if (counts.proven === DATA_FLOW_LIMITS.maxOverlapsPerGateway || !this.#spend(rank / 8)) return;
      const rivals = ranked
        .slice(0, rank)
        .filter(
          ({ flow, condition }) =>
            flow.target !== own.flow.target && !areDisjoint(own.condition, condition, this.budget),
        )
        .reverse();
      const found = this.#strongest(own, rivals, counts.suspected < DATA_FLOW_LIMITS.maxOverlapsPerGateway);
      if (found === undefined) continue;
      const { rival, evidence } = found;
      counts[evidence.isProven ? 'proven' : 'suspected']++;
      yield {
        yielding: own.flow,
        preferred: rival.flow,
        isProven: evidence.isProven,
        ...this.#outcomeOf([own, rival], evidence),
        suggestion: this.#suggestionFor(
          own.condition,
          [rival, ...rivals].map(({ condition }) => condition),
        ),
      };
    }
  }

  /**
   * Sorts a gateway's outgoing flows by the priority that the author probably intends. That is the order in the file, except that
   * a narrower condition, such as `x > 100`, comes before a wider one, such as `x > 10`.
   */
  #ranked(): readonly Branch[] {
    const ranked: Branch[] = [];
    for (const branch of this.#branches.toReversed()) {
      const { condition } = branch;
      if (!this.#spend(ranked.length / 8)) break;
      const wider = ranked.findIndex(
        ({ condition: other }) =>
          other.text !== condition.text &&
          this.#isWithin(condition, other) &&
          !this.#isWithin(other, condition),
      );
      ranked.splice(wider < 0 ? ranked.length : wider, 0, branch);
    }
    return ranked;
  }

  #strongest(
    own: Branch,
    rivals: readonly Branch[],
    wantsSuspicion: boolean,
  ): { rival: Branch; evidence: Evidence } | undefined {
    let suspicion: { rival: Branch; evidence: Evidence } | undefined;
    for (const rival of rivals) {
      const needsProof = suspicion !== undefined || !wantsSuspicion;
      if (needsProof && areUnrelated(own.condition, rival.condition)) continue;
      const evidence = this.#evidenceOf(own.condition, rival.condition);
      if (evidence?.isProven === true) return { rival, evidence };
      if (evidence !== undefined && !needsProof) suspicion = { rival, evidence };
    }
    return suspicion;
  }

  #evidenceOf(one: Condition, other: Condition): Evidence | undefined {
    const both = [one, other];
    const example = this.#find(both);
    const evidence = (isProven: boolean): Evidence => ({ isProven, example });
    if (example === undefined) {
      const isImpossible = (each: Condition): boolean =>
        each.comparisons.isExact && this.#examples.get(each) === undefined;
      if (both.some(isImpossible) || both.every(({ comparisons }) => comparisons.isExact)) return undefined;
      if (isSameExpression(one.text, other.text)) return evidence(true);
      const isLikely =
        areUnrelated(one, other) ||
        both.some(({ text }) => text === 'true') ||
        thresholdsOverlap(one.node, other.node);
      return isLikely ? evidence(false) : undefined;
    }
    if (areUnrelated(one, other)) return evidence(false);
    const shared = new Set([...one.paths].filter((path) => other.paths.has(path)));
    if (both.some(({ comparisons }) => comparisons.comparesVariables) && shared.size > 0)
      return evidence(both.every(({ paths }) => paths.size === shared.size));
    // Look for values that make both conditions true, and for which one condition is true through the variables that both read,
    // whatever its other variables are. Such an example proves the overlap. Any other example needs certain values of unrelated
    // variables to coincide, which may never happen.
    const isExample: Predicate = (resultOf) => both.some((each) => resultOf(each, shared) === true);
    const proof = this.#find(both, isExample);
    return proof === undefined ? evidence(false) : { isProven: true, example: proof, isExample };
  }

  /**
   * Finds variable values for which both conditions of the pair are true, and the flow that the engine then takes. It prefers
   * values for which that flow is one of the pair, and not an earlier flow of the gateway.
   */
  #outcomeOf(pair: readonly Branch[], evidence: Evidence): Pick<Overlap, 'example' | 'taken'> {
    const undecided = { example: evidence.example, taken: undefined };
    if (evidence.example === undefined) return undecided;
    const evaluated = this.#branches.slice(
      0,
      this.#branches.findIndex((branch) => pair.includes(branch)) + 1,
    );
    const conditions = [...new Set([...pair, ...evaluated])].map(({ condition }) => condition);
    const search = new CaseSearch(conditions, this.budget, this.shapeOf);
    const both = pair.map(({ condition }) => condition);
    for (const winners of [pair, evaluated]) {
      let taken: Branch | undefined;
      const example = search.find(both, (resultOf, values) => {
        if (evidence.isExample?.(resultOf, values) === false) return false;
        taken = evaluated.find(({ condition }) => resultOf(condition) !== false);
        return taken !== undefined && winners.includes(taken) && resultOf(taken.condition) === true;
      });
      if (typeof example !== 'string') return { example, taken: taken?.flow };
    }
    return undecided;
  }

  #suggestionFor(own: Condition, rivals: readonly Condition[]): Overlap['suggestion'] {
    let excluded: readonly Condition[] = [];
    for (const rival of new Set(rivals)) {
      if (excluded.some((each) => this.#isWithin(rival, each))) continue;
      if (excluded.length > 0 && this.#evidenceOf(own, rival) === undefined) continue;
      excluded = [...excluded.filter((each) => !this.#isWithin(each, rival)), rival];
      if (excluded.length > DATA_FLOW_LIMITS.maxListedNames) return undefined;
    }
    const all = [own, ...excluded];
    const rest = new CaseSearch(all, this.budget, this.shapeOf).find([own], (resultOf) =>
      excluded.every((each) => resultOf(each) !== true),
    );
    if (rest === 'none' && all.every(({ comparisons }) => comparisons.isExact)) return null;
    if (excluded.some(({ text }) => isSameExpression(text, own.text))) return null;
    // The suggested condition negates the excluded conditions. If one of them can be null, it needs a null-safe negation, because
    // `not(null)` is null and would raise an incident at the gateway.
    const mayBeNull = (other: Condition): boolean =>
      [...other.paths].some((path) => !own.paths.has(path)) ||
      new CaseSearch([own, other], this.budget).find([own], (resultOf) => resultOf(other) === null) !==
        'none';
    return exclusiveCondition(
      own.text,
      excluded.map(({ text }) => text),
      excluded.some(mayBeNull),
    );
  }

  /** Whether `outer` was true for all tried values that make `inner` true. */
  #isWithin(inner: Condition, outer: Condition): boolean {
    if (
      this.#examples.get(inner) === undefined ||
      !mayContain(outer, inner, this.budget) ||
      areUnrelated(inner, outer)
    )
      return false;
    const search = new CaseSearch([inner, outer], this.budget, this.shapeOf);
    return search.find([inner], (resultOf) => resultOf(outer) !== true) === 'none';
  }

  /** Searches for variable values that make all the conditions true. */
  #find(conditions: readonly Condition[], isWanted?: Predicate): Case | undefined {
    const found = new CaseSearch(conditions, this.budget, this.shapeOf).find(conditions, isWanted);
    this.isComplete &&= found !== 'unknown';
    return typeof found === 'string' ? undefined : found;
  }

  #spend(steps: number): boolean {
    if (!this.budget.spend(steps)) this.isComplete = false;
    return !this.budget.isExhausted;
  }
}

/**
 * Whether both conditions read variables, but have none in common. A variable and one of its fields, such as `order` and
 * `order.total`, count as the same variable.
 */
function areUnrelated({ paths: one }: Condition, { paths: other }: Condition): boolean {
  if (one.size === 0 || other.size === 0) return false;
  for (const a of one)
    for (const b of other) if (a === b || a.startsWith(`${b}.`) || b.startsWith(`${a}.`)) return false;
  return true;
}
