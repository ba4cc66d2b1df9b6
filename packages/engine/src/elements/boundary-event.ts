/**
 * Boundary event: an event at an activity, which has an element instance only after its trigger (spec 11 §11.5).
 * Its activation is written directly by behaviours/events/event-triggers.ts; no command asks for it.
 */
import type { BoundaryEvent } from '@grevy/bpmn';
import { scheduleParkedTimers } from '../behaviours/events/timer-cycles.js';
import { InvariantError } from '../failure.js';
import type { ElementProcessor } from './element.js';

export const boundaryEvent: ElementProcessor<BoundaryEvent> = {
  afterActivated({ element }) {
    throw new InvariantError(`Expected boundary event '${element.id}' to be activated by its trigger`);
  },
  beforeCompleted: scheduleParkedTimers,
};
