/**
 * The retention rules of message subscriptions. A subscription is removed with its process instance. The closed subscription of a
 * start event is removed when its own retention ends.
 */
import { IN_INSTANCES, partitionOf, type TableRules } from '../../retention/table-rule.js';
import type { MessageSubscriptionTables } from './row.js';

const IS_CLOSED_START = 'instance IS NULL AND isOpen = 0';

export const MESSAGE_SUBSCRIPTION_RETENTION: TableRules<MessageSubscriptionTables> = {
  messageSubscriptions: {
    partition: partitionOf('key'),
    ofInstance: `instance ${IN_INSTANCES}`,
    trimmed: 'instance = ?1 AND isOpen = 0 AND updatedMs < ?2',
    expired: `${IS_CLOSED_START} AND updatedMs < ?1`,
    deletedWith: { DEFINITION: `${IS_CLOSED_START} AND definition = ?1` },
  },
};
