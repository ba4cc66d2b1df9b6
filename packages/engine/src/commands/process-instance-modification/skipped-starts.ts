/** Performs the steps that a scope misses when a modification skips its start listeners or its start event (spec 30 §5.3). */
import type { ExecutableProcess } from '@grevy/bpmn';
import { subscribeWithoutStartEvent, waitsForListeners } from '../../behaviours/tokens/element-activation.js';
import { resolveElementIncident } from '../../behaviours/incidents/incidents.js';
import { cancelJobOf } from '../../behaviours/jobs/jobs.js';
import { takeStartTrigger } from '../../behaviours/instances/process-starts.js';
import { mergeLocal } from '../../behaviours/variables/variables.js';
import type { ElementContext } from '../../elements/element.js';
import { contextOfInstance, writeActivated } from '../../elements/transitions.js';
import { isActive, type ElementInstance } from '../../state/element-instance.js';

/**
 * Activates a process instance that is waiting for its start execution listeners. The listeners and the start event are skipped,
 * but the variables that came with the start event are still set.
 */
export function skipStartListeners(root: ElementContext<ExecutableProcess>): void {
  const { processing, key, value } = root;
  const instance = processing.state.instanceOf(key);
  if (instance.state !== 'ELEMENT_ACTIVATING' || !waitsForListeners(instance, root.process)) return;
  cancelJobOf(root);
  resolveElementIncident(processing, key);
  const trigger = processing.state.processStartTriggers.of(key);
  if (trigger !== undefined) {
    takeStartTrigger(root, trigger);
    mergeLocal(processing, key, value, trigger.variables);
  }
  writeActivated(root);
  subscribeWithoutStartEvent(root);
}

/**
 * Opens the event subscriptions of scopes whose start event a modification has terminated. The start event would normally have
 * opened them when it completed.
 */
export function subscribeForTerminatedStartEvents(
  root: ElementContext,
  terminated: readonly ElementInstance[],
): void {
  const { state } = root.processing;
  const startEvents = terminated.filter(({ value }) => value.bpmnElementType === 'START_EVENT');
  for (const scopeKey of new Set(startEvents.map(({ value }) => value.flowScopeKey))) {
    const scope = state.elementInstances.get(scopeKey);
    if (scope !== undefined && isActive(scope)) subscribeWithoutStartEvent(contextOfInstance(root, scope));
  }
}
