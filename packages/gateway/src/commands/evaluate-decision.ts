/** Evaluates a deployed decision. A failed evaluation is a result, not an error (spec 01 §1.2). */
import { type DecisionEvaluationValue, type Key, keyToText, perResource } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import { rejected, RejectionError } from '../errors.js';
import { definitionKeyOf, type GivenKey, givenKeyText } from '../given-key.js';
import { FIRST_PARTITION } from '../routing/round-robin.js';
import { parseNewVariables } from '../variables.js';
import { newCommand } from '../routing/record-command.js';

export interface EvaluateDecision {
  /** The decision id; empty if `decisionKey` selects the decision. */
  readonly decisionId: string;
  readonly decisionKey: GivenKey;
  readonly variables: string;
  readonly tenantId: string;
}

export interface Evaluated {
  readonly key: Key;
  /** The result, which has either an output or a failure. The fields that do not apply are empty. */
  readonly evaluation: Omit<DecisionEvaluationValue, 'decisionOutput'> & { readonly decisionOutput: string };
}

export const evaluateDecision: UnaryCommand<EvaluateDecision, Evaluated> = {
  permission: perResource('DECISION_DEFINITION.CREATE_DECISION_INSTANCE'),
  execute: async (request, caller, { commands, tenants, settings }) => {
    const variables = parseNewVariables(request.variables, caller.access, settings);
    const tenantId = tenants.ofRequest('EvaluateDecision', request.tenantId, caller.access);
    const { decisionId } = request;
    const decisionKey = definitionKeyOf(request.decisionKey, decisionId);
    if (decisionKey === undefined) {
      const text = givenKeyText(request.decisionKey);
      throw rejected({
        intent: 'EVALUATE',
        rejectionType: 'INVALID_ARGUMENT',
        reason: `Expected to evaluate decision '${text}', but no decision found for key '${text}'`,
      });
    }
    const command = newCommand('DECISION_EVALUATION', 'EVALUATE', {
      decisionId,
      decisionKey,
      variables,
      tenantId,
    });
    const partitionId = await commands.nextPartition(caller);
    const { key, intent, value } = await commands
      .sendTo(partitionId, command, caller)
      .catch((error: unknown) => {
        // A decision that was just deployed may not have reached this partition yet, so retry on partition 1, which gets it
        // first.
        const isUnknown = error instanceof RejectionError && error.rejectionType === 'INVALID_ARGUMENT';
        if (!isUnknown || partitionId === FIRST_PARTITION) throw error;
        return commands.sendTo(FIRST_PARTITION, command, caller);
      });
    const cleared =
      intent === 'FAILED' ? { decisionOutput: '' } : { failedDecisionId: '', evaluationFailureMessage: '' };
    return { key, evaluation: { ...value, ...cleared } };
  },
};

/** Returns the ID of one decision of an evaluation, given the decision's index from 0. */
export function evaluationInstanceKey(evaluationKey: Key, index: number): string {
  return `${keyToText(evaluationKey)}-${index + 1}`;
}
