/** Tells what an instance needs in order to go on from what may merely happen to it meanwhile. */
import type { WaitState } from '@grevy/api';

/**
 * A message, signal or condition of a boundary event or an event sub-process. One of the events behind an event-based gateway
 * has to happen, and a timer is a deadline that fires by itself, so neither is optional.
 */
export function isOptional({ elementId, elementType, reason }: WaitState): boolean {
  if (reason.kind !== 'MESSAGE' && reason.kind !== 'SIGNAL' && reason.kind !== 'CONDITION') return false;
  return reason.targetElementId !== elementId && elementType !== 'EVENT_BASED_GATEWAY';
}
