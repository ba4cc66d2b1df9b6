/**
 * Meters the use of a cache that all evaluations share. Each budget pays for its own first use of an entry, whether or not the
 * shared cache has it, so an evaluation takes the same steps on a warm server and on a cold one.
 */
import { currentBudget, spend, type Budget } from './meter.js';

export class MeteredCache<Value> {
  readonly #byBudget = new WeakMap<Budget, { misses: number; readonly entries: Map<string, Value> }>();

  /**
   * Creates the meter for one shared cache.
   * @param freeMisses how many distinct cache entries may be used under one evaluation budget before further entries cost steps
   */
  constructor(
    private readonly maxEntries: number,
    private readonly freeMisses = 0,
  ) {}

  get(key: string, steps: number, load: () => Value): Value {
    const budget = currentBudget();
    if (budget === undefined) return load();
    const own = this.#byBudget.get(budget) ?? { misses: 0, entries: new Map<string, Value>() };
    const known = own.entries.get(key);
    if (known !== undefined) return known;
    this.#byBudget.set(budget, own);
    if (++own.misses > this.freeMisses) spend(steps);
    if (own.entries.size >= this.maxEntries) own.entries.clear();
    const value = load();
    own.entries.set(key, value);
    return value;
  }
}
