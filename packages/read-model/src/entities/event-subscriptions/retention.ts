/** Timers and subscriptions leave no history, so retention has nothing to remove. */
import { type TableRules, WHILE_OPEN } from '../../retention/table-rule.js';
import type { EventSubscriptionTables } from './row.js';

export const EVENT_SUBSCRIPTION_RETENTION: TableRules<EventSubscriptionTables> = {
  timers: WHILE_OPEN,
  signalSubscriptions: WHILE_OPEN,
  conditionalSubscriptions: WHILE_OPEN,
};
