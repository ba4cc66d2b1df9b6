/**
 * What the engine remembers between batches so that a multi-instance activity over n items stays linear: without it,
 * every inner instance would evaluate the whole input collection.
 *
 * Invariants:
 *  1. Caches, not state: nothing depends on whether something is remembered. What is remembered is used only while
 *     everything that it was made of is the same text as then; a rollback therefore needs no care.
 *  2. Bounded: the least recently used is forgotten. Small lists are not remembered, making them anew costs little.
 */
import type { FeelExpression, FeelList } from '@grevy/feel';
import type { JsonText } from '@grevy/protocol';
import { MAX_REMEMBERED_ITEMS, MAX_REMEMBERED_LISTS, MIN_REMEMBERED_ITEMS } from '../limits.js';

/** A list that an expression gave, and the variables that it read for it. */
export interface EvaluatedList {
  readonly expression: FeelExpression;
  readonly reads: ReadonlyMap<string, JsonText | undefined>;
  readonly items: FeelList;
}

export class LoopCaches {
  readonly #evaluated: EvaluatedList[] = [];

  /** The list that the expression gave when the variables that it reads had the values they have now. */
  evaluatedList(
    expression: FeelExpression,
    variable: (name: string) => JsonText | undefined,
  ): EvaluatedList | undefined {
    const entries = this.#evaluated;
    const index = entries.findIndex(({ expression: other, reads }) => {
      if (other !== expression) return false;
      for (const [name, text] of reads) if (variable(name) !== text) return false;
      return true;
    });
    if (index > 0) entries.unshift(...entries.splice(index, 1));
    return index < 0 ? undefined : entries[0];
  }

  rememberEvaluated(list: EvaluatedList): void {
    if (list.items.length < MIN_REMEMBERED_ITEMS) return;
    const entries = this.#evaluated;
    entries.unshift(list);
    let itemCount = 0;
    const kept = entries.findIndex(({ items }, index) => {
      itemCount += items.length;
      return index === MAX_REMEMBERED_LISTS || itemCount > MAX_REMEMBERED_ITEMS;
    });
    if (kept >= 0) entries.length = kept;
  }
}
