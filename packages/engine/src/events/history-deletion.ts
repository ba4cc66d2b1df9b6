/** What HISTORY_DELETION events do to the state (ADR 125). */
import type { Applier } from './applier.js';

export const historyDeleted: Applier<'HISTORY_DELETION'> = (state, _key, value) => {
  state.historyDeletions.add(value);
};

/**
 * Records that a message was erased from the history, and removes it from the pending items of its batch operation. For process
 * instances, a BATCH_OPERATION_EXECUTION event removes the item. Messages get no such event, because they are not shown to users
 * as items.
 */
export const messageHistoryDeleted: Applier<'HISTORY_DELETION'> = (state, _key, value) => {
  state.historyDeletions.add(value);
  state.batchOperations.removeNextItem(value.batchOperationKey);
};
