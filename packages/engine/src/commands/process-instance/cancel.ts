/** PROCESS_INSTANCE CANCEL: a client ends a process instance (spec 10 §3.5). */
import { keyToText } from '@grevy/protocol';
import { notFound } from '../../kernel/rejection.js';
import { guarded, onProcess } from '../../permissions/guarded.js';
import { canTerminate, type ElementInstance } from '../../state/element-instance.js';

export const cancel = guarded<'PROCESS_INSTANCE', ElementInstance>({
  find(processing, { key }) {
    const instance = processing.state.elementInstances.get(key);
    const isFound =
      instance?.value.bpmnElementType === 'PROCESS' &&
      canTerminate(instance) &&
      processing.isAuthorizedFor(instance.value.tenantId);
    if (isFound) return instance;
    return notFound(
      `Expected to cancel a process instance with key '${keyToText(key)}', but no such process was found`,
    );
  },
  needs: ({ value }) => [onProcess('CANCEL_PROCESS_INSTANCE', value)],
  process(processing, { key, value }) {
    if (value.parentProcessInstanceKey > 0) {
      const root = keyToText(processing.state.rootOf(value.parentProcessInstanceKey));
      processing.rejectAndRespond(
        'INVALID_STATE',
        `Expected to cancel a process instance with key '${keyToText(key)}', but it is created by a parent process instance. ` +
          `Cancel the root process instance '${root}' instead.`,
      );
      return;
    }
    processing.followUp('PROCESS_INSTANCE', 'TERMINATE_ELEMENT', key, value);
    processing.respond('PROCESS_INSTANCE', 'ELEMENT_TERMINATING', key, value);
  },
});
