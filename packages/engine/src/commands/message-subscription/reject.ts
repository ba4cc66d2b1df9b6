/**
 * MESSAGE_SUBSCRIPTION REJECT: the element cannot take the message any more; another instance of its process may
 * (spec 12 §12.3.2).
 */
import { isMessageFor } from '../../behaviours/messages/inbound-events.js';
import {
  correlate,
  passUnbufferedMessageOn,
  sendToElement,
} from '../../behaviours/messages/message-correlation.js';
import type { CommandHandler } from '../handler.js';

export const rejectMessageSubscription: CommandHandler<'MESSAGE_SUBSCRIPTION'> = {
  process(processing, { key, value }) {
    const { state } = processing;
    const rejected = state.messageSubscriptions.find(value.elementInstanceKey, value.messageName);
    processing.event('MESSAGE_SUBSCRIPTION', 'REJECTED', key, value);
    if (rejected !== undefined) passUnbufferedMessageOn(processing, rejected);
    const message = state.messages.table.get(value.messageKey);
    if (message === undefined) return;
    const other = state.messageSubscriptions.firstWaitingOf(
      value,
      message.value.businessId,
      value.bpmnProcessId,
      (fingerprint) => isMessageFor(message.value, fingerprint),
    );
    if (other === undefined) return;
    sendToElement(processing, correlate(processing, other, value.messageKey, message.value));
  },
};
