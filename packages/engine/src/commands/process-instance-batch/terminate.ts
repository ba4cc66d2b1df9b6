/** PROCESS_INSTANCE_BATCH TERMINATE: terminates the children of a scope (spec 10 §3.5.1). */
import { terminateChildren } from '../../behaviours/tokens/child-termination.js';
import type { CommandHandler } from '../handler.js';
import { forceTermination } from '../process-instance/forced-termination.js';
import { skipStuckListeners } from '../process-instance/stuck-listeners.js';

export const terminateBatch: CommandHandler<'PROCESS_INSTANCE_BATCH'> = {
  process(processing, { value }) {
    if (!value.isForced && !value.skipsStuckListeners) return terminateChildren(processing, value);
    // The process instance may have ended since this command was written, because its listeners have finished or it was canceled
    // again.
    const instance = processing.state.elementInstances.get(value.processInstanceKey);
    if (instance === undefined) return;
    if (value.isForced) forceTermination(processing, instance);
    else skipStuckListeners(processing, instance);
  },
};
