/** Decision instances. An evaluation creates one instance for the requested decision and one for each required decision. */
import {
  basicComparisons,
  choiceComparisonsWithNotIn,
  dateComparisons,
  keyComparisons,
  textComparisons,
} from '../schema/comparisons.js';
import { listOf, namedObject } from '../schema/composites.js';
import { choice, date, integer, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import { DECISION_DEFINITION_TYPES, DECISION_INSTANCE_STATES } from '../types/enumerations.js';
import { resource } from './resource.js';

export const evaluatedDecisionInputItem = namedObject('EvaluatedDecisionInputItem', {
  inputId: text,
  inputName: text,
  inputValue: text,
});

export const evaluatedDecisionOutputItem = namedObject('EvaluatedDecisionOutputItem', {
  outputId: text,
  outputName: text,
  outputValue: text,
  ruleId: nullable(text),
  ruleIndex: nullable(integer),
});

export const matchedDecisionRuleItem = namedObject('MatchedDecisionRuleItem', {
  ruleId: text,
  ruleIndex: integer,
  evaluatedOutputs: listOf(evaluatedDecisionOutputItem),
});

export const decisionInstanceResource = resource(
  {
    filter: 'DecisionInstanceFilter',
    searchResult: 'DecisionInstanceResult',
    getResult: 'DecisionInstanceGetQueryResult',
  },
  {
    decisionEvaluationInstanceKey: { result: text, filter: basicComparisons, sort: true },
    state: {
      result: choice(...DECISION_INSTANCE_STATES),
      filter: choiceComparisonsWithNotIn(...DECISION_INSTANCE_STATES),
      sort: true,
    },
    evaluationFailure: { result: nullable(text), filter: text, sort: true },
    evaluationDate: { result: date, filter: dateComparisons, sort: true },
    decisionDefinitionId: { result: text, filter: text, sort: true },
    decisionDefinitionName: { result: text, filter: text, sort: true },
    decisionDefinitionVersion: { result: integer, filter: integer, sort: true },
    decisionDefinitionType: {
      result: choice(...DECISION_DEFINITION_TYPES),
      filter: choice(...DECISION_DEFINITION_TYPES),
      sort: true,
    },
    tenantId: { result: text, filter: text, sort: true },
    decisionEvaluationKey: { result: key, filter: key, sort: true },
    processDefinitionKey: { result: nullable(key), filter: key, sort: true },
    processInstanceKey: { result: nullable(key), filter: key, sort: true },
    decisionDefinitionKey: { result: key, filter: keyComparisons, sort: true },
    elementInstanceKey: { result: nullable(key), filter: keyComparisons, sort: true },
    rootDecisionDefinitionKey: { result: key, filter: keyComparisons, sort: true },
    decisionRequirementsKey: { filter: keyComparisons },
    result: { result: text },
    rootProcessInstanceKey: { result: nullable(key) },
    businessId: { result: nullable(text), filter: textComparisons, sort: true },
    evaluatedInputs: { result: listOf(evaluatedDecisionInputItem), only: 'get' },
    matchedRules: { result: listOf(matchedDecisionRuleItem), only: 'get' },
  },
);

export type DecisionInstance = Read<typeof decisionInstanceResource.searchResult>;

/** A decision instance with its inputs and matched rules. */
export type WholeDecisionInstance = Read<typeof decisionInstanceResource.getResult>;
