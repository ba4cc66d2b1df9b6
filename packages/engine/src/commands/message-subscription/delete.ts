/**
 * MESSAGE_SUBSCRIPTION DELETE: the element no longer waits for the message (spec 12 §12.3.2). The command is always acknowledged,
 * so that the partition of the process instance also stops waiting after a repeated command.
 */
import { passUnbufferedMessageOn } from '../../behaviours/messages/message-correlation.js';
import { closedAcknowledgement, send } from '../../behaviours/messages/message-protocol.js';
import type { CommandHandler } from '../handler.js';
import { findSubscription } from './find-subscription.js';

export const deleteMessageSubscription: CommandHandler<'MESSAGE_SUBSCRIPTION'> = {
  process(processing, { value }) {
    const subscription = findSubscription(processing, value, 'close message subscription');
    if (subscription !== undefined) {
      processing.event('MESSAGE_SUBSCRIPTION', 'DELETED', subscription.key, subscription.value);
      passUnbufferedMessageOn(processing, subscription);
    }
    send(processing, closedAcknowledgement(value, processing.environment.partitionId));
  },
};
