/** MESSAGE_START_EVENT_SUBSCRIPTION events: messages that start processes (spec 12 §12.7). */
import type { Applier } from './applier.js';

/**
 * Stores a subscription. A definition has one subscription per message name, so a repeated subscription replaces the earlier one.
 */
export const messageStartEventSubscriptionCreated: Applier<'MESSAGE_START_EVENT_SUBSCRIPTION'> = (
  state,
  key,
  value,
) => {
  const subscriptions = state.messageStartEventSubscriptions;
  const replaced = subscriptions.find(value.processDefinitionKey, value.messageName);
  if (replaced !== undefined) subscriptions.table.delete(replaced.key);
  subscriptions.table.put(key, { key, value });
};

/**
 * Records that a message has started a process instance. Until that instance ends, it locks the message's correlation key and
 * reserves its business id.
 */
export const messageStartEventSubscriptionCorrelated: Applier<'MESSAGE_START_EVENT_SUBSCRIPTION'> = (
  state,
  _key,
  value,
) => {
  const { bpmnProcessId, correlationKey, messageKey, processInstanceKey } = value;
  if (value.businessId !== '') state.businessIds.put(processInstanceKey, value);
  state.messages.mark(messageKey, bpmnProcessId);
  if (correlationKey === '') return;
  const lock = { processInstanceKey, bpmnProcessId, correlationKey };
  state.messageStartEventSubscriptions.locks.put(processInstanceKey, lock);
};

export const messageStartEventSubscriptionDeleted: Applier<'MESSAGE_START_EVENT_SUBSCRIPTION'> = (
  state,
  key,
) => {
  state.messageStartEventSubscriptions.table.delete(key);
};
