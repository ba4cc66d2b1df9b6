/**
 * SIGNAL TRIGGER_BATCH: delivers a signal to one portion of the elements that were waiting for it when it was broadcast (spec 12
 * §12.13.2).
 */
import type { ValueOf } from '@grevy/protocol';
import { raiseSizeIncident } from '../../behaviours/incidents/oversized-commands.js';
import {
  deferSignal,
  isOfStartEvent,
  triggerInFurtherBatches,
  triggerWaitingElement,
} from '../../behaviours/events/signal-triggers.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';
import type { SignalSubscription } from '../../state/signal-subscriptions.js';
import type { CommandHandler } from '../handler.js';

export const triggerSignalBatch: CommandHandler<'SIGNAL'> = {
  process(processing, { value }) {
    for (const subscription of stillWaiting(processing, value))
      triggerWaitingElement(processing, subscription, value);
  },

  /**
   * Handles the case that the records for all subscriptions do not fit into one batch, as with a signal that has large variables.
   * It then divides the subscriptions among several further batches.
   */
  onError(processing, { key, value }, error) {
    const subscriptions = stillWaiting(processing, value);
    if (!(error instanceof BatchSizeExceededError) || subscriptions.length < 2) return false;
    triggerInFurtherBatches(processing, key, value, subscriptions);
    return true;
  },

  onTooLarge(processing, { value: signal }) {
    const { state } = processing;
    processing.reject('EXCEEDED_BATCH_RECORD_SIZE', '');
    for (const { key, value } of stillWaiting(processing, signal)) {
      const { processInstanceKey } = state.instanceOf(value.catchEventInstanceKey).value;
      deferSignal(processing, processInstanceKey, key, signal);
      raiseSizeIncident(processing, processInstanceKey, `deliver a signal to '${value.catchEventId}'`);
    }
    return true;
  },
};

function stillWaiting({ state }: Processing, signal: ValueOf<'SIGNAL'>): readonly SignalSubscription[] {
  const { signalName, tenantId, firstSubscriptionKey, lastSubscriptionKey } = signal;
  return state.signalSubscriptions
    .ofSignalBetween(signalName, tenantId, firstSubscriptionKey, lastSubscriptionKey)
    .filter((subscription) => !isOfStartEvent(subscription));
}
