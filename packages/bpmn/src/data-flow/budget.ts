/** Limits the work of an analysis. A form or a decision is read once for each element that uses it, which could take quadratic time. */
import { DATA_FLOW_LIMITS } from '../limits.js';
import { union, UNKNOWN, type Shape } from './shape.js';

export class Budget {
  #steps = 0;
  #depth = 0;

  get isExhausted(): boolean {
    return this.#steps > DATA_FLOW_LIMITS.maxSteps;
  }

  /**
   * Charges these steps to the budget.
   * @returns whether the budget still allows the work
   */
  spend(steps: number): boolean {
    this.#steps += steps;
    return !this.isExhausted;
  }

  /**
   * Runs one level of a recursive inference, or returns an unknown shape at the limit. The depth needs a limit, because variables
   * that are computed from each other nest as deeply as the model is long.
   */
  nested(infer: () => Shape): Shape {
    if (!this.spend(1) || this.#depth >= DATA_FLOW_LIMITS.maxInferenceDepth) return UNKNOWN;
    this.#depth++;
    const shape = infer();
    this.#depth--;
    return shape;
  }

  union(shapes: readonly Shape[]): Shape {
    return this.spend([...new Set(shapes)].reduce((sum, { size }) => sum + size, 0))
      ? union(shapes)
      : UNKNOWN;
  }
}
