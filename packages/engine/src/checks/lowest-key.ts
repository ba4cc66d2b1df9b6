/**
 * A broker's configuration can set a lower bound for the keys that a partition issues. This check writes that bound to the
 * partition's log if it is missing there (ADR 76).
 */
import { NO_KEY } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import type { DueCommand } from './due-command.js';

/**
 * Returns the command that raises the partition's lower bound for key counters to `counter`, or undefined if the bound is already
 * that high.
 */
export function dueLowestKey(state: EngineState, counter: number): DueCommand | undefined {
  if (counter <= state.lowestKey.counter) return undefined;
  return { valueType: 'LOWEST_KEY', intent: 'RAISE', key: NO_KEY, value: { counter, previousCounter: 0 } };
}
