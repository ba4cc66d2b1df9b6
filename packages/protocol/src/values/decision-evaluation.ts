/** DECISION_EVALUATION (spec 03 §8.29): how a decision was evaluated. */
import { DECISION_TYPES, DEFAULT_TENANT_ID } from '../enums.js';
import { EMPTY_DOCUMENT, JSON_NULL } from '../json-text.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

/** An input of a decision table. */
export const evaluatedInput = object((field) => ({
  inputId: field.identifier(),
  /** The input's label or, if it has none, the first 30 characters of its expression. */
  inputName: field.identifier(),
  inputValue: field.jsonText(),
}));

/** An output of a rule. */
export const evaluatedOutput = object((field) => ({
  outputId: field.identifier(),
  /** The output's label or, if it has none, its name. */
  outputName: field.identifier(),
  outputValue: field.jsonText(),
}));

/** A rule that matched. */
export const matchedRule = object((field) => ({
  ruleId: field.identifier(),
  /** The 1-based position of the rule in the decision table. */
  ruleIndex: field.int(),
  evaluatedOutputs: field.listOf(evaluatedOutput),
}));

/** One decision of an evaluation. */
export const evaluatedDecision = object((field) => ({
  decisionId: field.identifier(),
  decisionName: field.identifier(),
  decisionKey: field.key(),
  decisionVersion: field.int(),
  decisionType: field.enumeration(DECISION_TYPES),
  decisionOutput: field.jsonText(),
  evaluatedInputs: field.listOf(evaluatedInput),
  matchedRules: field.listOf(matchedRule),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
}));
export type EvaluatedDecision = Infer<typeof evaluatedDecision>;

export const decisionEvaluation = object((field) => ({
  decisionKey: field.key(NO_KEY),
  decisionId: field.identifier(''),
  decisionName: field.identifier(''),
  decisionVersion: field.int(-1),
  decisionRequirementsId: field.identifier(''),
  decisionRequirementsKey: field.key(NO_KEY),
  decisionOutput: field.jsonText(JSON_NULL),
  /** The input variables. They are only set in the command. */
  variables: field.document(EMPTY_DOCUMENT),
  /** This field and the next four identify the business rule task that evaluated the decision, if there is one. */
  bpmnProcessId: field.identifier(''),
  processDefinitionKey: field.key(NO_KEY),
  processInstanceKey: field.key(NO_KEY),
  elementId: field.identifier(''),
  elementInstanceKey: field.key(NO_KEY),
  /** The evaluated decisions, with the required decisions first and the requested decision last. */
  evaluatedDecisions: field.listOf(evaluatedDecision),
  /** This field and `failedDecisionId` are only set in FAILED. */
  evaluationFailureMessage: field.string(''),
  failedDecisionId: field.identifier(''),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
}));
export type DecisionEvaluationValue = Infer<typeof decisionEvaluation>;

export const decisionEvaluationIntents = {
  EVALUATED: event(0),
  FAILED: event(1),
  EVALUATE: command(2),
} as const;
