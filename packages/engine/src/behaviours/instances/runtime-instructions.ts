/** Terminates a process instance after an element that its creator has named (spec 30 §7.3). */
import type { Key } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { isTerminating } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';

/**
 * Terminates the process instance if a runtime instruction names this element, which has just completed or terminated.
 * @returns whether the process instance was interrupted
 */
export function interruptAfter({ processing, element, value }: ElementContext): boolean {
  const { state } = processing;
  if (state.runtimeInstructions.size === 0 || element.elementType === 'PROCESS') return false;
  const { processInstanceKey, elementId, tenantId } = value;
  const instructions = state.runtimeInstructions.get(processInstanceKey);
  if (instructions?.isInterrupted !== false || !instructions.afterElementIds.includes(elementId))
    return false;
  // For a multi-instance activity, the instruction applies to the body, not to its inner instances.
  if (element.flowScope.elementType === 'MULTI_INSTANCE_BODY') return false;
  const instance = state.instanceOf(processInstanceKey);
  if (isTerminating(instance)) return false;
  const interruption = { processInstanceKey, elementId, tenantId };
  processing.event('RUNTIME_INSTRUCTION', 'INTERRUPTED', processInstanceKey, interruption);
  processing.followUp('PROCESS_INSTANCE', 'TERMINATE_ELEMENT', processInstanceKey, instance.value);
  return true;
}

/**
 * Whether a runtime instruction has interrupted the process instance or one of its callers. The termination takes several
 * commands to reach the inner scopes, and their jobs must not be activated in the meantime.
 */
export function isInterruptedByInstruction(state: EngineState, processInstanceKey: Key): boolean {
  if (state.runtimeInstructions.size === 0) return false;
  let key: Key | undefined = processInstanceKey;
  while (key !== undefined && key > 0) {
    const instructions = state.runtimeInstructions.get(key);
    if (instructions !== undefined) return instructions.isInterrupted;
    key = state.elementInstances.get(key)?.value.parentProcessInstanceKey;
  }
  return false;
}
