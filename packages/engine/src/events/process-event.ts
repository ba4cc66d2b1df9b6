/**
 * Applies PROCESS_EVENT events, which add and remove the triggers of element instances and of process definitions (spec 11
 * §11.2).
 */
import type { EngineState } from '../state/engine-state.js';
import { copyOf, type ElementInstance } from '../state/element-instance.js';
import { isBoundaryTarget, isInterruptingTarget } from '../state/event-scope-rules.js';
import type { EventScope, EventTrigger } from '../state/event-scope.js';
import { acceptsTrigger } from '../state/stored-triggers.js';
import type { Applier } from './applier.js';

export const triggering: Applier<'PROCESS_EVENT'> = (state, key, value) => {
  const trigger: EventTrigger = {
    key,
    targetElementId: value.targetElementId,
    variables: value.variables,
    processInstanceKey: value.processInstanceKey,
    caughtError: value.caughtError,
  };
  if (value.scopeKey === value.processDefinitionKey) {
    state.processStartTriggers.table.put(key, { processDefinitionKey: value.processDefinitionKey, trigger });
    return;
  }
  const instance = state.elementInstances.get(value.scopeKey);
  if (instance === undefined) return;
  const changed = copyOf(instance);
  changed.eventScope = eventScopeAfter(state, instance, trigger);
  changed.interruptingElementId = interruptingElementAfter(state, instance, value.targetElementId);
  state.elementInstances.put(instance.key, changed);
};

export const triggered: Applier<'PROCESS_EVENT'> = (state, key, value) => {
  if (value.scopeKey === value.processDefinitionKey) {
    state.processStartTriggers.table.delete(key);
    return;
  }
  const instance = state.elementInstances.get(value.scopeKey);
  if (instance === undefined) return;
  const triggers = instance.eventScope.triggers.filter((trigger) => trigger.key !== key);
  const changed = copyOf(instance);
  changed.eventScope = { ...instance.eventScope, triggers };
  state.elementInstances.put(instance.key, changed);
};

function eventScopeAfter(state: EngineState, instance: ElementInstance, trigger: EventTrigger): EventScope {
  const { eventScope } = instance;
  const target = trigger.targetElementId;
  if (!acceptsTrigger(state, instance, target)) return eventScope;
  const element = state.modelElement(instance.value);
  const interrupting = isInterruptingTarget(element, target);
  return {
    exists: true,
    accepting: !(interrupting && isBoundaryTarget(element, target)),
    interrupted: eventScope.interrupted || interrupting,
    triggers: [...eventScope.triggers, trigger],
  };
}

/**
 * Returns the scope's `interruptingElementId` after an event was triggered. If the event starts an interrupting event
 * sub-process, that is the sub-process's id. Otherwise it is unchanged.
 */
function interruptingElementAfter(
  state: EngineState,
  instance: ElementInstance,
  targetElementId: string,
): string {
  const target = state.processModel(instance.value.processDefinitionKey).elementsById.get(targetElementId);
  const starts =
    target?.elementType === 'START_EVENT' && target.flowScope.elementType === 'EVENT_SUB_PROCESS';
  return starts && target.interrupting ? target.flowScope.id : instance.interruptingElementId;
}
