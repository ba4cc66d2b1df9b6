/** Looks for a smaller scenario that breaks the same rule. */
import type { Exploration } from '../exploration.js';
import { MAX_SHRINKING_RUNS } from '../limits.js';
import type { Scenario, Step } from '../scenario.js';
import { simplerInstallations, simplerSteps } from './simplifications.js';

export type Repeat = (scenario: Scenario) => Promise<Exploration>;

/** Shrinks a failing scenario, and returns the smallest failing exploration that it finds within `MAX_SHRINKING_RUNS`. */
export async function shrink(failed: Exploration, repeat: Repeat): Promise<Exploration> {
  const shrinking = new Shrinking(failed, repeat);
  await shrinking.removeReadsAndRejections();
  for (let before; before !== shrinking.smallest;) {
    before = shrinking.smallest;
    await shrinking.simplifyInstallation();
    await shrinking.removeSteps();
    await shrinking.simplifySteps();
  }
  return shrinking.smallest;
}

class Shrinking {
  readonly #tried = new Set<string>();

  constructor(
    public smallest: Exploration,
    private readonly repeat: Repeat,
  ) {}

  /**
   * Tries to remove the steps that wrote no event, except the last step and those that advance the clock. Most steps write no
   * event, so this single run often removes most of a scenario.
   */
  async removeReadsAndRejections(): Promise<void> {
    const { effectiveSteps } = this.smallest;
    const last = this.#steps.at(-1);
    const matters = (step: Step) =>
      step === last || step.kind === 'advance' || effectiveSteps.includes(step.id);
    await this.#attempt({ steps: this.#steps.filter(matters) });
  }

  async simplifyInstallation(): Promise<void> {
    const changes = () => simplerInstallations(this.smallest.scenario.installation);
    await this.#attemptEach(changes, (installation) => ({ installation }));
  }

  /**
   * Tries to remove chunks of steps, halving the chunk size each round. It begins at the end, because later steps depend on
   * earlier ones.
   */
  async removeSteps(): Promise<void> {
    for (let length = this.#steps.length; length > 1;) {
      length = Math.ceil(length / 2);
      const ids = this.#steps.map(({ id }) => id);
      for (let end = ids.length; end > 0; end -= length) {
        const removed = ids.slice(Math.max(0, end - length), end);
        await this.#attempt({ steps: this.#steps.filter(({ id }) => !removed.includes(id)) });
      }
    }
  }

  async simplifySteps(): Promise<void> {
    for (const { id } of this.#steps.toReversed()) {
      const variants = () => {
        const step = this.#steps.find((each) => each.id === id);
        return step === undefined ? [] : simplerSteps(step);
      };
      await this.#attemptEach(variants, (simpler) => ({
        steps: this.#steps.map((step) => (step.id === id ? simpler : step)),
      }));
    }
  }

  get #steps(): readonly Step[] {
    return this.smallest.scenario.steps;
  }

  /**
   * Tries each simpler variant of a failing scenario in turn. A variant that still fails replaces the scenario, and the list of
   * variants is recomputed. The search then continues at the same index, because the earlier variants would probably be discarded
   * again.
   */
  async #attemptEach<Variant>(
    variantsOf: () => Iterable<Variant>,
    changeOf: (variant: Variant) => Partial<Scenario>,
  ): Promise<void> {
    let variants = [...variantsOf()];
    for (let index = 0, variant; (variant = variants[index]) !== undefined;) {
      if (await this.#attempt(changeOf(variant))) variants = [...variantsOf()];
      else index += 1;
    }
  }

  /** Runs the scenario with a change, and keeps the change if the same rule is still broken. Returns whether it was kept. */
  async #attempt(change: Partial<Scenario>): Promise<boolean> {
    if (this.#tried.size >= MAX_SHRINKING_RUNS) return false;
    const scenario = { ...this.smallest.scenario, ...change };
    const text = JSON.stringify(scenario);
    if (this.#tried.has(text) || text === JSON.stringify(this.smallest.scenario)) return false;
    this.#tried.add(text);
    const exploration = await this.repeat(scenario);
    if (exploration.finding?.rule !== this.smallest.finding?.rule) return false;
    this.smallest = exploration;
    return true;
  }
}
