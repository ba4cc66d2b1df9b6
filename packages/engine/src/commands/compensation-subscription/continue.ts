/** COMPENSATION_SUBSCRIPTION CONTINUE: starts further handlers of a throw event that has many (spec 30 §1.4). */
import { activateHandler, startHandlers } from '../../behaviours/events/compensation-handlers.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf, flowScopeOf } from '../../elements/transitions.js';
import { isActive } from '../../state/element-instance.js';
import type { CommandHandler } from '../handler.js';

export const continueCompensation: CommandHandler<'COMPENSATION_SUBSCRIPTION'> = {
  process(processing, { key, value }) {
    const { state } = processing;
    const subscription = state.compensationSubscriptions.ofHandler(value.compensationHandlerInstanceKey);
    const instance = state.elementInstances.get(value.throwEventInstanceKey);
    const thrower = instance && contextOf(processing, ELEMENTS, instance.key, instance.value);
    const scope = thrower && flowScopeOf(thrower);
    if (
      subscription === undefined ||
      thrower === undefined ||
      scope?.interruptingElementId !== '' ||
      !isActive(scope)
    ) {
      processing.reject(
        'INVALID_STATE',
        `Expected the compensation event '${value.throwEventId}' to be active, but it was terminated.`,
      );
      return;
    }
    activateHandler(thrower, subscription);
    startHandlers(thrower, key);
  },
};
