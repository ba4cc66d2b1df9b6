/**
 * Embedded sub-process: a scope of its own inside another one (spec 10 §4.7).
 * Its event subscriptions, those of its boundary events included, are opened when its inner start event completes.
 */
import type { SubProcess } from '@grevy/bpmn';
import { terminateOrActivateBoundaryEvent } from '../behaviours/events/boundary-events.js';
import { scopeHooks } from './container.js';
import type { ContainerProcessor } from './element.js';
import { activateChild } from './transitions.js';

export const subProcess: ContainerProcessor<SubProcess> = {
  subscribes: 'byStartEvent',

  afterActivated(context) {
    activateChild(context, context.element.startEvent);
    return 'wait';
  },

  ...scopeHooks(terminateOrActivateBoundaryEvent),
};
