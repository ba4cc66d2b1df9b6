/** Drops the triggers of event sub-processes that will not start because of a modification or an interruption (spec 31 §5.1). */
import type { ActivateInstruction, Key } from '@grevy/protocol';
import { writeTriggered } from '../../behaviours/events/event-triggers.js';
import type { ElementContext } from '../../elements/element.js';
import { contextOfInstance } from '../../elements/transitions.js';
import { isTerminating, type ElementInstance } from '../../state/element-instance.js';

/**
 * Drops the trigger of an interrupting event sub-process if a modification cancels the interruption before the sub-process has
 * started. The start can be delayed by start listeners, or by the `canceling` listeners of the scope's children. A leftover
 * conditional trigger would keep the scope from ever completing.
 */
export function dropReplacedInterruptions(
  root: ElementContext,
  scopeKeys: ReadonlySet<Key>,
  activations: readonly ActivateInstruction[],
  terminated: readonly ElementInstance[],
): void {
  const { state } = root.processing;
  for (const scopeKey of scopeKeys) {
    const scope = state.instanceOf(scopeKey);
    const handler = root.process.elementsById.get(scope.interruptingElementId);
    if (handler?.elementType !== 'EVENT_SUB_PROCESS') continue;
    // If the client activates the event sub-process itself, its start event takes the trigger.
    const isActivated = activations.some(({ elementId }) => elementId === handler.id);
    const isEnded = (child: ElementInstance) =>
      isTerminating(child) ||
      (child.value.elementId === handler.id && terminated.some(({ key }) => key === child.key));
    if (isActivated || ![...state.childrenOf(scopeKey)].some(isEnded)) continue;
    const trigger = scope.eventScope.triggers.find(
      ({ targetElementId }) => targetElementId === handler.startEvent.id,
    );
    if (trigger !== undefined) writeTriggered(contextOfInstance(root, scope), trigger);
  }
}

/**
 * Drops the triggers of the event sub-processes that an interruption has cut off, if a modification lets their scope go on. Nothing
 * would take these triggers, and a conditional one would keep the scope from ever completing.
 */
export function dropCutOffTriggers(root: ElementContext, scopeKeys: ReadonlySet<Key>): void {
  for (const scopeKey of scopeKeys) {
    const scope = root.processing.state.instanceOf(scopeKey);
    if (scope.interruptingElementId === '') continue;
    for (const trigger of scope.eventScope.triggers) {
      const event = root.process.elementsById.get(trigger.targetElementId);
      const handler = event?.elementType === 'START_EVENT' ? event.flowScope : undefined;
      if (handler?.elementType === 'EVENT_SUB_PROCESS' && handler.id !== scope.interruptingElementId)
        writeTriggered(contextOfInstance(root, scope), trigger);
    }
  }
}

/**
 * Drops the triggers of event sub-processes that were terminated before they started. Otherwise the next instance of that event
 * sub-process would consume the old trigger, and get the variables of the wrong event.
 */
export function dropUntakenTriggers(
  root: ElementContext,
  activations: readonly ActivateInstruction[],
  terminated: readonly ElementInstance[],
): void {
  const { state } = root.processing;
  for (const { key, state: step, value } of terminated.toSorted((a, b) => a.key - b.key)) {
    if (value.bpmnElementType !== 'EVENT_SUB_PROCESS' || step !== 'ELEMENT_ACTIVATING') continue;
    const [handler, scope] = [state.modelElement(value), state.elementInstances.get(value.flowScopeKey)];
    if (handler.elementType !== 'EVENT_SUB_PROCESS' || scope?.interruptingElementId !== '') continue;
    if (activations.some(({ elementId }) => elementId === handler.id)) continue;
    const waiting = [...state.childrenOf(scope.key)].filter(
      (child) => child.value.elementId === handler.id && child.state === step,
    );
    const triggers = scope.eventScope.triggers.filter(
      ({ targetElementId }) => targetElementId === handler.startEvent.id,
    );
    // The nth waiting event sub-process instance belongs to the nth stored trigger. But an instance that a client has activated
    // directly has no trigger. So the trigger is dropped only if there are more triggers than waiting instances.
    const own = triggers[waiting.filter((child) => child.key < key).length];
    if (own !== undefined && triggers.length > waiting.length)
      writeTriggered(contextOfInstance(root, scope), own);
  }
}
