/** The schemas of the published API for decisions, their requirements graphs and their evaluations. */
import {
  decisionInstanceResource,
  evaluatedDecisionInputItem,
  matchedDecisionRuleItem,
} from '../resources/decision-instances.js';
import { eitherOf, listOf, namedObject } from '../schema/composites.js';
import { targets } from '../schema/filter.js';
import { document, int64, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

export const decisionEvaluationById = namedObject('DecisionEvaluationById', {
  decisionDefinitionId: text,
  variables: optional(document),
  tenantId: optional(text),
});

export const decisionEvaluationByKey = namedObject('DecisionEvaluationByKey', {
  decisionDefinitionKey: key,
  variables: optional(document),
  tenantId: optional(text),
});

export const decisionEvaluationInstruction = eitherOf(
  ['decisionDefinitionKey', decisionEvaluationByKey],
  ['decisionDefinitionId', decisionEvaluationById],
);

export const decisionInstanceDeletionBatchOperationRequest = namedObject(
  'DecisionInstanceDeletionBatchOperationRequest',
  {
    filter: targets(decisionInstanceResource.filter),
    operationReference: optional(int64),
  },
);

export const deploymentDecisionRequirementsResult = namedObject('DeploymentDecisionRequirementsResult', {
  decisionRequirementsId: text,
  decisionRequirementsName: text,
  version: integer,
  resourceName: text,
  tenantId: text,
  decisionRequirementsKey: key,
});

export const evaluatedDecisionResult = namedObject('EvaluatedDecisionResult', {
  decisionDefinitionId: text,
  decisionDefinitionName: text,
  decisionDefinitionVersion: integer,
  decisionDefinitionType: text,
  output: text,
  tenantId: text,
  matchedRules: listOf(matchedDecisionRuleItem),
  evaluatedInputs: listOf(evaluatedDecisionInputItem),
  decisionDefinitionKey: key,
  decisionEvaluationInstanceKey: text,
});

export const evaluateDecisionResult = namedObject('EvaluateDecisionResult', {
  decisionDefinitionId: text,
  decisionDefinitionKey: key,
  decisionDefinitionName: text,
  decisionDefinitionVersion: integer,
  decisionEvaluationKey: key,
  decisionInstanceKey: key,
  decisionRequirementsId: text,
  decisionRequirementsKey: key,
  evaluatedDecisions: listOf(evaluatedDecisionResult),
  failedDecisionDefinitionId: nullable(text),
  failureMessage: nullable(text),
  output: text,
  tenantId: text,
});
