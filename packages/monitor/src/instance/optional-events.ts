/** Distinguishes the events that an instance needs in order to continue from optional events, which may never occur. */
import type { WaitState } from '@grevy/api';

/**
 * Whether the instance can continue without the event that it waits for here. That is so for a message, signal or condition of a
 * boundary event or an event sub-process. Events after an event-based gateway are not optional, because one of them must occur,
 * and timers are not, because they always fire.
 */
export function isOptional({ elementId, elementType, reason }: WaitState): boolean {
  if (reason.kind !== 'MESSAGE' && reason.kind !== 'SIGNAL' && reason.kind !== 'CONDITION') return false;
  return reason.targetElementId !== elementId && elementType !== 'EVENT_BASED_GATEWAY';
}
