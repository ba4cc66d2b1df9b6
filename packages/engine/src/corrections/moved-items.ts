/** Tells an item that was edited in its place from one that was edited and moved, by the values that items share (spec 13 §9.7). */
import { FeelContext, type FeelValue, isList, LimitExceeded } from '@grevy/feel';
import { MAX_COMPARED_LOOP_ITEMS } from '../limits.js';

/** The scalars of an item, each with and without its path, so that an item is also recognized under other field names. */
type Features = ReadonlySet<string>;

/** The items that have each feature. */
type Holders = ReadonlyMap<string, readonly Features[]>;

const NO_FEATURES: Features = new Set();

/** Compares each item with a limited number of others, so the cost is linear in the lists. */
export class MovedItems {
  /** A number stands for each path, whose text would be repeated for all scalars below it. */
  readonly #paths = new Map<string, number>();
  readonly #stored: readonly Features[];
  readonly #corrected: readonly Features[];
  readonly #losers: Holders;
  readonly #gainers: Holders;
  #holders: Holders | undefined;

  constructor(
    stored: readonly FeelValue[],
    corrected: readonly FeelValue[],
    private readonly jsonOf: (scalar: FeelValue) => string | undefined,
  ) {
    this.#stored = stored.map((item) => this.#featuresOf(item));
    this.#corrected = corrected.map((item) => this.#featuresOf(item));
    this.#losers = holdersOf(this.#stored, this.#corrected);
    this.#gainers = holdersOf(this.#corrected, this.#stored);
  }

  /** Whether a value has moved from or to this position, between two items that are at least as alike as the position's own. */
  hasMoved(index: number): boolean {
    const [before = NO_FEATURES, after = NO_FEATURES] = [this.#stored[index], this.#corrected[index]];
    const kept = countShared(before, after);
    return hasRival(after, before, this.#losers, kept) || hasRival(before, after, this.#gainers, kept);
  }

  /** For an instance whose item is no longer in the stored list, which then cannot show which values have moved. */
  fitsBetterElsewhere(item: FeelValue, index: number): boolean {
    const [before, after = NO_FEATURES] = [this.#featuresOf(item), this.#corrected[index]];
    this.#holders ??= holdersOf(this.#corrected, []);
    return hasRival(before, after, this.#holders, countShared(before, after) + 1);
  }

  #featuresOf(item: FeelValue): Features {
    const features = new Set<string>();
    const add = (value: FeelValue, path: number): void => {
      if (isList(value) || value instanceof FeelContext) {
        for (const [name, inner] of value.entries()) add(inner, this.#pathTo(path, name));
        return;
      }
      // The string "20" and the number 20 are the same evidence.
      const text = (typeof value === 'string' ? value : (this.jsonOf(value) ?? '')).trim().toLowerCase();
      features.add(`${path} ${text}`).add(` ${text}`);
    };
    try {
      add(item, 0);
    } catch (error) {
      // FEEL does not read beyond a certain depth.
      if (!(error instanceof LimitExceeded)) throw error;
    }
    return features;
  }

  #pathTo(parent: number, name: string | number): number {
    const step = `${parent} ${name}`;
    const path = this.#paths.get(step) ?? this.#paths.size + 1;
    this.#paths.set(step, path);
    return path;
  }
}

/** Leaves out the features that an item shares with its counterpart at the same position. */
function holdersOf(items: readonly Features[], counterparts: readonly Features[]): Holders {
  const holders = new Map<string, Features[]>();
  for (const [index, item] of items.entries()) {
    for (const feature of item) {
      if (counterparts[index]?.has(feature) === true) continue;
      const known = holders.get(feature) ?? [];
      known.push(item);
      holders.set(feature, known);
    }
  }
  return holders;
}

/** Whether a holder of a feature that the counterpart lacks shares `minimum` features with the item. Rare features come first. */
function hasRival(item: Features, counterpart: Features, holders: Holders, minimum: number): boolean {
  const groups = [...item].map((feature) => (counterpart.has(feature) ? [] : (holders.get(feature) ?? [])));
  const compared = new Set<Features>();
  for (const group of groups.sort((one, other) => one.length - other.length)) {
    for (const rival of group) {
      if (compared.has(rival)) continue;
      if (countShared(item, rival) >= minimum) return true;
      if (compared.add(rival).size === MAX_COMPARED_LOOP_ITEMS) return false;
    }
  }
  return false;
}

function countShared(item: Features, other: Features): number {
  let count = 0;
  for (const feature of item) if (other.has(feature)) count++;
  return count;
}
