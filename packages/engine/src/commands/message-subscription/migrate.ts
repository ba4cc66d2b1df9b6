/**
 * MESSAGE_SUBSCRIPTION MIGRATE: moves a subscription to another process definition (spec 11 §11.21.2). The command is local or
 * distributed, so it may arrive twice, or after a message has already ended the subscription.
 */
import type { MessageSubscriptionValue } from '@grevy/protocol';
import { acknowledgeDistribution, isDistributed } from '../../behaviours/partitions/command-distribution.js';
import { correlateNextMessage } from '../../behaviours/messages/message-correlation.js';
import type { EngineState } from '../../state/engine-state.js';
import type { CommandHandler } from '../handler.js';
import { findSubscription } from './find-subscription.js';

export const migrateMessageSubscription: CommandHandler<'MESSAGE_SUBSCRIPTION'> = {
  process(processing, command) {
    const { bpmnProcessId, interrupting, fingerprint } = command.value;
    const subscription = findSubscription(processing, command.value, 'migrate message subscription');
    if (subscription !== undefined) {
      const migrated = { ...subscription.value, bpmnProcessId, interrupting, fingerprint };
      if (hasReceiptsToMigrate(processing.state, subscription.value, bpmnProcessId))
        processing.event('MESSAGE_SUBSCRIPTION', 'RECEIPTS_MIGRATED', subscription.key, migrated);
      processing.event('MESSAGE_SUBSCRIPTION', 'MIGRATED', subscription.key, migrated);
      // If the element's connector settings have changed, a buffered message that did not match before may match now.
      if (fingerprint !== subscription.value.fingerprint && !subscription.correlating)
        correlateNextMessage(processing, { ...subscription, value: migrated });
    }
    // Always acknowledge the command, even if there is nothing to migrate, so that it is not resent for ever.
    if (isDistributed(processing, command)) acknowledgeDistribution(processing, command);
  },
};

/**
 * Whether buffered messages must be marked as received by the target process. Each process gets a message once, so the migrated
 * instance would otherwise receive them again (spec 30 §8.5).
 */
function hasReceiptsToMigrate(
  state: EngineState,
  subscription: MessageSubscriptionValue,
  targetProcessId: string,
): boolean {
  if (subscription.bpmnProcessId === targetProcessId) return false;
  return state.messages.markedFor(subscription, subscription.bpmnProcessId).length > 0;
}
