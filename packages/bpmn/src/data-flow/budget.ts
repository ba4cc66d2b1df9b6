/** Limits the work of an analysis. A form or a decision is read once for each element that uses it, which could take quadratic time. */
import { DATA_FLOW_LIMITS } from '../limits.js';
import { union, UNKNOWN, type Shape } from './shape.js';

export class Budget {
  #steps = 0;
  #depth = 0;

  get isExhausted(): boolean {
    return this.#steps > DATA_FLOW_LIMITS.maxSteps;
  }

  /** @returns whether the work may be done */
  spend(steps: number): boolean {
    this.#steps += steps;
    return !this.isExhausted;
  }

  /** One level of a recursion. Variables that are computed from each other nest as deeply as the model is long. */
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
