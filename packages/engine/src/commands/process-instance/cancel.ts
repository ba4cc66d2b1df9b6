/**
 * PROCESS_INSTANCE CANCEL: a client ends a process instance (spec 10 §3.5). A repeated cancellation skips listeners that have an
 * incident.
 */
import { keyToText } from '@grevy/protocol';
import { notFound } from '../../kernel/rejection.js';
import { findProcessInstance } from '../../permissions/find-process-instance.js';
import { guarded, onProcess } from '../../permissions/guarded.js';
import { isTerminating, type ElementInstance } from '../../state/element-instance.js';
import { continueBannedTerminations } from './banned-termination.js';
import { forceTermination } from './forced-termination.js';
import { skipStuckListeners } from './stuck-listeners.js';

export const cancel = guarded<'PROCESS_INSTANCE', ElementInstance>({
  find(processing, { key }) {
    const instance = findProcessInstance(processing, key);
    if (instance !== undefined) return instance;
    return notFound(
      `Expected to cancel a process instance with key '${keyToText(key)}', but no such process was found`,
    );
  },
  needs: ({ value }) => [onProcess('CANCEL_PROCESS_INSTANCE', value)],
  process(processing, instance, command) {
    const { key, value } = instance;
    // A called instance cannot be canceled on its own, unless it is already terminating. In that case its call activity is
    // waiting for it to end anyway.
    if (value.parentProcessInstanceKey > 0 && !isTerminating(instance)) {
      const root = keyToText(processing.state.rootOf(value.parentProcessInstanceKey));
      processing.rejectAndRespond(
        'INVALID_STATE',
        `Expected to cancel a process instance with key '${keyToText(key)}', but it is created by a parent process instance. ` +
          `Cancel the root process instance '${root}' instead.`,
      );
      return;
    }
    if (command.value.skipsListeners) {
      forceTermination(processing, instance);
    } else if (!isTerminating(instance) || !skipStuckListeners(processing, instance)) {
      // Processing a command must write at least one record. So TERMINATE_ELEMENT is written even if the instance is already
      // terminating, although it will then be rejected.
      processing.followUp('PROCESS_INSTANCE', 'TERMINATE_ELEMENT', key, value);
      continueBannedTerminations(processing, instance);
    }
    processing.respond('PROCESS_INSTANCE', 'ELEMENT_TERMINATING', key, value);
  },
});
