/**
 * Evaluates the conditions of conditional events, and writes the commands that trigger them (spec 30 §3.2, ADR 129).
 *
 * All conditions are evaluated in the step that changes the variables, so each condition sees the values of that step.
 */
import { compile, type FeelExpression } from '@grevy/feel';
import { NO_KEY, VALUE_TYPES, type Key } from '@grevy/protocol';
import { invariant, Failure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { MAX_TRIGGERS_PER_COMMAND } from '../../limits.js';
import type { ConditionalSubscription } from '../../state/conditional-subscriptions.js';
import type { EngineState } from '../../state/engine-state.js';
import { acceptsTrigger } from '../../state/stored-triggers.js';
import { evaluationContextOf, type EvaluationContext } from '../variables/expressions.js';
import { raiseIncident } from '../incidents/incidents.js';
import { deferConditions } from '../instances/suspension.js';

export interface VariableChange {
  readonly scopeKey: Key;
  readonly name: string;
  readonly kind: 'create' | 'update';
}

/** Evaluates each condition that is affected by a write of variables, once per write. */
export function evaluateConditionsAfter(
  processing: Processing,
  processInstanceKey: Key,
  changes: readonly VariableChange[],
): void {
  const { state } = processing;
  if (areConditionsSuspended(state, processInstanceKey)) return;
  const concerned = new Map<Key, ConditionalSubscription>();
  for (const change of changes) {
    for (const subscription of state.conditionalSubscriptions.ofVariable(change.scopeKey, change.name)) {
      if (notices(state, subscription, change)) concerned.set(subscription.key, subscription);
    }
  }
  evaluateConditions(processing, processInstanceKey, [...concerned.values()]);
}

/** Whether the change passes the subscription's event filter, and no variable of an inner scope shadows the changed variable. */
function notices(
  state: EngineState,
  { value, scopeKeys }: ConditionalSubscription,
  change: VariableChange,
): boolean {
  if (value.variableEvents.length > 0 && !value.variableEvents.includes(change.kind)) return false;
  return scopeKeys.find((key) => state.localVariable(key, change.name) !== undefined) === change.scopeKey;
}

/**
 * Evaluates the conditions, outer scopes first. Once an interrupting event's condition is met, the remaining conditions of its
 * scope and of the scopes inside it are skipped.
 */
export function evaluateConditions(
  processing: Processing,
  processInstanceKey: Key,
  subscriptions: readonly ConditionalSubscription[],
): void {
  const { state } = processing;
  if (state.suspensions.has(processInstanceKey)) {
    return deferConditions(
      processing,
      processInstanceKey,
      subscriptions.map(({ key }) => key),
    );
  }
  const interruptedScopes = new Set<Key>();
  const met: ConditionalSubscription[] = [];
  for (const subscription of subscriptions.toSorted(outerFirst)) {
    const { value, scopeKeys } = subscription;
    if (scopeKeys.some((key) => interruptedScopes.has(key)) || !isWaiting(state, subscription)) continue;
    const condition = conditionOf(state, subscription);
    const isMet = isConditionMet(condition, evaluationContextOf(processing, value.scopeKey));
    if (processing.expressionBudget.isSpent) return suspendOverBudget(processing, subscription);
    if (!isMet) continue;
    met.push(subscription);
    if (value.interrupting) interruptedScopes.add(value.scopeKey);
  }
  if (met.length > 0) requestTriggers(processing, processInstanceKey, met);
}

/**
 * Raises an incident for a condition that exceeded the expression budget. Its result is unknown, so it must not count as false.
 */
function suspendOverBudget(processing: Processing, { value }: ConditionalSubscription): void {
  const { state, expressionBudget } = processing;
  const instance = state.instanceOf(value.processInstanceKey);
  if (instance.state === 'ELEMENT_TERMINATING' || state.incidentOfElement(instance.key) !== undefined) return;
  const message =
    `The condition of '${value.catchEventId}' exceeds the budget of expressions (${expressionBudget.hint}). ` +
    `Its expression is '${value.condition}'. ` +
    `No conditional event of this process instance is triggered until this incident is resolved.`;
  raiseIncident(
    { processing, key: instance.key, value: instance.value },
    new Failure('CONDITION_ERROR', message),
  );
}

function outerFirst(a: ConditionalSubscription, b: ConditionalSubscription): number {
  return a.scopeKeys.length - b.scopeKeys.length || a.key - b.key;
}

/**
 * Whether the subscription's conditional event can still be triggered. It cannot once its scope is ending. An activity is already
 * completing when it writes its result, so that result never triggers its own boundary events.
 */
function isWaiting(state: EngineState, { value }: ConditionalSubscription): boolean {
  const scope = state.instanceOf(value.scopeKey);
  const isEnding = scope.state === 'ELEMENT_COMPLETING' || scope.state === 'ELEMENT_TERMINATING';
  return !isEnding && acceptsTrigger(state, scope, value.catchEventId);
}

/**
 * Returns the condition of a conditional subscription. That is the condition in the model, unless the subscription has kept its
 * old condition through a migration (spec 30 §8.2).
 */
function conditionOf(state: EngineState, { value }: ConditionalSubscription): FeelExpression {
  const element = state.processModel(value.processDefinitionKey).elementsById.get(value.catchEventId);
  const definition = element !== undefined && 'event' in element ? element.event : undefined;
  invariant(definition?.type === 'CONDITIONAL', `Expected '${value.catchEventId}' to be a conditional event`);
  const text = value.condition.slice('='.length);
  if (text === definition.condition.text) return definition.condition.compiled;
  const kept = compile(text);
  invariant(
    kept.ok,
    `Expected the condition of '${value.catchEventId}' to compile, as it did at its deployment`,
  );
  return kept.expression;
}

/** Whether the condition evaluates to `true`. Any other result, including a failure, counts as false. */
export function isConditionMet(condition: FeelExpression, { lookup, runtime }: EvaluationContext): boolean {
  const evaluation = condition.evaluate(lookup, runtime);
  return evaluation.ok && evaluation.value === true;
}

/**
 * Writes the commands that trigger the conditional subscriptions. A few subscriptions get one TRIGGER command each. Many would
 * not fit into the batch that way, so they are grouped into commands that list only their keys.
 */
function requestTriggers(
  processing: Processing,
  processInstanceKey: Key,
  met: readonly ConditionalSubscription[],
): void {
  const { conditionalTriggers, value: instance } = processing.state.instanceOf(processInstanceKey);
  if (met.length <= MAX_TRIGGERS_PER_COMMAND) {
    met.forEach(({ key, value }, index) => {
      const expectedTriggerCount = conditionalTriggers + index;
      processing.followUp('CONDITIONAL_SUBSCRIPTION', 'TRIGGER', key, { ...value, expectedTriggerCount });
    });
    return;
  }
  for (let first = 0; first < met.length; first += MAX_TRIGGERS_PER_COMMAND) {
    const batch = VALUE_TYPES.CONDITIONAL_SUBSCRIPTION.value.create({
      processInstanceKey,
      processDefinitionKey: instance.processDefinitionKey,
      bpmnProcessId: instance.bpmnProcessId,
      tenantId: instance.tenantId,
      expectedTriggerCount: conditionalTriggers + first,
      subscriptionKeys: met.slice(first, first + MAX_TRIGGERS_PER_COMMAND).map(({ key }) => key),
    });
    processing.followUp('CONDITIONAL_SUBSCRIPTION', 'TRIGGER_BATCH', NO_KEY, batch);
  }
}

/**
 * Whether an incident has stopped the instance's conditional events, because too many triggers were queued or a condition
 * exceeded the expression budget. These are the only causes of a CONDITION_ERROR on the process element.
 */
export function areConditionsSuspended(state: EngineState, processInstanceKey: Key): boolean {
  const incidentKey = state.incidentOfElement(processInstanceKey);
  return incidentKey !== undefined && state.incidents.get(incidentKey)?.value.errorType === 'CONDITION_ERROR';
}

/**
 * Re-evaluates an instance's conditional events after an incident had stopped them. Only interrupting events are evaluated,
 * because a non-interrupting one might already have triggered and would trigger again. It waits for the next variable change
 * instead.
 */
export function resumeConditions(processing: Processing, processInstanceKey: Key): void {
  const subscriptions = processing.state.conditionalSubscriptions.ofProcessInstance(processInstanceKey);
  const interrupting = subscriptions.filter(({ value }) => value.interrupting);
  evaluateConditions(processing, processInstanceKey, interrupting);
}
