/** A decision of a decision requirements graph, with all that it requires. */
import type { LogicKind } from '../evaluation/audit.js';
import type { Outcome } from '../evaluation/outcome.js';
import type { Scope } from '../evaluation/scope.js';
import { withModels, type BusinessKnowledgeModel } from '../logic/business-knowledge-model.js';
import type { DecisionLogic } from '../logic/logic.js';
import { checkType } from '../logic/type-check.js';
import type { FeelValue } from '@grevy/feel';

export interface DecisionParts {
  readonly id: string;
  readonly name: string;
  readonly versionTag: string;
  /** The name under which other decisions read the result: the variable's name, or else the decision's id, or else its name. */
  readonly resultName: string;
  /** The type of the decision's variable, or '' if it has no type. */
  readonly resultTypeRef: string;
  readonly logic: DecisionLogic;
  readonly requiredModels: readonly BusinessKnowledgeModel[];
  readonly requiredDecisions: readonly Decision[];
}

export class Decision {
  /** The decision's id, or '' if the model omits it. A decision without an id cannot be found with `decisionById`. */
  readonly id: string;
  readonly name: string;
  /** The value of its `zeebe:versionTag`; '' if it has none. */
  readonly versionTag: string;

  constructor(private readonly parts: DecisionParts) {
    this.id = parts.id;
    this.name = parts.name;
    this.versionTag = parts.versionTag;
  }

  /** The kind of the decision's logic, such as a decision table. */
  get logic(): LogicKind {
    return this.parts.logic.kind;
  }

  /**
   * Evaluates the required decisions, in document order and each as often as it is required, then the decision
   * itself. `inputs` is the scope of the evaluation's input variables.
   */
  evaluate(inputs: Scope): Outcome {
    const { requiredDecisions, requiredModels, logic, resultTypeRef } = this.parts;
    const results = new Map<string, FeelValue>();
    for (const required of requiredDecisions) {
      const outcome = required.evaluate(inputs);
      if (!outcome.ok) return outcome;
      results.set(required.parts.resultName, outcome.value);
    }
    const scope = withModels(results.size === 0 ? inputs : inputs.with(results), requiredModels);
    const { outcome, audit } = logic.evaluate(scope);
    const tooMany = inputs.trail.record(this, logic.kind, outcome, audit);
    if (tooMany !== undefined) return tooMany;
    return outcome.ok ? checkType(outcome.value, resultTypeRef) : outcome;
  }
}
