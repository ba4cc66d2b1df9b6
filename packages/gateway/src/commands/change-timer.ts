/** Fires a waiting timer at once, or gives it another due date (ADR 221). */
import { type Key, NO_KEY, perResource, type TimerValue, VALUE_TYPES } from '@grevy/protocol';
import type { Caller } from '../caller.js';
import type { CommandServices, UnaryCommand } from '../command.js';
import type { GivenKey } from '../given-key.js';

export type NamedTimer =
  | { readonly timerKey: GivenKey }
  /**
   * Selects a timer by element: the timer event, or the element that waits for it. `elementId` may be empty if the instance has
   * only one timer.
   */
  | { readonly processInstanceKey: GivenKey; readonly elementId: string };

export interface TimerRecord {
  readonly key: Key;
  readonly value: TimerValue;
}

export const fireTimer: UnaryCommand<NamedTimer, TimerRecord> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: (timer, caller, services) => send('FIRE', timer, -1, caller, services),
};

/** Gives a timer another due date. The result has the timer's new key. */
export const rescheduleTimer: UnaryCommand<NamedTimer & { readonly dueDateMs: number }, TimerRecord> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: (timer, caller, services) => send('RESCHEDULE', timer, timer.dueDateMs, caller, services),
};

function send(
  intent: 'FIRE' | 'RESCHEDULE',
  timer: NamedTimer,
  dueDate: number,
  caller: Caller,
  { commands }: CommandServices,
): Promise<TimerRecord> {
  const hasKey = 'timerKey' in timer;
  const named = hasKey ? 'timer with key' : 'the timer in process instance';
  return commands.sendByKey(
    {
      valueType: 'TIMER',
      intent,
      keyOfRecord: hasKey ? 'entity' : 'none',
      valueFor: (key) =>
        VALUE_TYPES.TIMER.value.create({
          elementInstanceKey: NO_KEY,
          processInstanceKey: hasKey ? NO_KEY : key,
          processDefinitionKey: NO_KEY,
          targetElementId: hasKey ? '' : timer.elementId,
          dueDate,
          repetitions: 0,
        }),
      unknownKey: (key) =>
        `Expected to ${intent.toLowerCase()} ${named} '${key}', but no such timer was found`,
    },
    hasKey ? timer.timerKey : timer.processInstanceKey,
    caller,
  );
}
