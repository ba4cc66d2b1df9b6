/** Distinguishes the events that an instance needs in order to continue from optional events, which may never occur. */
import type { WaitState } from '@grevy/api';

/**
 * Whether a wait state is optional, meaning that the instance can continue even if its event never occurs. That applies to a
 * message, signal or condition of a boundary event or an event sub-process. Timers always fire, and one event after an
 * event-based gateway must occur, so neither is optional.
 */
export function isOptional({ elementId, elementType, reason }: WaitState): boolean {
  if (reason.kind !== 'MESSAGE' && reason.kind !== 'SIGNAL' && reason.kind !== 'CONDITION') return false;
  return reason.targetElementId !== elementId && elementType !== 'EVENT_BASED_GATEWAY';
}
