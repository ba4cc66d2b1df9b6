/** LOWEST_KEY RAISED: the key counter jumps forward, and never back (ADR 181). */
import { makeKey } from '@grevy/protocol';
import type { Applier } from './applier.js';

export const lowestKeyRaised: Applier<'LOWEST_KEY'> = (state, _key, { counter }) => {
  state.lowestKey.raise(counter);
  state.keys.observe(makeKey(state.partitionId, counter));
};
