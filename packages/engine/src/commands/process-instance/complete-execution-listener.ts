/** PROCESS_INSTANCE COMPLETE_EXECUTION_LISTENER: the job of a listener is done, and its element goes on (spec 30 §5.2). */
import { raiseIncident } from '../../behaviours/incidents/incidents.js';
import { continueAfterListener } from '../../elements/lifecycle.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { CommandHandler } from '../handler.js';
import { continuationViolation } from './element-guard.js';
import { messageSizeFailure } from './message-size-exceeded.js';

export const completeExecutionListener: CommandHandler<'PROCESS_INSTANCE'> = {
  process(processing, { key }) {
    const violation = continuationViolation(processing.state, key);
    if (violation !== undefined) {
      processing.reject('INVALID_STATE', violation);
      return;
    }
    continueAfterListener(contextOf(processing, ELEMENTS, key, processing.state.instanceOf(key).value));
  },

  onError(processing, { key, value }, error) {
    if (!(error instanceof BatchSizeExceededError)) return false;
    raiseIncident(contextOf(processing, ELEMENTS, key, value), messageSizeFailure(value.elementId));
    return true;
  },
};
