/**
 * MESSAGE_SUBSCRIPTION DECLINE: the element's process instance is suspended (spec 36 §2, ADR 221), or a connector has made the
 * message for other settings than the element has (ADR 160). The message goes to the next
 * instance of the process as if this one had not been waiting, also if it has no time to live.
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
