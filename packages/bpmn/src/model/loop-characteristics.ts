/** Multi-instance settings of an activity (spec 11 §11.8). */
import type { CompiledExpression, Expression } from './expression.js';

export interface LoopCharacteristics {
  readonly isSequential: boolean;
  /** The input collection, which must evaluate to a list. */
  readonly inputCollection: Expression;
  /** Whether the collection is read once and stored, instead of anew for each inner instance (spec 30 §14). */
  readonly readsInputOnce: boolean;
  /**
   * Whether variables that a called process returns are kept from overwriting the output collection. The called process may hold
   * an outdated copy of that collection.
   */
  readonly protectsOutput: boolean;
  /** Variable that holds the item of an inner instance. */
  readonly inputElement: string | undefined;
  readonly output: LoopOutput | undefined;
  /**
   * The completion condition, which must evaluate to a boolean. Static text is accepted at deployment, but fails when it is
   * evaluated.
   */
  readonly completionCondition: Expression | undefined;
}

export interface LoopOutput {
  /** Variable that collects the results. */
  readonly collection: string;
  readonly element: CompiledExpression;
  /**
   * The variable that the output element expression reads, if the expression is a plain variable or a path (`a` for `a.b`). The
   * engine initialises that variable to null.
   */
  readonly elementVariable: string | undefined;
}
