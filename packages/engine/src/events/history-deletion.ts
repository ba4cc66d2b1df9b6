/** What HISTORY_DELETION events do to the state (ADR 125). */
import type { Applier } from './applier.js';

export const historyDeleted: Applier<'HISTORY_DELETION'> = (state, _key, value) => {
  state.historyDeletions.add(value);
};

/**
 * Records an erased message and advances its batch operation. A message gets no BATCH_OPERATION_EXECUTION event, because users
 * see only process instances as the items of an erasure.
 */
export const messageHistoryDeleted: Applier<'HISTORY_DELETION'> = (state, _key, value) => {
  state.historyDeletions.add(value);
  state.batchOperations.removeNextItem(value.batchOperationKey);
};
