/**
 * MESSAGE PUBLISH: a client publishes a message (spec 12 §12.2.2). It is given to elements that wait for it, starts
 * processes, and stays buffered while its time to live lasts.
 */
import { isRepetitionOf } from '../../behaviours/inbound-events.js';
import { deliverMessage, publicationRejection, receiversOf } from '../../behaviours/message-delivery.js';
import type { CommandHandler } from '../handler.js';

export const publishMessage: CommandHandler<'MESSAGE'> = {
  process(processing, { value, timestamp }) {
    const rejection = publicationRejection(processing, value);
    if (rejection !== undefined) return processing.rejectWith(rejection);
    if (
      value.messageId !== '' &&
      processing.state.messages.hasId(value, (earlier) => isRepetitionOf(earlier, value))
    ) {
      processing.rejectAndRespond(
        'ALREADY_EXISTS',
        `Expected to publish a new message with id '${value.messageId}', ` +
          `but a message with that id was already published`,
      );
      return;
    }
    const message = { ...value, deadline: timestamp + value.timeToLive };
    const key = processing.newEvent('MESSAGE', 'PUBLISHED', message);
    processing.respond('MESSAGE', 'PUBLISHED', key, message);
    deliverMessage(processing, key, message, receiversOf(processing, message));
  },
};
