/** Translates the gRPC call EvaluateDecision into its gateway command. */
import type { DecisionEvaluationValue } from '@grevy/protocol';
import { evaluateDecision, evaluationInstanceKey } from '../commands/evaluate-decision.js';
import { givenKeyOf, int64OfKey } from '../grpc/int64.js';
import type { EvaluatedDecision } from '../grpc/messages.js';
import { commandRpc } from './unary-rpc.js';

export const evaluateDecisionRpc = commandRpc('EvaluateDecision', evaluateDecision, {
  request: ({ decisionId, decisionKey, variables, tenantId }) => ({
    decisionId,
    decisionKey: givenKeyOf(decisionKey),
    variables,
    tenantId,
  }),
  response: ({ key, evaluation }) => ({
    decisionKey: int64OfKey(evaluation.decisionKey),
    decisionId: evaluation.decisionId,
    decisionName: evaluation.decisionName,
    decisionVersion: evaluation.decisionVersion,
    decisionRequirementsId: evaluation.decisionRequirementsId,
    decisionRequirementsKey: int64OfKey(evaluation.decisionRequirementsKey),
    decisionOutput: evaluation.decisionOutput,
    evaluatedDecisions: evaluation.evaluatedDecisions.map((decision, index) =>
      evaluatedDecision(decision, evaluationInstanceKey(key, index)),
    ),
    failedDecisionId: evaluation.failedDecisionId,
    failureMessage: evaluation.evaluationFailureMessage,
    tenantId: evaluation.tenantId,
    decisionInstanceKey: int64OfKey(key),
    decisionEvaluationKey: int64OfKey(key),
  }),
});

function evaluatedDecision(
  decision: DecisionEvaluationValue['evaluatedDecisions'][number],
  decisionEvaluationInstanceKey: string,
): EvaluatedDecision {
  return {
    decisionKey: int64OfKey(decision.decisionKey),
    decisionId: decision.decisionId,
    decisionName: decision.decisionName,
    decisionVersion: decision.decisionVersion,
    decisionType: decision.decisionType,
    decisionOutput: decision.decisionOutput,
    matchedRules: decision.matchedRules,
    evaluatedInputs: decision.evaluatedInputs,
    tenantId: decision.tenantId,
    decisionEvaluationInstanceKey,
  };
}
