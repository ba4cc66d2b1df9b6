/** PROCESS_INSTANCE ACTIVATE_ELEMENT: creates and activates an element instance (spec 10 §2.3). */
import { NO_KEY } from '@grevy/protocol';
import { deferIfStopped, stopIfLooping } from '../../behaviours/incidents/endless-loops.js';
import { fireInclusiveJoins } from '../../behaviours/tokens/inclusive-join.js';
import { inheritSuspension } from '../../behaviours/instances/suspension.js';
import { continueActivation } from '../../elements/lifecycle.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { CommandHandler } from '../handler.js';
import { currentActivation } from './current-value.js';
import { activationViolation } from './element-guard.js';
import { raiseMessageSizeIncident, stopWithSizeIncident } from './message-size-exceeded.js';

export const activateElement: CommandHandler<'PROCESS_INSTANCE'> = {
  process(processing, command) {
    const { key, value: requested } = command;
    const value = currentActivation(processing.state, requested);
    const violation = activationViolation(processing.state, value);
    if (violation !== undefined) {
      processing.reject('INVALID_STATE', violation);
      // The token may now wait at this join, which can let an inclusive join fire.
      fireInclusiveJoins(processing, value.flowScopeKey);
      return;
    }
    if (deferIfStopped(processing, command, value)) return;
    const instanceKey = key === NO_KEY ? processing.newKey() : key;
    processing.event('PROCESS_INSTANCE', 'ELEMENT_ACTIVATING', instanceKey, value);
    if (value.bpmnElementType === 'PROCESS') inheritSuspension(processing, value);
    const context = contextOf(processing, ELEMENTS, instanceKey, value);
    if (context.process.hasInclusiveJoin) fireInclusiveJoins(processing, value.flowScopeKey);
    if (!stopIfLooping(context)) continueActivation(context);
  },

  onError: (processing, command, error) =>
    raiseMessageSizeIncident(processing, command, error, 'ELEMENT_ACTIVATING'),
  onTooLarge: (processing, command) => stopWithSizeIncident(processing, command, 'ELEMENT_ACTIVATING'),
};
