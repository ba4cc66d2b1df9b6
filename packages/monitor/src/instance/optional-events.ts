/** Distinguishes the events that an instance needs in order to continue from optional events, which may never occur. */
import type { WaitState } from '@grevy/api';

/**
 * Whether the wait state is for a message, signal or condition of a boundary event or an event sub-process. Events after an
 * event-based gateway are not optional, because one of them must occur. Nor are timers, which fire by themselves.
 */
export function isOptional({ elementId, elementType, reason }: WaitState): boolean {
  if (reason.kind !== 'MESSAGE' && reason.kind !== 'SIGNAL' && reason.kind !== 'CONDITION') return false;
  return reason.targetElementId !== elementId && elementType !== 'EVENT_BASED_GATEWAY';
}
