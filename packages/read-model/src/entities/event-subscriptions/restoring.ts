/** Replaces the timers, signal subscriptions and conditional subscriptions with those of the engine's state. */
import type { Restoration } from '../../restoring/restoration.js';
import { PRESENT, type Restoring } from '../../restoring/restoring.js';
import { applyConditionalSubscription, applySignalSubscription, applyTimer } from './projection.js';
import type { EventSubscriptionTables } from './row.js';

export const EVENT_SUBSCRIPTION_RESTORING: Restoring<EventSubscriptionTables> = {
  fromState: restoreEventSubscriptions,
  olderRows: { timers: PRESENT, signalSubscriptions: PRESENT, conditionalSubscriptions: PRESENT },
};

async function restoreEventSubscriptions(restoration: Restoration): Promise<void> {
  const { tables, running } = restoration;
  await restoration.project(running.timers, 'CREATED', applyTimer);
  await restoration.project(running.signalSubscriptions, 'CREATED', applySignalSubscription);
  await restoration.project(running.conditionalSubscriptions, 'CREATED', applyConditionalSubscription);
  for (const table of ['timers', 'signalSubscriptions', 'conditionalSubscriptions'] as const) {
    for await (const key of restoration.endedUnseen(table, 'true', running[table])) tables[table].remove(key);
  }
}
