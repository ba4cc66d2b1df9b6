/**
 * Catch-up (ADR 106): when a suspended instance is resumed, the timers, messages and commands that it missed take effect in
 * chronological order. A message that arrives before its turn is declined, and its subscription is reopened later.
 * Invariant: every running catch-up has a pending FLUSH or CONTINUE command that carries its current `step`.
 */
import { type CatchUpValue, type Key, NO_KEY, type ValueOf } from '@grevy/protocol';
import type { AddressedCommand } from '../../delivery/addressed-command.js';
import type { Processing } from '../../kernel/processing.js';
import type { CatchUp } from '../../state/catch-ups.js';
import type { EngineState } from '../../state/engine-state.js';
import type { ProcessMessageSubscription } from '../../state/process-message-subscriptions.js';
import { dueTimerKeysOf, elementsWithin } from '../../state/suspended-elements.js';
import { instanceOfTimer, type Timer } from '../../state/timers.js';

/**
 * Starts the catch-up of a resumed instance, which replays the timers and messages that the instance missed while suspended. If
 * nothing was missed, no catch-up is needed: the RELEASE command alone runs the deferred commands in order.
 */
export function beginCatchUp(processing: Processing, processInstanceKey: Key): void {
  const { state, now } = processing;
  const running = catchUpOf(state, processInstanceKey);
  const closedKeys = closedSubscriptionKeysOf(state, processInstanceKey);
  const hasDueTimer = dueTimerKeysOf(state, processInstanceKey, now).length > 0;
  if (running === undefined && !hasDueTimer && closedKeys.size === 0) return;
  const value = valueOf(running ?? { rootKey: state.rootOf(processInstanceKey), step: 0 });
  processing.event('CATCH_UP', 'JOINED', processInstanceKey, value);
  if (running === undefined) processing.followUp('CATCH_UP', 'CONTINUE', NO_KEY, value);
  // A message may have been published before a missed timer was due, and still be on its way from another partition. It must be
  // handled before that timer. So the catch-up waits for each partition on which the instance has an open message subscription.
  for (const element of elementsWithin(state, processInstanceKey)) {
    for (const subscription of state.processMessageSubscriptions.ofElement(element.key)) {
      const partitionId = subscription.value.subscriptionPartitionId;
      if (partitionId !== state.partitionId && !closedKeys.has(subscription.key))
        planFlush(processing, value.processInstanceKey, partitionId);
    }
  }
}

/**
 * Returns the keys of the message subscriptions that were closed because a message arrived while the instance was suspended, and
 * that have to be reopened.
 */
function closedSubscriptionKeysOf(state: EngineState, processInstanceKey: Key): ReadonlySet<Key> {
  const commands = [...state.suspensions.commandsOf(processInstanceKey)];
  return new Set(
    commands.flatMap(([, { commandIntent, commandKey }]) => (commandIntent === 'REOPEN' ? commandKey : [])),
  );
}

/**
 * Makes a resumed instance's catch-up wait for another partition (a flush). The catch-up handles its next missed timer or message
 * only after that partition has replied to all earlier commands. Does nothing if the instance is not catching up.
 */
export function planFlush(processing: Processing, processInstanceKey: Key, partitionId: number): void {
  const catchUp = catchUpOf(processing.state, processInstanceKey);
  if (catchUp === undefined) return;
  const { rootKey, partitionIds, flushCount } = catchUp;
  // A flush is a wait for another partition's replies. The number of flushes before each missed timer or message is limited, so
  // that new messages cannot postpone it for ever. One flush per partition is enough, plus one to fetch the missed message.
  if (
    partitionIds.includes(partitionId, flushCount) ||
    partitionIds.length > processing.environment.partitionCount
  )
    return;
  processing.event('CATCH_UP', 'FLUSH_PLANNED', rootKey, { ...valueOf(catchUp), partitionId });
}

/**
 * Queues a missed event if the instance is catching up.
 * @param key the key of a timer or of a deferred command
 */
export function noteMissedEvent(processing: Processing, processInstanceKey: Key, key: Key): void {
  const catchUp = catchUpOf(processing.state, processInstanceKey);
  if (catchUp !== undefined) processing.event('CATCH_UP', 'EVENT_MISSED', key, valueOf(catchUp));
}

export function isTimerOutOfTurn(state: EngineState, { key, value }: Timer): boolean {
  const catchUp = catchUpOf(state, instanceOfTimer(value));
  return catchUp !== undefined && catchUp.releasedKey !== key;
}

/**
 * Whether a message must wait, because a resumed instance first has to handle an earlier timer or message that it missed. A
 * message without a time to live never waits, because it could not be delivered later.
 */
export function isMessageOutOfTurn(
  state: EngineState,
  subscription: ProcessMessageSubscription,
  { processInstanceKey, publishedMs, messageKey }: ValueOf<'PROCESS_MESSAGE_SUBSCRIPTION'>,
): boolean {
  const catchUp = catchUpOf(state, processInstanceKey);
  if (catchUp === undefined || publishedMs === 0) return false;
  // A message that was published before the instance resumed must wait, because an even earlier message may still be on its way
  // to another subscription. The exception is a message for the subscription that the catch-up has just reopened.
  const isFetched = subscription.key === catchUp.releasedKey && subscription.state === 'OPENING';
  if (!isFetched && publishedMs <= catchUp.resumedMs) return true;
  const next = state.catchUps.earliestOf(catchUp.rootKey);
  return next !== undefined && (next.timeMs - publishedMs || next.messageKey - messageKey) < 0;
}

export function nextCommandOfCatchUp(state: EngineState, catchUp: CatchUp): AddressedCommand<'CATCH_UP'> {
  const flushed = catchUp.partitionIds[catchUp.flushCount - 1];
  const intent = flushed === undefined ? 'CONTINUE' : 'FLUSH';
  return {
    partitionId: flushed ?? state.partitionId,
    valueType: 'CATCH_UP',
    intent,
    value: valueOf(catchUp),
  };
}

function catchUpOf(state: EngineState, processInstanceKey: Key): CatchUp | undefined {
  const { table } = state.catchUps;
  return table.size === 0 ? undefined : table.get(state.rootOf(processInstanceKey));
}

function valueOf({ rootKey, step }: Pick<CatchUp, 'rootKey' | 'step'>): CatchUpValue {
  return { processInstanceKey: rootKey, step, partitionId: 0 };
}
