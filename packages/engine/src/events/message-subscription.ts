/** Applies MESSAGE_SUBSCRIPTION events, which change a subscription on the message partition (the automaton of spec 12 §12.3). */
import type { Key, ValueOf } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import type { Applier } from './applier.js';

export const messageSubscriptionCreated: Applier<'MESSAGE_SUBSCRIPTION'> = (state, key, value) => {
  state.messageSubscriptions.ended.open(key, value.elementInstanceKey, value.messageName);
  state.messageSubscriptions.table.put(key, { key, correlating: false, value, isSkipped: false });
};

export const messageSubscriptionCorrelating: Applier<'MESSAGE_SUBSCRIPTION'> = (state, key, value) => {
  state.messageSubscriptions.table.put(key, { key, correlating: true, value, isSkipped: false });
  state.messages.mark(value.messageKey, value.bpmnProcessId);
};

export const messageSubscriptionCorrelated: Applier<'MESSAGE_SUBSCRIPTION'> = (state, key, value) => {
  if (value.interrupting) end(state, key, value);
  else state.messageSubscriptions.table.put(key, { key, correlating: false, value, isSkipped: false });
};

/**
 * Ends a subscription whose message was rejected, and frees that message for another instance of the process. The record has no
 * key, so the subscription is found by its element instance and message name.
 */
export const messageSubscriptionRejected: Applier<'MESSAGE_SUBSCRIPTION'> = (state, _key, value) => {
  state.messages.unmark(value.messageKey, value.bpmnProcessId);
  const subscription = state.messageSubscriptions.find(value.elementInstanceKey, value.messageName);
  if (subscription !== undefined) end(state, subscription.key, value);
};

export const messageSubscriptionDeleted: Applier<'MESSAGE_SUBSCRIPTION'> = (state, key, value) => {
  end(state, key, value);
};

/** Moves a subscription to another process definition. A correlation that is still unacknowledged stays pending. */
export const messageSubscriptionMigrated: Applier<'MESSAGE_SUBSCRIPTION'> = (state, key, value) => {
  const subscription = state.messageSubscriptions.table.get(key);
  if (subscription !== undefined) state.messageSubscriptions.table.put(key, { ...subscription, value });
};

export const messageReceiptsMigrated: Applier<'MESSAGE_SUBSCRIPTION'> = (state, key, value) => {
  const { bpmnProcessId } = state.messageSubscriptions.table.getOrThrow(key).value;
  state.messages.copyMarks(value, bpmnProcessId, value.bpmnProcessId);
};

export const messageReceiptsInherited: Applier<'MESSAGE_SUBSCRIPTION'> = ({ messages }, _key, value) => {
  for (const key of messages.receivedInFormerProcesses(value)) messages.mark(key, value.bpmnProcessId);
};

function end(
  { messageSubscriptions }: EngineState,
  key: Key,
  { elementInstanceKey, messageName }: ValueOf<'MESSAGE_SUBSCRIPTION'>,
): void {
  messageSubscriptions.table.delete(key);
  messageSubscriptions.ended.end(elementInstanceKey, messageName);
}
