/** A test's handle on a pending timer, which it can fire or reschedule like an operator: `engine.timerAt('reminder')`. */
import type { EngineState } from '@grevy/engine';
import type { Key } from '@grevy/protocol';
import type { LogCommand } from '../partition/log-command.js';
import { epochMsOf } from '../test-engine-options.js';

export interface WaitingTimer {
  /** Triggers the timer at once. No time passes. */
  fire(): Promise<void>;
  reschedule(dueDate: Date | string | number): Promise<void>;
}

/** @internal The timers of an event, in the order of their creation. */
export function timersAt(state: EngineState, elementId: string): readonly Key[] {
  return [...state.timers.table.entries()]
    .flatMap(([, { key, value }]) => (value.targetElementId === elementId ? [key] : []))
    .sort((a, b) => a - b);
}

/** @internal */
export function waitingTimer(
  states: readonly EngineState[],
  elementId: string,
  number: number,
  write: (command: LogCommand<'TIMER'>) => Promise<void>,
): WaitingTimer {
  const timer = states.flatMap((state) => timersAt(state, elementId).map((key) => state.timers.get(key)))[
    number - 1
  ];
  if (timer === undefined) throw new Error(`No timer waits at '${elementId}'.`);
  const { key, value } = timer;
  return {
    fire: () => write({ valueType: 'TIMER', intent: 'FIRE', key, value }),
    reschedule: (date) =>
      write({
        valueType: 'TIMER',
        intent: 'RESCHEDULE',
        key,
        value: { ...value, dueDate: epochMsOf(date, 'dueDate') },
      }),
  };
}
