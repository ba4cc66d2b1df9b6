/**
 * Processes CATCH_UP CONTINUE and FLUSH, with which a resumed instance catches up on what it missed while suspended (ADR 106). It
 * waits for the outstanding replies of other partitions, and then handles the earliest missed timer or command.
 */
import { type CatchUpValue, type Key, keyToText, partitionOfKey } from '@grevy/protocol';
import { nextCommandOfCatchUp } from '../../behaviours/instances/catch-up.js';
import { releaseCommand, staysDeferred } from '../../behaviours/instances/suspension.js';
import { sendAfterBatch } from '../../delivery/addressed-command.js';
import type { Processing } from '../../kernel/processing.js';
import type { CommandHandler } from '../handler.js';

export const flushForCatchUp: CommandHandler<'CATCH_UP'> = {
  process(processing, { key, valueType, value }) {
    processing.event(valueType, 'FLUSHED', key, value);
    const partitionId = partitionOfKey(value.processInstanceKey);
    sendAfterBatch(processing, { partitionId, valueType, intent: 'CONTINUE', value });
  },
};

export const continueCatchUp: CommandHandler<'CATCH_UP'> = {
  process(processing, { value }) {
    const { state } = processing;
    const rootKey = value.processInstanceKey;
    const catchUp = state.catchUps.table.get(rootKey);
    if (catchUp?.step !== value.step)
      return processing.reject(
        'INVALID_STATE',
        `Expected process instance '${keyToText(rootKey)}' to be at step ${value.step} of its catch-up, but it has gone on`,
      );
    const next = { ...value, step: value.step + 1 };
    const earliest = state.catchUps.earliestOf(rootKey);
    if (catchUp.flushCount < catchUp.partitionIds.length)
      processing.event('CATCH_UP', 'FLUSHING', rootKey, next);
    else if (earliest === undefined) return processing.event('CATCH_UP', 'ENDED', rootKey, value);
    else releaseEvent(processing, earliest.key, next);
    sendAfterBatch(processing, nextCommandOfCatchUp(state, state.catchUps.table.getOrThrow(rootKey)));
  },
};

/**
 * Delivers one timer or command that a resumed process instance missed while it was suspended. It does nothing if the timer or
 * command no longer exists. If the instance has been suspended again, the delivery waits until the next resumption.
 */
function releaseEvent(processing: Processing, key: Key, value: CatchUpValue): void {
  const { timers, suspensions } = processing.state;
  processing.event('CATCH_UP', 'EVENT_RELEASED', key, value);
  const command = suspensions.deferredCommands.get(key);
  if (command !== undefined && !staysDeferred(processing.state, command))
    releaseCommand(processing, key, command);
  const timer = timers.get(key);
  if (timer?.isSuspended !== false) return;
  const { dueDate } = timer.value;
  if (dueDate <= processing.now) processing.followUpInNextBatch('TIMER', 'TRIGGER', key, timer.value);
  // The due date is also passed to the regular timer check, which fires the timer later if it is not due yet or its element
  // cannot be triggered now.
  processing.afterCommit({ kind: 'due-date', dueDate });
}
