/**
 * A boxed context is a list of named entries, each of which can read the earlier entries. If the last entry has no name, its
 * value is the result. Otherwise the result is a context of all entries.
 */
import { FeelFunction, MapContext, type FeelContext, type FeelValue, type Lookup, spend } from '@grevy/feel';
import { success } from '../evaluation/outcome.js';
import type { Scope } from '../evaluation/scope.js';
import { BINDING_STEPS } from '../limits.js';
import type { BoxedExpression, DecisionLogic, LogicResult } from './logic.js';

export interface ContextEntry {
  readonly name: string;
  readonly expression: BoxedExpression;
}

export class Context implements DecisionLogic {
  readonly kind = 'CONTEXT';

  constructor(
    private readonly entries: readonly ContextEntry[],
    /** The expression of the final, unnamed entry, if there is one. Its value is the context's result. */
    private readonly result: BoxedExpression | undefined,
  ) {}

  evaluate(scope: Scope): LogicResult {
    const values = new EntryValues();
    for (const { name, expression } of this.entries) {
      const { outcome } = expression.evaluate(scope.extend(values.soFar()));
      if (!outcome.ok) return { outcome, audit: { entries: new Map() } };
      spend(BINDING_STEPS);
      values.add(name, outcome.value);
    }
    const entries = values.latest;
    if (this.result === undefined) return { outcome: success(contextFrom(entries)), audit: { entries } };
    const { outcome } = this.result.evaluate(scope.extend(values.soFar()));
    return { outcome, audit: { entries } };
  }
}

/**
 * Stores the values of a context's entries during evaluation. A function defined in an entry sees only the earlier entries, even
 * if it is invoked after later entries were added.
 */
class EntryValues {
  readonly latest = new Map<string, FeelValue>();
  #count = 0;
  /** All values that each name has had, with the position of the entry that set each value. */
  readonly #versions = new Map<string, { readonly position: number; readonly value: FeelValue }[]>();

  add(name: string, value: FeelValue): void {
    this.latest.set(name, value);
    const versions = this.#versions.get(name);
    const version = { position: this.#count++, value };
    if (versions === undefined) this.#versions.set(name, [version]);
    else versions.push(version);
  }

  /** Returns a lookup of the entries added so far. Entries added later stay invisible to it. */
  soFar(): Lookup {
    const count = this.#count;
    const versions = this.#versions;
    return (name) => versions.get(name)?.findLast(({ position }) => position < count)?.value;
  }
}

/**
 * Builds the result of a boxed context. An entry whose value is a function can be both read as a value and invoked by name,
 * unlike in a FEEL context literal.
 */
function contextFrom(values: ReadonlyMap<string, FeelValue>): FeelContext {
  const functions = new Map<string, readonly FeelFunction[]>();
  for (const [name, value] of values) {
    if (value instanceof FeelFunction) functions.set(name, [value]);
  }
  return new MapContext(values, 'content', functions);
}
