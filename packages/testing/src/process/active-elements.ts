/** Finds the keys of an element's active instances. */
import type { EngineState } from '@grevy/engine';
import type { Key } from '@grevy/protocol';

/** Returns an element's active instances, in the order of their activation. */
export function activeElements(
  { elementInstances }: EngineState,
  processInstanceKey: Key,
  elementId: string,
): readonly Key[] {
  return [...elementInstances.entries()]
    .filter(
      ([, { value }]) => value.elementId === elementId && value.processInstanceKey === processInstanceKey,
    )
    .map(([key]) => key as Key)
    .sort((a, b) => a - b);
}

/** The instances of an ad-hoc sub-process in all process instances, in the order of their activation. */
export function adHocSubProcessesAt({ elementInstances }: EngineState, elementId: string): readonly Key[] {
  return [...elementInstances.entries()]
    .filter(
      ([, { value }]) => value.elementId === elementId && value.bpmnElementType === 'AD_HOC_SUB_PROCESS',
    )
    .map(([, { key }]) => key)
    .sort((a, b) => a - b);
}
