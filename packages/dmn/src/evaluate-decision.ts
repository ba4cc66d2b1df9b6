/** Evaluates a decision of a model with everything that it requires. */
import {
  LimitExceeded,
  type FeelRuntime,
  type FeelValue,
  type Lookup,
  cachedLookup,
  DEFAULT_MAX_STEPS,
  metered,
  type Budget,
} from '@grevy/feel';
import { AuditTrail, type EvaluatedDecision } from './evaluation/audit.js';
import { leavingValue } from './evaluation/leaving-value.js';
import { failure, success, type Outcome } from './evaluation/outcome.js';
import { Scope } from './evaluation/scope.js';
import type { Decision } from './model/decision.js';
import type { DmnModel } from './model/dmn-model.js';

export type DecisionEvaluation =
  | { readonly ok: true; readonly value: FeelValue; readonly evaluated: readonly EvaluatedDecision[] }
  | {
      readonly ok: false;
      /** The failure message in Zeebe's wording, without the prefix `Expected to evaluate decision …`. */
      readonly message: string;
      /** The decision or business knowledge model that was evaluated last, else the requested decision. */
      readonly failedDecisionId: string;
      readonly evaluated: readonly EvaluatedDecision[];
    };

/**
 * Evaluates a decision.
 *
 * @param requested the decision's id, or the decision itself, since a decision may have no id
 * @param lookup returns an input variable, or undefined if it does not exist. It is called when an expression first reads a name.
 * @param runtime the clock, time zone and randomness of the expressions. Its budget limits the whole evaluation. Its functions
 * are ignored: DMN knows only FEEL's built-in functions and the business knowledge models of the file.
 */
export function evaluateDecision(
  model: DmnModel,
  requested: string | Decision,
  lookup: Lookup,
  runtime: FeelRuntime,
): DecisionEvaluation {
  const requestedId = typeof requested === 'string' ? requested : requested.id;
  const decision = typeof requested === 'string' ? model.decisionById(requested) : requested;
  const trail = new AuditTrail();
  const budget = runtime.budget ?? { steps: DEFAULT_MAX_STEPS };
  const outcome =
    decision === undefined
      ? failure(`no decision found with id '${requestedId}'`)
      : withinLimits(budget, () => {
          const result = decision.evaluate(Scope.ofInputs(cachedLookup(lookup), { runtime, budget, trail }));
          return result.ok ? success(leavingValue(result.value)) : result;
        });
  const evaluated = trail.all;
  if (outcome.ok) return { ok: true, value: outcome.value, evaluated };
  const failedDecisionId = evaluated.at(-1)?.id ?? requestedId;
  return { ok: false, message: outcome.failure, failedDecisionId, evaluated };
}

/** Runs `evaluate` under the budget, and turns an exceeded limit, such as a too deeply nested result, into a failure. */
function withinLimits(budget: Budget, evaluate: () => Outcome): Outcome {
  try {
    return metered(budget, evaluate);
  } catch (error) {
    if (error instanceof LimitExceeded) return failure(error.message);
    throw error;
  }
}
