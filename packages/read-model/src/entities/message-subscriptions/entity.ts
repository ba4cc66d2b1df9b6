/** Assembles the entity definition of message subscriptions. */
import type { SearchableEntity } from '../entity.js';
import { MESSAGE_SUBSCRIPTION_FIELDS } from './fields.js';
import { MESSAGE_SUBSCRIPTION_MASKING } from './masking.js';
import { type MessageSubscriptionEvents, projectMessageSubscriptions } from './projection.js';
import { MESSAGE_SUBSCRIPTION_RESTORING } from './restoring.js';
import { MESSAGE_SUBSCRIPTION_RETENTION } from './retention.js';
import type { MessageSubscriptionTables } from './row.js';

export const MESSAGE_SUBSCRIPTIONS: SearchableEntity<
  'message-subscriptions',
  MessageSubscriptionTables,
  MessageSubscriptionEvents
> = {
  ...MESSAGE_SUBSCRIPTION_FIELDS,
  projection: projectMessageSubscriptions,
  retention: MESSAGE_SUBSCRIPTION_RETENTION,
  restoring: MESSAGE_SUBSCRIPTION_RESTORING,
  masking: MESSAGE_SUBSCRIPTION_MASKING,
  export: 'The element instances show how long an instance has waited.',
};
