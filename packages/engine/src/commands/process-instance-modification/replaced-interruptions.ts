/** An activation in an interrupted scope takes the place of the event sub-process that has not started yet (spec 31 §5.1). */
import type { ActivateInstruction, Key } from '@grevy/protocol';
import { writeTriggered } from '../../behaviours/event-triggers.js';
import type { ElementContext } from '../../elements/element.js';
import { contextOfInstance } from '../../elements/transitions.js';
import { isTerminating, type ElementInstance } from '../../state/element-instance.js';

/**
 * Such an event sub-process waits for the `canceling` listeners of the scope's children, or for its own start listeners.
 * If its trigger stayed, that of a conditional event would keep the scope from ever completing.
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
