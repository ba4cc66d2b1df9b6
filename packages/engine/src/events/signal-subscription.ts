/** SIGNAL_SUBSCRIPTION events (spec 12 §12.13). */
import { subscriberOf } from '../state/signal-subscriptions.js';
import type { Applier } from './applier.js';

/**
 * Stores a subscription. A subscriber has one subscription per signal name, so a repeated subscription replaces the earlier one.
 */
export const signalSubscriptionCreated: Applier<'SIGNAL_SUBSCRIPTION'> = (state, key, value) => {
  const subscription = { key, value };
  const replaced = state.signalSubscriptions.find(subscriberOf(subscription), value.signalName);
  if (replaced !== undefined) state.signalSubscriptions.table.delete(replaced.key);
  state.signalSubscriptions.table.put(key, subscription);
};

export const signalSubscriptionDeleted: Applier<'SIGNAL_SUBSCRIPTION'> = (state, key) => {
  state.signalSubscriptions.table.delete(key);
};

export const signalSubscriptionMigrated: Applier<'SIGNAL_SUBSCRIPTION'> = (state, key, value) => {
  state.signalSubscriptions.table.put(key, { key, value });
};
