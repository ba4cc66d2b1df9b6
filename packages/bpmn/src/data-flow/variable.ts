/** A variable of a process or of an element, with all that the models write to it. */
import type { Budget } from './budget.js';
import type { ElementData, ModelText } from './element-data.js';
import type { Scope } from './scope.js';
import { orElse, UNKNOWN, type Field, type Shape } from './shape.js';

export interface Write {
  readonly by: ElementData;
  /** Absent if a form, a worker or the engine writes the value. */
  readonly source?: ModelText;
  /** Absent if the write says nothing about the value. It is called once all writes are known. */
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
    // With `amount` = `number(amount)` as the only write, the first value comes from elsewhere.
    return (this.#shape =
      this.#dependsOnItself && this.writes.length === 1 ? orElse(shape, 'unknown') : shape);
  }
}

export class VariableScope implements Scope {
  readonly fields = new Map<string, Variable>();

  constructor(
    readonly parent: VariableScope | undefined,
    private readonly budget: Budget,
  ) {}

  /** The variable of this very scope, which is created if necessary. */
  local(name: string): Variable {
    const variable = this.fields.get(name) ?? new Variable(this.budget);
    this.fields.set(name, variable);
    return variable;
  }

  /** The variable that a propagated value reaches: the nearest of this name, or else a new one of the process (spec 10 §5.3). */
  nearest(name: string): Variable {
    this.budget.spend(1 / 8);
    return this.fields.get(name) ?? this.parent?.nearest(name) ?? this.local(name);
  }
}
