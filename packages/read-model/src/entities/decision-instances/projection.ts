/** DECISION_EVALUATION events: a row for each decision that was evaluated. */
import type { EvaluatedDecision, RecordOf } from '@grevy/protocol';
import { DECISION_STATES, Usage } from '../../storage/states.js';
import { HOUR_MS } from '../../storage/column-values.js';
import { keyOrNull, type Tables } from '../../projection/tables.js';

export function applyDecisionEvaluation(tables: Tables, event: RecordOf<'DECISION_EVALUATION'>): void {
  const { key, value, intent, timestamp } = event;
  tables.changes.touch(value.processInstanceKey, value.processDefinitionKey);
  value.evaluatedDecisions.forEach((decision, index) => {
    const isFailed = intent === 'FAILED' && decision.decisionId === value.failedDecisionId;
    tables.statements.add(
      `INSERT OR IGNORE INTO decisionInstances
       (evaluation, number, decision, rootDecision, requirements, decisionId, name, version, type, tenantId, instance,
        elementInstance, definition, evaluatedMs, state, failure, result, inputs, rules)
       VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
      key,
      index + 1,
      decision.decisionKey,
      value.decisionKey,
      value.decisionRequirementsKey,
      decision.decisionId,
      decision.decisionName,
      decision.decisionVersion,
      decision.decisionType,
      decision.tenantId,
      keyOrNull(value.processInstanceKey),
      keyOrNull(value.elementInstanceKey),
      keyOrNull(value.processDefinitionKey),
      timestamp,
      DECISION_STATES.indexOf(isFailed ? 'FAILED' : 'EVALUATED'),
      isFailed ? value.evaluationFailureMessage : null,
      decision.decisionOutput,
      JSON.stringify(inputsOf(decision)),
      JSON.stringify(rulesOf(decision)),
    );
  });
  const hour = Math.floor(timestamp / HOUR_MS);
  tables.usageCounts.add(value.evaluatedDecisions.length, value.tenantId, hour, Usage.DECISION_INSTANCES);
}

function inputsOf({ evaluatedInputs }: EvaluatedDecision) {
  return evaluatedInputs.map(({ inputId, inputName, inputValue }) => ({ inputId, inputName, inputValue }));
}

function rulesOf({ matchedRules }: EvaluatedDecision) {
  return matchedRules.map(({ ruleId, ruleIndex, evaluatedOutputs }) => ({
    ruleId,
    ruleIndex,
    evaluatedOutputs: evaluatedOutputs.map(({ outputId, outputName, outputValue }) => ({
      outputId,
      outputName,
      outputValue,
      ruleId,
      ruleIndex,
    })),
  }));
}
