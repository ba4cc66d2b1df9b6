/**
 * Appliers of the SCALE events, which record the number of partitions and the progress of setting up new partitions (ADR 165).
 */
import type { Applier } from './applier.js';

export const partitionCountsSet: Applier<'SCALE'> = (state, key, { partitionCount, readyPartitionCount }) => {
  state.scaling.update({ partitionCount, readyPartitionCount, lastStepKey: key });
};

export const definitionsCopied: Applier<'SCALE'> = (state, key) => {
  state.scaling.update({ lastStepKey: key });
};

export const startEventsCopied: Applier<'SCALE'> = (state, key) => {
  state.scaling.update({ hasDefinitions: true, lastStepKey: key });
};
