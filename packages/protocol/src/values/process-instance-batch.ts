/** PROCESS_INSTANCE_BATCH (spec 03 §8.11): many children are activated or terminated step by step. */
import { DEFAULT_TENANT_JSON } from '../enums.js';
import { banningCommand } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_1, STORED_ONLY_SINCE_HARDENING } from '../schema/since.js';

export const processInstanceBatch = object(
  (field) => ({
    processInstanceKey: field.key(),
    /** Container element instance, or multi-instance body, that the batch works on. */
    batchElementInstanceKey: field.key(),
    /**
     * In TERMINATE, the key of the child to continue from, or -1 for the first. In ACTIVATE, the number of inner instances still
     * to activate.
     */
    index: field.keyOrCount(-1),
    /** In TERMINATE, whether the cancellation ends the rest of the process instance without running `canceling` listeners. */
    isForced: field.boolean(false, STORED_ONLY_SINCE_HARDENING),
    /**
     * In TERMINATE, whether an element whose listener has an incident is terminated without its remaining listeners. A repeated
     * cancellation sets this.
     */
    skipsStuckListeners: field.boolean(false, STORED_ONLY_SINCE_1_1),
  }),
  { tenantId: DEFAULT_TENANT_JSON },
);

export const processInstanceBatchIntents = {
  TERMINATE: banningCommand(0),
  ACTIVATE: banningCommand(1),
} as const;
