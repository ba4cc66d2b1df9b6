/** CLOCK events: the time of the partition (spec 30 §11). */
import type { Applier } from './applier.js';

export const clockPinned: Applier<'CLOCK'> = (state, key, { time }) => {
  state.clock.put({ key, isPinned: true, valueMs: time });
};

/** Applies OFFSET_SET, and also RESETTED, whose offset is zero. */
export const clockOffsetSet: Applier<'CLOCK'> = (state, key, { offset }) => {
  state.clock.put({ key, isPinned: false, valueMs: offset });
};
