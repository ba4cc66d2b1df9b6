/**
 * DECISION_EVALUATION EVALUATE: a client evaluates a decision outside of any process (spec 14 §8.2). A failed evaluation gets a
 * normal response; the command is rejected if the decision cannot be found or a permission is missing.
 */
import { fromJson, type Lookup } from '@grevy/feel';
import {
  documentEntries,
  keyToText,
  type DecisionValue,
  type JsonDocument,
  type ValueOf,
} from '@grevy/protocol';
import { clusterVariablesOf } from '../../behaviours/variables/camunda-variable.js';
import { lookupFailure, STANDALONE, writeEvaluation } from '../../behaviours/activities/decisions.js';
import { Rejection } from '../../kernel/rejection.js';
import { guarded } from '../../permissions/guarded.js';
import type { EngineState } from '../../state/engine-state.js';
import { latestDecision } from '../../state/latest-versions.js';

export const evaluateDecision = guarded<'DECISION_EVALUATION', DecisionValue>({
  find({ state }, { value }) {
    const found = findDecision(state, value);
    return typeof found === 'string' ? new Rejection('INVALID_ARGUMENT', found) : found;
  },
  needs: ({ decisionId }) => [
    { permission: 'DECISION_DEFINITION.CREATE_DECISION_INSTANCE', resourceId: decisionId },
  ],
  process(processing, found, { value }) {
    const variables = variablesOf(value.variables, clusterVariablesOf(processing.state, found.tenantId));
    const evaluation = writeEvaluation(processing, found, variables, STANDALONE);
    processing.respond('DECISION_EVALUATION', evaluation.intent, evaluation.key, evaluation.value);
  },
});

/** Returns the decision, or the reason why it was not found. An id takes precedence over a key. */
function findDecision(
  state: EngineState,
  { decisionId, decisionKey, tenantId }: ValueOf<'DECISION_EVALUATION'>,
): DecisionValue | string {
  if (decisionId !== '') {
    const latest = latestDecision(state, decisionId, tenantId);
    return latest?.value ?? lookupFailure(decisionId, `no decision found for id '${decisionId}'`);
  }
  if (decisionKey < 0) {
    return 'Expected either a decision id or a valid decision key, but none provided';
  }
  const decision = state.decisions.get(decisionKey);
  if (decision?.value.tenantId === tenantId) return decision.value;
  const key = keyToText(decisionKey);
  return lookupFailure(key, `no decision found for key '${key}'`);
}

/**
 * Returns a lookup of the request's variables, which falls back to cluster variables. A variable is parsed only when it is read.
 */
function variablesOf(document: JsonDocument, clusterVariables: Lookup): Lookup {
  const texts = new Map(documentEntries(document));
  return (name: string) => {
    const text = texts.get(name);
    return text === undefined ? clusterVariables(name) : fromJson(text);
  };
}
