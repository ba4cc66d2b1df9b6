/**
 * Searches for variable values that give conditions certain results, by running the FEEL evaluator. A variable gets a value only
 * when it is read, so a comparison that decides a condition prunes all combinations of the later variables.
 */
import { FeelContext, type FeelValue } from '@grevy/feel';
import { DATA_FLOW_LIMITS } from '../../limits.js';
import type { Budget } from '../budget.js';
import type { Shape } from '../shape.js';
import { candidatesOf, type Candidate, type Candidates } from './candidates.js';
import { requiredPathsOf } from './comparisons.js';
import type { Condition } from './condition.js';

/** One assignment of sample values to the variable paths that the conditions have read. */
export type Case = ReadonlyMap<string, Candidate>;

/**
 * Evaluates a condition with the values that are being tried.
 * @param only if given, only these paths have a value, and all others are null
 */
export type ResultOf = (condition: Condition, only?: ReadonlySet<string>) => boolean | null;

export type Predicate = (resultOf: ResultOf, values: Case) => boolean;

/** The type that a contract gives a path; undefined if the path can have any value. */
export type ShapeOf = (path: string) => Shape | undefined;

const STEPS_PER_COMPARISON = 8;

export class CaseSearch {
  /** The names of the entries that are read, by the path of their object. */
  readonly #entries = new Map<string, Set<string>>();
  readonly #candidates = new Map<string, Candidates>();

  constructor(
    conditions: readonly Condition[],
    private readonly budget: Budget,
    shapeOf: ShapeOf = () => undefined,
  ) {
    const comparisons = conditions.flatMap((condition) => condition.comparisons.all);
    if (!budget.spend(conditions.length + comparisons.length * STEPS_PER_COMPARISON)) return;
    const byPath = Map.groupBy(comparisons, ({ path }) => path);
    for (const path of byPath.keys()) {
      for (let end = path.indexOf('.'); end >= 0; end = path.indexOf('.', end + 1)) {
        const [owner, [name = '']] = [path.slice(0, end), path.slice(end + 1).split('.', 1)];
        this.#entries.set(owner, (this.#entries.get(owner) ?? new Set<string>()).add(name));
      }
    }
    for (const path of new Set([...byPath.keys(), ...this.#entries.keys()]))
      this.#candidates.set(
        path,
        candidatesOf(path, byPath.get(path) ?? [], this.#entries.has(path), shapeOf(path)),
      );
  }

  /**
   * Searches for variable values that make conditions true. It first tries values of the types that the conditions compare with,
   * and then null and other types. Returns 'unknown' if it reaches a limit. The result 'none' is a proof only if the sample
   * values cover all cases of the conditions.
   * @param met the conditions that have to be true
   */
  find(met: readonly Condition[], isWanted: Predicate = () => true): Case | 'none' | 'unknown' {
    const isFound: Predicate = (resultOf, values) =>
      met.every((each) => resultOf(each) === true) && isWanted(resultOf, values);
    const usual = this.#search(isFound, () => 'usual');
    if (typeof usual !== 'string') return usual;
    // The second search also tries null as a value. It does not do so for variables that must be non-null for the conditions to
    // be true. A null operand does not short-circuit an `and`, so trying null for each of them would take exponential time.
    const required = new Set(met.flatMap(({ node }) => requiredPathsOf(node)));
    return this.#search(isFound, (path) => (required.has(path) ? 'usual' : 'all'));
  }

  #search(isWanted: Predicate, triedFor: (path: string) => keyof Candidates): Case | 'none' | 'unknown' {
    /**
     * For each variable path, the index of the sample value that is being tried, in the order in which the paths were first read.
     * The search enumerates all combinations by advancing the last entry first.
     */
    const choices: { readonly path: string; index: number }[] = [];
    const values = new Map<string, Candidate>();
    const candidateAt = (path: string, index: number): Candidate | undefined =>
      this.#candidates.get(path)?.[triedFor(path)][index];
    const valueAt = (path: string, only?: ReadonlySet<string>): FeelValue => {
      if (only !== undefined && !only.has(path) && !this.#entries.has(path)) return null;
      const candidate = values.get(path) ?? candidateAt(path, 0) ?? { value: null, text: `${path} = null` };
      if (!values.has(path)) choices.push({ path, index: 0 });
      values.set(path, candidate);
      if (candidate.value !== undefined) return candidate.value;
      return new Entries([...(this.#entries.get(path) ?? [])], (name) => valueAt(`${path}.${name}`, only));
    };
    const resultOf: ResultOf = (condition, only) =>
      condition.resultWith((name) => valueAt(name, only), this.budget);
    const advance = (): boolean => {
      for (let last = choices.at(-1); last !== undefined; last = choices.at(-1)) {
        const next = candidateAt(last.path, ++last.index);
        if (next !== undefined) {
          values.set(last.path, next);
          return true;
        }
        values.delete(last.path);
        choices.pop();
      }
      return false;
    };
    for (let count = 0; count < DATA_FLOW_LIMITS.maxProofCases; count++) {
      const isFound = isWanted(resultOf, values);
      if (this.budget.isExhausted) break;
      if (isFound) return values;
      if (!advance()) return 'none';
    }
    return 'unknown';
  }
}

/** An object whose entries get their values when they are read. */
class Entries extends FeelContext {
  constructor(
    private readonly names: readonly string[],
    private readonly valueOfEntry: (name: string) => FeelValue,
  ) {
    super('content');
  }

  override get(key: string): FeelValue | undefined {
    return this.names.includes(key) ? this.valueOfEntry(key) : undefined;
  }

  override get size(): number {
    return this.names.length;
  }

  override keys(): readonly string[] {
    return this.names;
  }
}

/** Formats the values as FEEL, such as `total = 5 and tier = "gold"`. An object is described by its entries. */
export function formatCase(values: Case): string {
  const owners = new Set([...values.keys()].map((path) => path.slice(0, Math.max(0, path.lastIndexOf('.')))));
  return [...values].flatMap(([path, { text }]) => (owners.has(path) ? [] : text)).join(' and ');
}
