/**
 * Infers the shapes (static types) of written values on demand, and caches them. If the process has a loop, shapes may depend on
 * each other in a cycle.
 */
import { DATA_FLOW_LIMITS } from '../limits.js';
import { NEVER, UNKNOWN, type Shape } from './shape.js';

export class LazyShapes {
  readonly #inferring: object[] = [];

  /**
   * Returns a function that infers and caches the shape (the static type) of a value that is written to a variable. If the write
   * reads its own result, as in `x = x + 1`, that read is ignored. If several writes depend on each other in a cycle, the shape
   * is unknown.
   */
  lazy(write: object, infer: () => Shape): () => Shape {
    let shape: Shape | undefined;
    let isInferring = false;
    return () => {
      if (shape !== undefined) return shape;
      if (isInferring) return this.#inferring.at(-1) === write ? NEVER : UNKNOWN;
      if (this.#inferring.length > DATA_FLOW_LIMITS.maxInferenceDepth) return UNKNOWN;
      isInferring = true;
      this.#inferring.push(write);
      shape = infer();
      this.#inferring.pop();
      return shape;
    };
  }
}
