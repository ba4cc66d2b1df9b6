/** A variable of a process or of an element, with every place at which the models write to it. */
import type { ProcessElement } from '../model/elements.js';
import type { Budget } from './budget.js';
import type { Point } from './control-flow.js';
import type { ElementData, ModelText } from './element-data.js';
import type { Scope } from './scope.js';
import { orElse, UNKNOWN, type Field, type Shape } from './shape.js';

export interface Write extends Omit<Field, 'shape'> {
  readonly by: ElementData;
  readonly point: Point;
  /** The expression that gives the value. It is absent if a form, a worker or the engine writes the value. */
  readonly source?: ModelText;
  /**
   * Infers the shape of the written value, and is called once all writes are known. It is absent if the write says nothing about
   * the value.
   */
  readonly infer?: () => Shape;
}

export class Variable implements Field {
  readonly writes: Write[] = [];
  #shape: Shape | undefined;
  #isInferring = false;
  #dependsOnItself = false;

  constructor(private readonly budget: Budget) {}

  get shape(): Shape {
    if (this.#shape !== undefined) return this.#shape;
    if (this.#isInferring) {
      this.#dependsOnItself = true;
      return UNKNOWN;
    }
    this.#isInferring = true;
    const shape = this.budget.union(this.writes.flatMap(({ infer }) => infer?.() ?? []));
    // If the variable's only write reads the variable itself, as when `amount` is set to `number(amount)`, it must have an
    // earlier value from outside the model. That value is unknown.
    return (this.#shape =
      this.#dependsOnItself && this.writes.length === 1 ? orElse(shape, 'unknown') : shape);
  }
}

export class VariableScope implements Scope {
  readonly fields = new Map<string, Variable>();

  constructor(
    readonly parent: VariableScope | undefined,
    private readonly budget: Budget,
    /** The element that owns the scope. It is absent for the scope of a process. */
    readonly owner?: ProcessElement,
  ) {}

  get root(): VariableScope {
    return this.parent?.root ?? this;
  }

  /** Returns the variable of this name in this scope, and creates it if necessary. Outer scopes are ignored. */
  local(name: string): Variable {
    const variable = this.fields.get(name) ?? new Variable(this.budget);
    this.fields.set(name, variable);
    return variable;
  }

  /**
   * Returns the scope into which a propagated variable is written: the nearest scope that has a variable with this name, or else
   * the process scope (spec 10 §5.3).
   */
  nearest(name: string): VariableScope {
    this.budget.spend(1 / 8);
    return this.fields.has(name) ? this : (this.parent?.nearest(name) ?? this);
  }
}
