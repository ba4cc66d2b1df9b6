/**
 * Business rule task with a called decision (spec 10 §4.2 and S11, spec 14 §8.3). The decision is evaluated on activation with
 * all visible variables, and its result is propagated on completion. A task with a task definition is a job task instead.
 */
import type { Binding, DecisionTask } from '@grevy/bpmn';
import { documentFromEntries } from '@grevy/protocol';
import { resolveBinding } from '../behaviours/activities/bindings.js';
import { writeEvaluation } from '../behaviours/activities/decisions.js';
import { storeResult } from '../behaviours/events/event-triggers.js';
import { evaluateString, variablesOf } from '../behaviours/variables/expressions.js';
import { Failure, isFailure } from '../failure.js';
import type { ElementContext, ElementProcessor } from './element.js';

export const businessRuleTask: ElementProcessor<DecisionTask> = {
  evaluate: evaluateCalledDecision,
  afterActivated: () => 'complete',
};

function evaluateCalledDecision(context: ElementContext<DecisionTask>): Failure | undefined {
  const { processing, element, key, value } = context;
  const decisionId = evaluateString(processing, element.calledDecision.decisionId, key);
  if (isFailure(decisionId)) return decisionId;
  const binding = evaluateBinding(context);
  if (isFailure(binding)) return binding;
  const decisionKey = resolveBinding(context, 'decision', decisionId, binding);
  if (isFailure(decisionKey)) return decisionKey;
  const decision = processing.state.decisions.getOrThrow(decisionKey);
  const evaluation = writeEvaluation(processing, decision.value, variablesOf(processing, key), {
    bpmnProcessId: value.bpmnProcessId,
    processDefinitionKey: value.processDefinitionKey,
    processInstanceKey: value.processInstanceKey,
    elementId: value.elementId,
    elementInstanceKey: key,
  });
  if (evaluation.intent === 'FAILED') {
    return new Failure('DECISION_EVALUATION_ERROR', evaluation.value.evaluationFailureMessage);
  }
  const { resultVariable } = element.calledDecision;
  storeResult(context, documentFromEntries([[resultVariable, evaluation.value.decisionOutput]]));
  return undefined;
}

function evaluateBinding({ processing, element, key }: ElementContext<DecisionTask>): Binding | Failure {
  const { binding } = element.calledDecision;
  if (binding.type !== 'evaluatedVersionTag') return binding;
  const versionTag = evaluateString(processing, binding.versionTag, key);
  return isFailure(versionTag) ? versionTag : { type: 'versionTag', versionTag };
}
