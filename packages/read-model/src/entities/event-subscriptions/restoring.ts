/** Replaces the timers, signal subscriptions and conditional subscriptions with those of the engine's state. */
import type { Restoration } from '../../restoring/restoration.js';
import { PRESENT, type Restoring } from '../../restoring/restoring.js';
import { applyConditionalSubscription, applySignalSubscription, applyTimer } from './projection.js';
import type { EventSubscriptionTables } from './row.js';

export const EVENT_SUBSCRIPTION_RESTORING: Restoring<EventSubscriptionTables> = {
  fromState: restoreEventSubscriptions,
  olderRows: { timers: PRESENT, signalSubscriptions: PRESENT, conditionalSubscriptions: PRESENT },
};

function restoreEventSubscriptions(restoration: Restoration): void {
  const { tables, running } = restoration;
  const keepOnly = (table: keyof EventSubscriptionTables, living: ReadonlySet<number>): void => {
    for (const key of restoration.endedUnseen(table, 'true', living)) tables[table].remove(key);
  };
  keepOnly(
    'timers',
    restoration.each(running.timers, (entry) => applyTimer(tables, restoration.eventOf(entry, 'CREATED'))),
  );
  keepOnly(
    'signalSubscriptions',
    restoration.each(running.signalSubscriptions, (entry) =>
      applySignalSubscription(tables, restoration.eventOf(entry, 'CREATED')),
    ),
  );
  keepOnly(
    'conditionalSubscriptions',
    restoration.each(running.conditionalSubscriptions, (entry) =>
      applyConditionalSubscription(tables, restoration.eventOf(entry, 'CREATED')),
    ),
  );
}
