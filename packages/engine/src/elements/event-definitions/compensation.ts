/** Throwing a compensation: the event waits until the handlers that it has started have completed (spec 30 §1.2). */
import { startHandlers } from '../../behaviours/events/compensation-handlers.js';
import type { ElementProcessor } from '../element.js';

export const throwCompensation: ElementProcessor = {
  afterActivated(context) {
    startHandlers(context);
    return context.processing.state.compensationSubscriptions.isWaiting(context.key) ? 'wait' : 'complete';
  },
};
