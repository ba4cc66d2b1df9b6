/**
 * Event sub-process: a scope that an event of the enclosing scope starts (spec 11 §11.6). If it contains event sub-processes
 * itself, their subscriptions are opened when its start event completes.
 */
import type { EventSubProcess } from '@grevy/bpmn';
import { terminateOrActivateBoundaryEvent } from '../behaviours/events/boundary-events.js';
import { scopeHooks } from './container.js';
import type { ContainerProcessor } from './element.js';
import { activateChild } from './transitions.js';

export const eventSubProcess: ContainerProcessor<EventSubProcess> = {
  subscribes: 'byStartEvent',
  ...scopeHooks<EventSubProcess>(terminateOrActivateBoundaryEvent),

  afterActivated(context) {
    activateChild(context, context.element.startEvent);
    return 'wait';
  },
};
