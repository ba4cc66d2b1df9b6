/** Delivers a signal to the elements that wait for it, either at once or through follow-up commands (spec 12 §12.13.2). */
import { measureRecordSize, NO_KEY, type Key, type ValueOf } from '@grevy/protocol';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { SIGNAL_TRIGGERS_PER_COMMAND } from '../../limits.js';
import type { SignalSubscription } from '../../state/signal-subscriptions.js';
import { canTriggerElement, catchEventById, triggerCatchEvent } from './event-triggers.js';
import { suspensionValue } from '../instances/suspension.js';

type Signal = ValueOf<'SIGNAL'>;

export function isOfStartEvent({ value }: SignalSubscription): boolean {
  return value.catchEventInstanceKey === NO_KEY;
}

/**
 * Triggers one subscribed element. The element misses the signal if it cannot be triggered, if its instance is banned or
 * suspended, or if the sender may not update it. A suspension that is only for a repair defers the signal instead.
 */
export function triggerWaitingElement(
  processing: Processing,
  { key, value }: SignalSubscription,
  signal: Signal,
): void {
  if (signal.isRestricted && !signal.permittedProcessIds.includes(value.bpmnProcessId)) return;
  const { state } = processing;
  const instance = state.elementInstances.get(value.catchEventInstanceKey);
  if (instance === undefined) return;
  const { processInstanceKey } = instance.value;
  if (state.isBanned(processInstanceKey) || !canTriggerElement(processing, instance, value.catchEventId))
    return;
  if (state.suspensions.isOnlyForRepair(processInstanceKey))
    deferSignal(processing, processInstanceKey, key, signal);
  if (state.suspensions.has(processInstanceKey)) return;
  const scope = contextOf(processing, ELEMENTS, instance.key, instance.value);
  triggerCatchEvent(scope, catchEventById(scope, value.catchEventId), signal.variables);
}

/**
 * Stores a signal for one subscription instead of delivering it now, for example because the process instance is suspended for a
 * repair. The signal is delivered when the instance's deferred commands are released.
 */
export function deferSignal(
  processing: Processing,
  processInstanceKey: Key,
  subscriptionKey: Key,
  signal: Signal,
): void {
  const value = { ...signal, firstSubscriptionKey: subscriptionKey, lastSubscriptionKey: subscriptionKey };
  const deferred = suspensionValue({
    processInstanceKey,
    commandIntent: 'TRIGGER_BATCH',
    commandValue: { type: 'SIGNAL', value },
  });
  processing.newEvent('PROCESS_INSTANCE_SUSPENSION', 'COMMAND_DEFERRED', deferred);
}

/**
 * Divides the subscriptions among TRIGGER_BATCH commands by key range. The commands are written at once, so that a later signal
 * cannot overtake them. A subscription that is opened meanwhile has a higher key, and does not get the signal.
 */
export function triggerInFurtherBatches(
  processing: Processing,
  signalKey: Key,
  signal: Signal,
  subscriptions: readonly SignalSubscription[],
): void {
  const keys = subscriptions.map(({ key }) => key).sort((a, b) => a - b);
  const partSize = Math.ceil(keys.length / partCount(processing, signal, keys.length));
  for (let first = 0; first < keys.length; first += partSize) {
    const part = keys.slice(first, first + partSize);
    processing.followUpInNextBatch('SIGNAL', 'TRIGGER_BATCH', signalKey, {
      ...signal,
      firstSubscriptionKey: part[0] ?? NO_KEY,
      lastSubscriptionKey: part.at(-1) ?? NO_KEY,
    });
  }
}

/**
 * Returns how many TRIGGER_BATCH commands a signal's subscriptions are split into. The commands should fill at most half of the
 * free space in the batch. But there are always at least two, so that every split makes the parts smaller.
 */
function partCount({ batch }: Processing, signal: Signal, subscriptionCount: number): number {
  const commandBytes = measureRecordSize({ valueType: 'SIGNAL', value: signal, rejectionReason: '' });
  const fitting = Math.floor(batch.freeBytes / 2 / commandBytes);
  return Math.max(2, Math.min(fitting, Math.ceil(subscriptionCount / SIGNAL_TRIGGERS_PER_COMMAND)));
}
