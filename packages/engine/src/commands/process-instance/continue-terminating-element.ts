/**
 * PROCESS_INSTANCE CONTINUE_TERMINATING_ELEMENT: ends a terminating element, after the `canceling` listeners of a user task are
 * done (spec 31 §3), or after the called process of a call activity has ended in an earlier batch.
 */
import { keyToText } from '@grevy/protocol';
import { terminateOrActivateBoundaryEvent } from '../../behaviours/events/boundary-events.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { CommandHandler } from '../handler.js';

export const continueTerminatingElement: CommandHandler<'PROCESS_INSTANCE'> = {
  process(processing, { key }) {
    // The element instance is read from the state and not from the command. Since the command was written, a modification may
    // have ended the element, or a migration may have changed it.
    const instance = processing.state.elementInstances.get(key);
    if (instance !== undefined)
      terminateOrActivateBoundaryEvent(contextOf(processing, ELEMENTS, key, instance.value));
    else
      processing.reject(
        'INVALID_STATE',
        `Expected element instance with key '${keyToText(key)}' to be present in state but not found.`,
      );
  },
};
