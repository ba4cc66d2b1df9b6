/**
 * MESSAGE_SUBSCRIPTION DECLINE: the element's process instance is suspended (spec 36 §2, ADR 221). The message goes to the next
 * instance of the process as if this one had not been waiting, also if it has no time to live.
 */
import { keyToText } from '@grevy/protocol';
import { awaitInstead, subscriptionHasEnded } from '../../behaviours/awaited-correlations.js';
import { correlate, sendToElement } from '../../behaviours/message-correlation.js';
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
    const { messageKey, variables, bpmnProcessId } = declined.value;
    processing.event('MESSAGE_SUBSCRIPTION', 'REJECTED', key, { ...value, bpmnProcessId });
    // A message without a time to live is gone. It may have been meant for the business id of this instance alone.
    const { businessId } = (processing.state.messages.table.get(messageKey) ?? declined).value;
    const next = messageSubscriptions.firstWaitingOf(value, businessId, bpmnProcessId);
    if (next === undefined) return subscriptionHasEnded(processing, declined);
    awaitInstead(processing, declined, next);
    sendToElement(processing, correlate(processing, next, messageKey, variables));
  },
};
