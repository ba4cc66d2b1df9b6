/** Evaluates deployed decisions and writes DECISION_EVALUATION EVALUATED or FAILED (spec 14 §8, spec 03 §8.29). */
import { evaluateDecision, type EvaluatedDecision as Audit, type DmnModel } from '@grevy/dmn';
import { toJson, type FeelValue, type JsonResult, type Lookup, metered } from '@grevy/feel';
import {
  EMPTY_DOCUMENT,
  JSON_NULL,
  NO_KEY,
  type DecisionValue,
  type EvaluatedDecision,
  type JsonText,
  type Key,
  type ValueOf,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { storedText, VARIABLE_TEXTS } from '../variables/result-text.js';

type EvaluationValue = ValueOf<'DECISION_EVALUATION'>;

/** Identifies the business rule task for which a decision is evaluated. */
export type EvaluationContext = Pick<
  EvaluationValue,
  'bpmnProcessId' | 'processDefinitionKey' | 'processInstanceKey' | 'elementId' | 'elementInstanceKey'
>;

/** The context of an evaluation that a client asks for. */
export const STANDALONE: EvaluationContext = {
  bpmnProcessId: '',
  processDefinitionKey: NO_KEY,
  processInstanceKey: NO_KEY,
  elementId: '',
  elementInstanceKey: NO_KEY,
};

/** The evaluation as it was written to the log. */
export interface WrittenEvaluation {
  readonly key: Key;
  readonly intent: 'EVALUATED' | 'FAILED';
  readonly value: EvaluationValue;
}

/** Formats the error message for a failed lookup or evaluation. `decision` is the requested id or key. */
export function lookupFailure(decision: string, reason: string): string {
  return `Expected to evaluate decision '${decision}', but ${reason}`;
}

export function writeEvaluation(
  processing: Processing,
  decision: DecisionValue,
  variables: Lookup,
  context: EvaluationContext,
): WrittenEvaluation {
  const evaluation = evaluate(processing, decision, variables);
  const intent = evaluation.evaluationFailureMessage === '' ? 'EVALUATED' : 'FAILED';
  const value: EvaluationValue = {
    decisionKey: decision.decisionKey,
    decisionId: decision.decisionId,
    decisionName: decision.decisionName,
    decisionVersion: decision.version,
    decisionRequirementsId: decision.decisionRequirementsId,
    decisionRequirementsKey: decision.decisionRequirementsKey,
    variables: EMPTY_DOCUMENT,
    ...context,
    ...evaluation,
    tenantId: decision.tenantId,
  };
  const key = processing.newEvent('DECISION_EVALUATION', intent, value);
  return { key, intent, value };
}

type EvaluationResult = Pick<
  EvaluationValue,
  'decisionOutput' | 'evaluatedDecisions' | 'evaluationFailureMessage' | 'failedDecisionId'
>;

function evaluate(processing: Processing, decision: DecisionValue, variables: Lookup): EvaluationResult {
  const { decisionId, decisionRequirementsKey } = decision;
  const model = processing.state.decisionModels.get(decisionRequirementsKey);
  if (model === undefined) {
    return failed(decisionId, decisionId, 'the decision requirements graph is invalid', []);
  }
  // Serializing the audit and the result as JSON also counts against the expression budget.
  return metered(processing.expressionBudget, () => evaluateModel(processing, model, decision, variables));
}

function evaluateModel(
  processing: Processing,
  model: DmnModel,
  decision: DecisionValue,
  variables: Lookup,
): EvaluationResult {
  const { decisionId } = decision;
  const evaluation = evaluateDecision(model, decisionId, variables, processing.decisionRuntime);
  const evaluatedDecisions = evaluatedDecisionsOf(processing, decision, evaluation.evaluated);
  if (!evaluation.ok) {
    return failed(decisionId, evaluation.failedDecisionId, evaluation.message, evaluatedDecisions);
  }
  // The result is serialized anew. Decisions work on parsed values, so even an object that is passed through unchanged does not
  // keep its variable's original JSON text.
  const output = jsonOf(processing, decision, evaluation.value);
  if (!output.ok) return failed(decisionId, decisionId, output.failure, evaluatedDecisions);
  return {
    decisionOutput: output.json as JsonText,
    evaluatedDecisions,
    evaluationFailureMessage: '',
    failedDecisionId: '',
  };
}

function failed(
  requestedId: string,
  failedDecisionId: string,
  reason: string,
  evaluatedDecisions: readonly EvaluatedDecision[],
): EvaluationResult {
  return {
    decisionOutput: JSON_NULL,
    evaluatedDecisions,
    evaluationFailureMessage: lookupFailure(requestedId, reason),
    failedDecisionId,
  };
}

/**
 * Converts the DMN engine's trace of an evaluation (`audit`) into the record's list of evaluated decisions. Invoked business
 * knowledge models are included, without a key or a version.
 */
function evaluatedDecisionsOf(
  processing: Processing,
  decision: DecisionValue,
  audit: readonly Audit[],
): readonly EvaluatedDecision[] {
  const { decisionRequirementsKey, tenantId } = decision;
  // Serializes a value for the record of a decision's evaluation. That record is only informational, so a value that is too deep
  // or too long becomes null instead of causing a failure.
  const auditText = (value: FeelValue): JsonText => {
    const text = jsonOf(processing, decision, value);
    return text.ok ? (text.json as JsonText) : JSON_NULL;
  };
  const deployed = new Map(
    processing.state.decisionsOf(decisionRequirementsKey).map(({ value }) => [value.decisionId, value]),
  );
  return audit.map(({ id, name, logic, output, inputs, matchedRules }) => ({
    decisionId: id,
    decisionName: name,
    decisionKey: deployed.get(id)?.decisionKey ?? NO_KEY,
    decisionVersion: deployed.get(id)?.version ?? -1,
    decisionType: logic,
    decisionOutput: auditText(output),
    evaluatedInputs: inputs.map((input) => ({
      inputId: input.id,
      inputName: input.name,
      inputValue: auditText(input.value),
    })),
    matchedRules: matchedRules.map(({ ruleId, ruleIndex, outputs }) => ({
      ruleId,
      ruleIndex,
      evaluatedOutputs: outputs.map((output) => ({
        outputId: output.id,
        outputName: output.name,
        outputValue: auditText(output.value),
      })),
    })),
    tenantId,
  }));
}

function jsonOf(
  { state }: Processing,
  { decisionRequirementsKey }: DecisionValue,
  value: FeelValue,
): JsonResult {
  return toJson(value, {
    ...VARIABLE_TEXTS,
    temporalText: (time) => storedText(time, state.decisionRequirements.get(decisionRequirementsKey)?.value),
  });
}
