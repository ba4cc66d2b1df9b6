/** SIGNAL BROADCAST: a client or a throw event broadcasts a signal (spec 12 §12.13.2). Signals are never buffered. */
import type { Key, RecordOf, ValueOf } from '@grevy/protocol';
import {
  acknowledgeDistribution,
  distribute,
  isDistributed,
} from '../../behaviours/partitions/command-distribution.js';
import { startProcess } from '../../behaviours/instances/process-starts.js';
import {
  isOfStartEvent,
  triggerInFurtherBatches,
  triggerWaitingElement,
} from '../../behaviours/events/signal-triggers.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';
import { guarded, onProcess } from '../../permissions/guarded.js';
import type { SignalSubscription } from '../../state/signal-subscriptions.js';
import type { CommandHandler } from '../handler.js';

type Signal = ValueOf<'SIGNAL'>;

/** Selects whether the waiting elements are triggered in this batch or in later batches. */
type Triggering = 'at once' | 'in further batches';

const broadcastInFurtherBatches = broadcasting('in further batches');

export const broadcastSignal: CommandHandler<'SIGNAL'> = {
  ...broadcasting('at once'),

  onError(processing, command, error) {
    if (!(error instanceof BatchSizeExceededError)) return false;
    broadcastInFurtherBatches.process(processing, command);
    return true;
  },
};

function broadcasting(triggering: Triggering): CommandHandler<'SIGNAL'> {
  const forClient = guarded<'SIGNAL', readonly SignalSubscription[]>({
    find: (processing, { value }) => subscriptionsTo(processing, value),
    needs: (subscriptions) =>
      subscriptions.map((each) =>
        onProcess(isOfStartEvent(each) ? 'CREATE_PROCESS_INSTANCE' : 'UPDATE_PROCESS_INSTANCE', each.value),
      ),
    process: (processing, subscriptions, { value }) =>
      broadcast(processing, value, subscriptions, triggering),
  });
  return {
    ...forClient,
    process(processing, command) {
      if (isDistributed(processing, command)) broadcastDistributed(processing, command, triggering);
      else forClient.process(processing, command);
    },
  };
}

/** Returns the subscriptions to a signal, which reaches only its own tenant (spec 12 §12.13). */
function subscriptionsTo({ state }: Processing, signal: Signal): readonly SignalSubscription[] {
  return state.signalSubscriptions.ofSignal(signal.signalName, signal.tenantId);
}

/** Delivers a distributed signal to waiting elements. Only the partition that first received the signal starts processes. */
function broadcastDistributed(
  processing: Processing,
  command: RecordOf<'SIGNAL'>,
  triggering: Triggering,
): void {
  const { key, value } = command;
  const ofElements = subscriptionsTo(processing, value).filter((each) => !isOfStartEvent(each));
  deliver(processing, key, value, ofElements, triggering);
  processing.event('SIGNAL', 'BROADCASTED', key, value);
  acknowledgeDistribution(processing, command);
}

function broadcast(
  processing: Processing,
  value: Signal,
  subscriptions: readonly SignalSubscription[],
  triggering: Triggering,
): void {
  const signalKey = processing.newEvent('SIGNAL', 'BROADCASTED', value);
  processing.respond('SIGNAL', 'BROADCASTED', signalKey, value);
  deliver(processing, signalKey, value, subscriptions, triggering);
  distributeSignal(processing, signalKey, value);
}

function deliver(
  processing: Processing,
  signalKey: Key,
  signal: Signal,
  subscriptions: readonly SignalSubscription[],
  triggering: Triggering,
): void {
  const deferred: SignalSubscription[] = [];
  for (const subscription of subscriptions) {
    if (isOfStartEvent(subscription)) startBySignal(processing, subscription, signal);
    else if (triggering === 'at once') triggerWaitingElement(processing, subscription, signal);
    else deferred.push(subscription);
  }
  if (deferred.length > 0) triggerInFurtherBatches(processing, signalKey, signal, deferred);
}

function startBySignal(processing: Processing, { value }: SignalSubscription, signal: Signal): void {
  startProcess(
    processing,
    value.processDefinitionKey,
    processing.newKey(),
    value.catchEventId,
    signal.variables,
  );
}

/**
 * Distributes a signal to the other partitions, with the list of processes that the sender is permitted to update. Those
 * partitions deliver the signal only to the listed processes. They cannot reject it instead, because the client already has its
 * response.
 */
function distributeSignal(processing: Processing, signalKey: Key, signal: Signal): void {
  const permittedProcessIds = processing.permittedProcessIds('UPDATE_PROCESS_INSTANCE');
  const value =
    permittedProcessIds === undefined ? signal : { ...signal, isRestricted: true, permittedProcessIds };
  distribute(processing, signalKey, {
    valueType: 'SIGNAL',
    intent: 'BROADCAST',
    commandValue: { type: 'SIGNAL', value },
  });
}
