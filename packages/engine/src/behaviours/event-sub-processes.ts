/** Starts event sub-processes (spec 11 §11.6). */
import type { StartEvent } from '@grevy/bpmn';
import { NO_KEY } from '@grevy/protocol';
import type { ElementContext } from '../elements/element.js';
import { activateChild } from '../elements/transitions.js';
import { terminateChildren } from './child-termination.js';
import { unsubscribeFromEventSubProcesses } from './event-subscriptions.js';
import { cancelJobOf } from './jobs.js';

/** The start event of an event sub-process was triggered on its enclosing scope. */
export function triggerEventSubProcess(scope: ElementContext, start: StartEvent): void {
  const { processing } = scope;
  const eventSubProcess = start.flowScope;
  const { interruptingElementId, eventScope, childCount } = processing.state.instanceOf(scope.key);
  if (interruptingElementId !== '' && interruptingElementId !== eventSubProcess.id) return;
  if (eventScope.triggers.length === 0 || eventSubProcess.elementType !== 'EVENT_SUB_PROCESS') return;
  if (start.interrupting) {
    unsubscribeFromEventSubProcesses(scope);
    // The worker of an ad-hoc sub-process has nothing left to decide.
    cancelJobOf(scope);
    if (childCount > 0) {
      const { processInstanceKey } = scope.value;
      terminateChildren(processing, {
        processInstanceKey,
        batchElementInstanceKey: scope.key,
        index: NO_KEY,
        isForced: false,
      });
      return;
    }
  }
  activateChild(scope, eventSubProcess);
}

/**
 * Activates the event sub-process that has interrupted the scope, if its event still waits. Triggers of others may wait
 * before it: of a non-interrupting one whose activation came too late, or had failed.
 */
export function activateInterruptingEventSubProcess(scope: ElementContext): void {
  const { interruptingElementId, eventScope } = scope.processing.state.instanceOf(scope.key);
  const element = scope.process.elementsById.get(interruptingElementId);
  if (element?.elementType !== 'EVENT_SUB_PROCESS') return;
  const { id } = element.startEvent;
  if (eventScope.triggers.some(({ targetElementId }) => targetElementId === id))
    activateChild(scope, element);
}
