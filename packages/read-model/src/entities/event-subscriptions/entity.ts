/** Assembles the entity definition of timers, signal subscriptions and conditional subscriptions. */
import type { Entity } from '../entity.js';
import { type EventSubscriptionEvents, projectEventSubscriptions } from './projection.js';
import { EVENT_SUBSCRIPTION_RESTORING } from './restoring.js';
import { EVENT_SUBSCRIPTION_RETENTION } from './retention.js';
import type { EventSubscriptionTables } from './row.js';

export const EVENT_SUBSCRIPTIONS: Entity<EventSubscriptionTables, EventSubscriptionEvents> = {
  projection: projectEventSubscriptions,
  retention: EVENT_SUBSCRIPTION_RETENTION,
  restoring: EVENT_SUBSCRIPTION_RESTORING,
  export: 'They describe the present, and have no history.',
};
