/** MESSAGE_CORRELATION events: a correlation is stored until its outcome is known (spec 30 §11). */
import type { Applier } from './applier.js';

export const messageCorrelating: Applier<'MESSAGE_CORRELATION'> = (state, key, value) => {
  state.messageCorrelations.put(key, value);
};

/** Applies CORRELATED and NOT_CORRELATED, which both remove the correlation. */
export const messageCorrelationEnded: Applier<'MESSAGE_CORRELATION'> = (state, key) => {
  state.messageCorrelations.delete(key);
};
