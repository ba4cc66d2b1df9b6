/**
 * MESSAGE_SUBSCRIPTION DELETE: the element no longer waits for the message (spec 12 §12.3.2). The command is always acknowledged,
 * so that the partition of the process instance also stops waiting after a repeated command.
 */
import { keyToText } from '@grevy/protocol';
import { passUnbufferedMessageOn } from '../../behaviours/messages/message-correlation.js';
import { closedAcknowledgement, send } from '../../behaviours/messages/message-protocol.js';
import type { CommandHandler } from '../handler.js';

export const deleteMessageSubscription: CommandHandler<'MESSAGE_SUBSCRIPTION'> = {
  process(processing, { value }) {
    const { elementInstanceKey, messageName } = value;
    const subscription = processing.state.messageSubscriptions.find(elementInstanceKey, messageName);
    if (subscription === undefined) {
      processing.reject(
        'NOT_FOUND',
        `Expected to close message subscription for element with key '${keyToText(elementInstanceKey)}' ` +
          `and message name '${messageName}', but no such message subscription exists`,
      );
    } else {
      processing.event('MESSAGE_SUBSCRIPTION', 'DELETED', subscription.key, subscription.value);
      passUnbufferedMessageOn(processing, subscription);
    }
    send(processing, closedAcknowledgement(value, processing.environment.partitionId));
  },
};
