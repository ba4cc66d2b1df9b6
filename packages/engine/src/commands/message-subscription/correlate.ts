/** MESSAGE_SUBSCRIPTION CORRELATE: the element has taken the message (spec 12 §12.3.2). */
import { messageWasTaken } from '../../behaviours/messages/awaited-correlations.js';
import { correlateNextMessage } from '../../behaviours/messages/message-correlation.js';
import type { CommandHandler } from '../handler.js';
import { findSubscription } from './find-subscription.js';

export const acknowledgeCorrelation: CommandHandler<'MESSAGE_SUBSCRIPTION'> = {
  process(processing, { value }) {
    const subscription = findSubscription(processing, value, 'correlate subscription');
    if (subscription === undefined) return;
    processing.event('MESSAGE_SUBSCRIPTION', 'CORRELATED', subscription.key, subscription.value);
    messageWasTaken(processing, subscription);
    if (!subscription.value.interrupting) correlateNextMessage(processing, subscription);
  },
};
