/** MESSAGE events: a message is stored until its time to live ends (spec 12 §12.2, §12.8). */
import type { Applier } from './applier.js';

/** Buffers a message. A message without a time to live is not stored, because it expires in the step that publishes it. */
export const messagePublished: Applier<'MESSAGE'> = (state, key, value) => {
  if (value.timeToLive <= 0) return;
  state.messages.table.put(key, { value, correlatedProcessIds: [] });
};

/** Removes a message, together with its message id and the list of processes that have received it. */
export const messageExpired: Applier<'MESSAGE'> = (state, key) => {
  state.messages.table.delete(key);
};
