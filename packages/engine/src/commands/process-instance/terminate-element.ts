/** PROCESS_INSTANCE TERMINATE_ELEMENT: an element is ended from outside (spec 10 §2.3, §3.5.2). */
import { releaseListenersOfTermination } from '../../behaviours/instances/suspension.js';
import { continueTermination } from '../../elements/lifecycle.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { CommandHandler } from '../handler.js';
import { terminateBanned } from './banned-termination.js';
import { currentValue } from './current-value.js';
import { terminationViolation } from './element-guard.js';

export const terminateElement: CommandHandler<'PROCESS_INSTANCE'> = {
  process(processing, { key, value: requested }) {
    const banned = processing.state.isBanned(key) ? processing.state.elementInstances.get(key) : undefined;
    if (banned !== undefined) return terminateBanned(processing, banned);
    const value = currentValue(processing.state, key, requested);
    const violation = terminationViolation(processing.state, key);
    if (violation !== undefined) {
      processing.reject('INVALID_STATE', violation);
      return;
    }
    processing.event('PROCESS_INSTANCE', 'ELEMENT_TERMINATING', key, value);
    releaseListenersOfTermination(processing, key);
    continueTermination(contextOf(processing, ELEMENTS, key, value));
  },
};
