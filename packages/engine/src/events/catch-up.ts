/**
 * Applies CATCH_UP events. With them, a resumed instance works through the timers and commands that it missed while it was
 * suspended (ADR 106).
 */
import { type Key, NO_KEY } from '@grevy/protocol';
import type { MissedEvent } from '../state/catch-ups.js';
import type { EngineState } from '../state/engine-state.js';
import { dueTimerKeysOf } from '../state/suspended-elements.js';
import type { Applier } from './applier.js';

type CatchUpApplier = Applier<'CATCH_UP'>;

export const catchUpJoined: CatchUpApplier = (state, key, value, resumedMs) => {
  const { processInstanceKey: rootKey, step } = value;
  const { table } = state.catchUps;
  const catchUp = table.get(rootKey) ?? {
    rootKey,
    step,
    releasedKey: NO_KEY,
    partitionIds: [],
    flushCount: 0,
  };
  table.put(rootKey, { ...catchUp, resumedMs });
  for (const timerKey of dueTimerKeysOf(state, key, resumedMs))
    eventMissed(state, timerKey, value, resumedMs);
  for (const [commandKey] of state.suspensions.commandsOf(key))
    eventMissed(state, commandKey, value, resumedMs);
};

/**
 * Records a timer or command that an instance has missed while it was suspended. After resuming, the instance handles its missed
 * events in order, so a missed timer does not fire before its turn.
 */
export const eventMissed: CatchUpApplier = (state, key, { processInstanceKey: rootKey }) => {
  const timer = state.timers.get(key);
  if (timer !== undefined) state.timers.table.put(key, { ...timer, isSuspended: true });
  const order =
    timer === undefined ? orderOfCommand(state, key) : { timeMs: timer.value.dueDate, messageKey: NO_KEY };
  state.catchUps.missedEvents.put(key, { key, rootKey, ...order });
};

function orderOfCommand(state: EngineState, key: Key): Pick<MissedEvent, 'timeMs' | 'messageKey'> {
  const { commandValue, deferredMs } = state.suspensions.deferredCommands.getOrThrow(key);
  return commandValue?.type === 'PROCESS_MESSAGE_SUBSCRIPTION'
    ? { timeMs: commandValue.value.publishedMs, messageKey: commandValue.value.messageKey }
    : { timeMs: deferredMs, messageKey: NO_KEY };
}

export const eventReleased: CatchUpApplier = (
  { catchUps, suspensions, timers },
  key,
  { processInstanceKey, step },
) => {
  const timer = timers.get(key);
  if (timer !== undefined)
    timers.table.put(key, { ...timer, isSuspended: suspensions.has(timer.value.processInstanceKey) });
  const releasedKey = suspensions.deferredCommands.get(key)?.commandKey ?? key;
  catchUps.missedEvents.delete(key);
  catchUps.update(processInstanceKey, { step, releasedKey, partitionIds: [], flushCount: 0 });
};

export const flushPlanned: CatchUpApplier = ({ catchUps }, key, { partitionId }) => {
  catchUps.update(key, { partitionIds: [...catchUps.table.getOrThrow(key).partitionIds, partitionId] });
};

export const flushing: CatchUpApplier = ({ catchUps }, key, { step }) => {
  catchUps.update(key, { step, flushCount: catchUps.table.getOrThrow(key).flushCount + 1 });
};

export const catchUpEnded: CatchUpApplier = ({ catchUps }, key) => {
  catchUps.table.delete(key);
};
