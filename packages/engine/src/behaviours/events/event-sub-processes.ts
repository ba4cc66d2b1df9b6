/** Starts event sub-processes (spec 11 §11.6). */
import type { StartEvent } from '@grevy/bpmn';
import { NO_KEY } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { activateChild } from '../../elements/transitions.js';
import { terminateChildren } from '../tokens/child-termination.js';
import { unsubscribeFromEventSubProcesses } from './event-subscriptions.js';
import { cancelJobOf } from '../jobs/jobs.js';

/** Starts an event sub-process whose start event was triggered. An interrupting one first terminates the scope's children. */
export function triggerEventSubProcess(scope: ElementContext, start: StartEvent): void {
  const { processing } = scope;
  const eventSubProcess = start.flowScope;
  const { interruptingElementId, eventScope, childCount } = processing.state.instanceOf(scope.key);
  if (interruptingElementId !== '' && interruptingElementId !== eventSubProcess.id) return;
  if (eventScope.triggers.length === 0 || eventSubProcess.elementType !== 'EVENT_SUB_PROCESS') return;
  if (start.interrupting) {
    unsubscribeFromEventSubProcesses(scope);
    // If the scope is an ad-hoc sub-process, the interruption makes its job obsolete.
    cancelJobOf(scope);
    if (childCount > 0) {
      const { processInstanceKey } = scope.value;
      terminateChildren(processing, {
        processInstanceKey,
        batchElementInstanceKey: scope.key,
        index: NO_KEY,
        isForced: false,
        skipsStuckListeners: false,
      });
      return;
    }
  }
  activateChild(scope, eventSubProcess);
}

/**
 * Activates the event sub-process that has interrupted the scope, so that the scope does not stay empty forever. The sub-process
 * is looked up by the scope's `interruptingElementId`, because its event trigger may be gone. A client may have activated another
 * instance of the sub-process, and that instance would have consumed the trigger.
 */
export function activateInterruptingEventSubProcess(scope: ElementContext): void {
  const { interruptingElementId } = scope.processing.state.instanceOf(scope.key);
  const element = scope.process.elementsById.get(interruptingElementId);
  if (element?.elementType === 'EVENT_SUB_PROCESS') activateChild(scope, element);
}

/**
 * Whether the scope has no child left, but has yet to start the conditional event sub-process that has interrupted it. This happens
 * if a client has activated that sub-process earlier, and that instance completes before its termination is processed.
 */
export function awaitsConditionalEventSubProcess(scope: ElementContext): boolean {
  const { interruptingElementId, eventScope, childCount } = scope.processing.state.instanceOf(scope.key);
  if (interruptingElementId === '' || childCount > 0) return false;
  const element = scope.process.elementsById.get(interruptingElementId);
  if (element?.elementType !== 'EVENT_SUB_PROCESS' || element.startEvent.eventType !== 'CONDITIONAL')
    return false;
  return eventScope.triggers.some(({ targetElementId }) => targetElementId === element.startEvent.id);
}
