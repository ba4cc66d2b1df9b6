/** Checks that a partition's log has recorded the lowest key of its broker's configuration (ADR 76). */
import { NO_KEY } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import type { DueCommand } from './due-command.js';

/** Returns the command that records the lowest key, or undefined if the log already has this key or a higher one. */
export function dueLowestKey(state: EngineState, counter: number): DueCommand | undefined {
  if (counter <= state.lowestKey.counter) return undefined;
  return { valueType: 'LOWEST_KEY', intent: 'RAISE', key: NO_KEY, value: { counter, previousCounter: 0 } };
}
