/** The seeded source of all random choices in one scenario. */

export type Weighted<T> = readonly [weight: number, value: T];

/** The share of features that a seed enables is drawn from this list. */
const SHARES_OF_FEATURES = [0.25, 0.4, 0.4, 0.6, 0.9];

export class Dice {
  readonly #features = new Map<string, boolean>();
  readonly #shareOfFeatures: number;

  constructor(readonly random: () => number) {
    this.#shareOfFeatures = this.oneOf(SHARES_OF_FEATURES);
  }

  /**
   * Whether this seed enables a feature. Each seed enables only some features and uses them often, so that two rare features are
   * combined far more often than if every seed used all of them (swarm testing, Groce et al., 2012).
   */
  enables(feature: string): boolean {
    const isEnabled = this.#features.get(feature) ?? this.chance(this.#shareOfFeatures);
    this.#features.set(feature, isEnabled);
    return isEnabled;
  }

  /** Whether the feature is enabled, and is to be used this time. */
  uses(feature: string, probability: number): boolean {
    return this.enables(feature) && this.chance(probability);
  }

  chance(probability: number): boolean {
    return this.random() < probability;
  }

  /** Returns a random integer from `lowest` to `highest`, both inclusive. */
  integer(lowest: number, highest: number): number {
    return lowest + Math.floor(this.random() * (highest - lowest + 1));
  }

  oneOf<T>(items: readonly T[]): T {
    return this.weighted(items.map((item) => [1, item]));
  }

  /** Returns a random item, or undefined if the list is empty. */
  anyOf<T>(items: readonly T[]): T | undefined {
    return items[this.integer(0, items.length - 1)];
  }

  weighted<T>(choices: readonly Weighted<T>[]): T {
    let rest = this.random() * choices.reduce((sum, [weight]) => sum + weight, 0);
    for (const [weight, value] of choices) {
      rest -= weight;
      if (rest < 0) return value;
    }
    throw new Error('Expected at least one choice with a weight');
  }

  /** Returns a random subset that includes each item with the given probability, in the original order. */
  someOf<T>(items: readonly T[], probability: number): T[] {
    return items.filter(() => this.chance(probability));
  }

  times<T>(lowest: number, highest: number, draw: () => T): T[] {
    return Array.from({ length: this.integer(lowest, highest) }, draw);
  }
}
