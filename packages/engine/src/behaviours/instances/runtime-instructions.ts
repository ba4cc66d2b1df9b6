/** Terminates a process instance after an element that its creator has named (spec 30 §7.3). */
import type { Key } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { isTerminating } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';

/**
 * Called when an element has completed or terminated.
 * @returns whether that has interrupted its process instance
 */
export function interruptAfter({ processing, element, value }: ElementContext): boolean {
  const { state } = processing;
  if (state.runtimeInstructions.size === 0 || element.elementType === 'PROCESS') return false;
  const { processInstanceKey, elementId, tenantId } = value;
  const instructions = state.runtimeInstructions.get(processInstanceKey);
  if (instructions?.isInterrupted !== false || !instructions.afterElementIds.includes(elementId))
    return false;
  // Of a multi-instance activity the body counts.
  if (element.flowScope.elementType === 'MULTI_INSTANCE_BODY') return false;
  const instance = state.instanceOf(processInstanceKey);
  if (isTerminating(instance)) return false;
  const interruption = { processInstanceKey, elementId, tenantId };
  processing.event('RUNTIME_INSTRUCTION', 'INTERRUPTED', processInstanceKey, interruption);
  processing.followUp('PROCESS_INSTANCE', 'TERMINATE_ELEMENT', processInstanceKey, instance.value);
  return true;
}

/**
 * Whether an instruction has interrupted the process instance, or the one that has called it. The termination takes several
 * commands to reach the inner scopes, and no worker may get a job from these in the meantime.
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
