/**
 * A broker's configuration can set a lower bound for the keys that a partition issues. This check writes that bound to the
 * partition's log if it is missing there (ADR 76).
 */
import { NO_KEY } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import type { DueCommand } from './due-command.js';

/** Returns the command that records the lowest key, or undefined if the log already has this key or a higher one. */
export function dueLowestKey(state: EngineState, counter: number): DueCommand | undefined {
  if (counter <= state.lowestKey.counter) return undefined;
  return { valueType: 'LOWEST_KEY', intent: 'RAISE', key: NO_KEY, value: { counter, previousCounter: 0 } };
}
