/** The triggers that the event scope of an element instance accepts and has stored (spec 11 §11.2). */
import type { Key } from '@grevy/protocol';
import type { ElementInstance } from './element-instance.js';
import type { EngineState } from './engine-state.js';
import { isBoundaryTarget } from './event-scope-rules.js';
import type { EventTrigger } from './event-scope.js';

/** CAN_TRIGGER of spec 11 §11.2: whether the instance's event scope would store a trigger of this target. */
export function acceptsTrigger(
  state: EngineState,
  instance: ElementInstance,
  targetElementId: string,
): boolean {
  const { exists, accepting, interrupted } = instance.eventScope;
  if (!exists || !accepting) return false;
  return !interrupted || isBoundaryTarget(state.modelElement(instance.value), targetElementId);
}

/**
 * Returns the first stored event trigger that targets the element instance itself, and not, for example, one of its boundary
 * events. Such a trigger holds the result of the element's job, message or called process.
 */
export function ownEventTrigger(state: EngineState, key: Key): EventTrigger | undefined {
  const instance = state.elementInstances.get(key);
  return instance?.eventScope.triggers.find(
    ({ targetElementId }) => targetElementId === instance.value.elementId,
  );
}

/** Returns the instance's first trigger if that targets another element, such as a boundary event. */
export function pendingEvent(state: EngineState, key: Key): EventTrigger | undefined {
  const instance = state.elementInstances.get(key);
  const trigger = instance?.eventScope.triggers[0];
  return trigger === undefined || trigger.targetElementId === instance?.value.elementId ? undefined : trigger;
}
