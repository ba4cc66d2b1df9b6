/**
 * Start event of a process, a sub-process or an event sub-process (spec 10 §4.8, spec 11 §11.3.2).
 * Its completion opens the event subscriptions of its scope.
 */
import type { StartEvent } from '@grevy/bpmn';
import { subscribeToEvents } from '../behaviours/events/event-subscriptions.js';
import { scheduleParkedTimers } from '../behaviours/events/timer-cycles.js';
import type { ElementProcessor } from './element.js';
import { contextOfInstance, flowScopeOf } from './transitions.js';

export const startEvent: ElementProcessor<StartEvent> = {
  afterActivated: () => 'complete',
  beforeCompleted: (context) =>
    scheduleParkedTimers(context) ?? subscribeToEvents(contextOfInstance(context, flowScopeOf(context))),
  resolvesIncidentLast: true,
};
