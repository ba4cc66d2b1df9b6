/**
 * PROCESS_MESSAGE_SUBSCRIPTION REOPEN (ADR 221). If a suspended instance declines a message, the message's partition closes the
 * subscription. After the instance is resumed, this command opens the subscription again, so that the element gets the oldest
 * message that is still buffered.
 */
import { EMPTY_DOCUMENT, keyToText, NO_KEY } from '@grevy/protocol';
import { openCommand, send } from '../../behaviours/messages/message-protocol.js';
import type { CommandHandler } from '../handler.js';

export const reopenSubscription: CommandHandler<'PROCESS_MESSAGE_SUBSCRIPTION'> = {
  process(processing, { key }) {
    const subscription = processing.state.processMessageSubscriptions.table.get(key);
    if (subscription === undefined || subscription.state === 'CLOSING') {
      processing.reject(
        'NOT_FOUND',
        `Expected to reopen process message subscription with key '${keyToText(key)}', but it has been closed`,
      );
      return;
    }
    const value = { ...subscription.value, messageKey: NO_KEY, variables: EMPTY_DOCUMENT };
    processing.event('PROCESS_MESSAGE_SUBSCRIPTION', 'CREATING', key, value);
    send(processing, openCommand(value, processing.state));
  },
};
