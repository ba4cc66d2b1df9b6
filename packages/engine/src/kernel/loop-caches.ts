/**
 * The caches that keep a multi-instance activity linear in its items. Without them, every inner instance would evaluate the
 * whole input collection, and scan each large variable that it reads.
 *
 * Invariants:
 *  1. No result depends on a cache. An entry is used only while its variables are unchanged, so a rollback needs no care.
 *  2. The caches are bounded. The least recently used list is evicted, and small lists are evaluated anew.
 */
import { JsonCache, type FeelExpression, type FeelList, type JsonVariable } from '@grevy/feel';
import {
  MAX_COMPARED_VARIABLE_LENGTH,
  MAX_REMEMBERED_ITEMS,
  MAX_REMEMBERED_LISTS,
  MIN_REMEMBERED_ITEMS,
} from '../limits.js';

/** The cached result of a list expression, with the variables that the evaluation has read. */
export interface EvaluatedList {
  readonly expression: FeelExpression;
  readonly reads: ReadonlyMap<string, JsonVariable | undefined>;
  readonly items: FeelList;
}

export class LoopCaches {
  readonly variables = new JsonCache();
  readonly #evaluated: EvaluatedList[] = [];

  /** Returns the cached result of an expression, if the variables that it read are unchanged. */
  evaluatedList(
    expression: FeelExpression,
    variable: (name: string) => JsonVariable | undefined,
  ): EvaluatedList | undefined {
    const entries = this.#evaluated;
    const index = entries.findIndex(({ expression: other, reads }) => {
      if (other !== expression) return false;
      for (const [name, read] of reads) if (!isUnchanged(read, variable(name))) return false;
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

/**
 * Whether a variable is unchanged. A large variable is compared by object identity, to avoid comparing its text for every loop
 * item. It therefore also counts as changed if it was rewritten with the same value, or reloaded from the checkpoint.
 */
function isUnchanged(before: JsonVariable | undefined, now: JsonVariable | undefined): boolean {
  if (before === now) return true;
  return (
    before !== undefined && before.value.length <= MAX_COMPARED_VARIABLE_LENGTH && before.value === now?.value
  );
}
