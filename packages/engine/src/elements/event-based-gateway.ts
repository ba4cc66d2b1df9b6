/**
 * Event-based gateway: waits for the first of its events, and continues at that event without taking a sequence flow (spec 11
 * §11.10).
 */
import type { EventBasedGateway } from '@grevy/bpmn';
import { activateTriggeredEvent } from '../behaviours/events/event-triggers.js';
import { invariant } from '../failure.js';
import { pendingEvent } from '../state/stored-triggers.js';
import type { ElementProcessor } from './element.js';

export const eventBasedGateway: ElementProcessor<EventBasedGateway> = {
  subscribes: 'onActivation',
  afterActivated: () => 'wait',

  beforeCompleted(context) {
    const { element, key, processing } = context;
    const trigger = pendingEvent(processing.state, key);
    const event = element.catchEvents.find(({ id }) => id === trigger?.targetElementId);
    invariant(
      trigger !== undefined && event !== undefined,
      `Expected an event to have triggered '${element.id}'`,
    );
    return () => {
      activateTriggeredEvent(context, event, trigger);
    };
  },
};
