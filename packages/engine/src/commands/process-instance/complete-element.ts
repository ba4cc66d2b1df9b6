/** PROCESS_INSTANCE COMPLETE_ELEMENT: an element's work is done (spec 10 §2.3). */
import { stopIfLooping } from '../../behaviours/incidents/endless-loops.js';
import { continueCompletion } from '../../elements/lifecycle.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { CommandHandler } from '../handler.js';
import { currentValue } from './current-value.js';
import { completionViolation } from './element-guard.js';
import { raiseMessageSizeIncident } from './message-size-exceeded.js';

export const completeElement: CommandHandler<'PROCESS_INSTANCE'> = {
  process(processing, { key, value: requested }) {
    const value = currentValue(processing.state, key, requested);
    const violation = completionViolation(processing.state, key, value);
    if (violation !== undefined) {
      processing.reject('INVALID_STATE', violation);
      return;
    }
    processing.event('PROCESS_INSTANCE', 'ELEMENT_COMPLETING', key, value);
    const context = contextOf(processing, ELEMENTS, key, value);
    // The check for endless loops normally runs when an element is activated. A boundary event has no activation command but can
    // be part of a loop, so it is checked when it completes.
    if (value.bpmnElementType !== 'BOUNDARY_EVENT' || !stopIfLooping(context)) continueCompletion(context);
  },

  onError: (processing, command, error) =>
    raiseMessageSizeIncident(processing, command, error, 'ELEMENT_COMPLETING'),
};
