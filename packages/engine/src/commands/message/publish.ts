/**
 * MESSAGE PUBLISH: a client publishes a message (spec 12 §12.2.2). It is given to elements that wait for it, starts
 * processes, and stays buffered while its time to live lasts.
 */
import { type MessageValue, NO_KEY } from '@grevy/protocol';
import { publisherOf } from '../../behaviours/user-tasks/actors.js';
import { isRepetitionOf } from '../../behaviours/messages/inbound-events.js';
import {
  deliverMessage,
  publicationRejection,
  receiversOf,
} from '../../behaviours/messages/message-delivery.js';
import { deliveredCopiesOf, enqueueMessage, mustBeQueued } from '../../behaviours/messages/message-queue.js';
import { confirmToSender } from '../../behaviours/messages/waiting-senders.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import type { CommandHandler } from '../handler.js';

export const publishMessage: CommandHandler<'MESSAGE'> = {
  process(processing, { value, timestamp }) {
    const rejection = publicationRejection(processing, value) ?? duplicateRejection(processing, value);
    if (rejection !== undefined) {
      processing.rejectWith(rejection);
      return confirmToSender(processing, value);
    }
    const message = { ...value, deadline: timestamp + value.timeToLive };
    const publishedBy = value.timeToLive > 0 ? publisherOf(processing, value) : '';
    const key = processing.newEvent('MESSAGE', 'PUBLISHED', { ...message, publishedBy, senderKey: NO_KEY });
    processing.respond('MESSAGE', 'PUBLISHED', key, message);
    const receivers = receiversOf(processing, message);
    if (mustBeQueued(processing, message)) enqueueMessage(processing, key, message, receivers);
    else deliverMessage(processing, key, message, receivers);
  },

  /**
   * Handles a message that overflows the record batch. A message that must wait in a queue is written twice, so it may overflow
   * although it is small enough to be buffered. It is then published again with an encoding that stores repeated text only once.
   */
  onError(processing, command, error) {
    const { value } = command;
    if (!(error instanceof BatchSizeExceededError) || !mustBeQueued(processing, value)) return false;
    if (deliveredCopiesOf(processing, value, receiversOf(processing, value)) > 0) return false;
    publishMessage.process(processing, command);
    return true;
  },

  onTooLarge(processing, { value }) {
    if (value.senderKey === NO_KEY) return false;
    processing.reject('EXCEEDED_BATCH_RECORD_SIZE', '');
    confirmToSender(processing, value);
    return true;
  },
};

function duplicateRejection({ state }: Processing, message: MessageValue): Rejection | undefined {
  if (
    message.messageId === '' ||
    !state.messages.hasId(message, (earlier) => isRepetitionOf(earlier, message))
  )
    return undefined;
  return new Rejection(
    'ALREADY_EXISTS',
    `Expected to publish a new message with id '${message.messageId}', but a message with that id was already published`,
  );
}
