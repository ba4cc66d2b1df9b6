/** Projects DECISION_EVALUATION events. Each evaluated decision becomes one row. */
import type { EvaluatedDecision } from '@grevy/protocol';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import { keyOrNull, type Tables } from '../../projection/tables.js';
import { DECISION_STATES } from './row.js';

export function projectDecisionInstances(tables: Tables): Projector<'DECISION_EVALUATION'> {
  return { DECISION_EVALUATION: (event) => applyDecisionEvaluation(tables, event) };
}

export function applyDecisionEvaluation(tables: Tables, event: ProjectedEvent<'DECISION_EVALUATION'>): void {
  const { key, value, intent, timestamp } = event;
  tables.changes.touch(value.processInstanceKey, value.processDefinitionKey);
  tables.noted.change('decisionInstances', key);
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
