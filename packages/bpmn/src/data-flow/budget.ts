/**
 * Limits the work of a data flow analysis. Without a limit it could take quadratic time, because a form or a decision is analysed
 * again for each element that uses it.
 */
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
   * Runs one level of a recursive type inference, or returns an unknown shape if the recursion is too deep. A limit is needed
   * because each variable that is computed from another one adds a level, so a long model could overflow the stack.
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
