/** MESSAGE_QUEUE CONFIRM: the message of a waiting sender was delivered or rejected (ADR 106). */
import { releaseSender } from '../../behaviours/messages/waiting-senders.js';
import type { CommandHandler } from '../handler.js';

export const confirmPublication: CommandHandler<'MESSAGE_QUEUE'> = {
  process(processing, { key, value }) {
    processing.event('MESSAGE_QUEUE', 'CONFIRMED', key, value);
    releaseSender(processing, value.senderKey);
  },
};
