/**
 * A business knowledge model: reusable logic with parameters, invoked from FEEL like a function or by a boxed
 * invocation. Every invocation with fitting arguments is recorded in the audit.
 */
import { FeelError, FeelFunction, type FeelValue, spend, retainValues } from '@grevy/feel';
import type { Outcome } from '../evaluation/outcome.js';
import type { Scope } from '../evaluation/scope.js';
import { AUDITED_VALUE, BINDING_STEPS } from '../limits.js';
import { bindArguments, type FormalParameter } from './formal-parameter.js';
import type { DecisionLogic } from './logic.js';

export class BusinessKnowledgeModel {
  constructor(
    readonly id: string,
    readonly name: string,
    readonly parameters: readonly FormalParameter[],
    private readonly logic: DecisionLogic,
    private readonly required: readonly BusinessKnowledgeModel[],
  ) {}

  /**
   * Returns the model as a function for FEEL expressions. Its logic resolves a name in the arguments, then in the required
   * models, then in the input variables. It cannot see the caller's scope.
   */
  asFunction(scope: Scope): FeelFunction {
    spend(BINDING_STEPS + this.parameters.length);
    retainValues(AUDITED_VALUE.bytes);
    // The scope with the required models is built only when the function is called. Building it at once would recurse through all
    // required models, along exponentially many paths.
    let outer: Scope | undefined;
    return new FeelFunction({
      parameters: this.parameters.map(({ name }) => name),
      invoke: (args) => {
        const bound = bindArguments(this.parameters, args);
        if (!bound.ok) return new FeelError(bound.failure);
        outer ??= withModels(scope.inputs, this.required);
        const outcome = this.#evaluate(outer.with(bound.bindings));
        return outcome.ok ? outcome.value : new FeelError(outcome.failure);
      },
    });
  }

  /**
   * Evaluates the logic for a boxed invocation. A name is resolved in the required models, then in the arguments, then in the
   * scope of the invoking logic.
   */
  invoke(args: ReadonlyMap<string, FeelValue>, scope: Scope): Outcome {
    return this.#evaluate(withModels(scope.with(args), this.required));
  }

  #evaluate(scope: Scope): Outcome {
    const { outcome, audit } = this.logic.evaluate(scope);
    return scope.trail.record(this, this.logic.kind, outcome, audit) ?? outcome;
  }
}

/** Returns a nested scope in which each business knowledge model is bound to its name as a function. */
export function withModels(scope: Scope, models: readonly BusinessKnowledgeModel[]): Scope {
  if (models.length === 0) return scope;
  return scope.with(new Map(models.map((model) => [model.name, model.asFunction(scope)])));
}
