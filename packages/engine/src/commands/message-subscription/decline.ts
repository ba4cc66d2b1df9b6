/**
 * MESSAGE_SUBSCRIPTION DECLINE: an element does not take the message that was sent to it. For example, its process instance is
 * suspended (spec 36 §2, ADR 221), or the message comes from an inbound connector whose settings differ from the element's (ADR
 * 160). The message then goes to the next waiting instance of the process, even if the message has no time to live.
 */
import { keyToText } from '@grevy/protocol';
import { passMessageOn } from '../../behaviours/messages/message-correlation.js';
import type { CommandHandler } from '../handler.js';

export const declineMessage: CommandHandler<'MESSAGE_SUBSCRIPTION'> = {
  process(processing, { key, value }) {
    const { messageSubscriptions } = processing.state;
    const declined = messageSubscriptions.find(value.elementInstanceKey, value.messageName);
    if (declined?.correlating !== true || declined.value.messageKey !== value.messageKey) {
      processing.reject(
        'NOT_FOUND',
        `Expected to decline message '${value.messageName}' for element with key '${keyToText(value.elementInstanceKey)}', ` +
          `but no subscription correlates it`,
      );
      return;
    }
    const { bpmnProcessId } = declined.value;
    processing.event('MESSAGE_SUBSCRIPTION', 'REJECTED', key, { ...value, bpmnProcessId });
    passMessageOn(processing, declined);
  },
};
