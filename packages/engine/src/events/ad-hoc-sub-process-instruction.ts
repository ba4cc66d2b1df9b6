/**
 * Applies AD_HOC_SUB_PROCESS_INSTRUCTION COMPLETED. It records that the ad-hoc sub-process is to complete once its last child has
 * ended (spec 30 §4.4).
 */
import type { Applier } from './applier.js';

export const adHocCompletionDecided: Applier<'AD_HOC_SUB_PROCESS_INSTRUCTION'> = (state, key) => {
  state.elementInstances.put(key, { ...state.instanceOf(key), completionConditionFulfilled: true });
};
