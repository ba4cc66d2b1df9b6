/** The rows of message subscriptions. `storage/schema.ts` explains the columns that many tables have. */
import type { TableDescription } from '../../storage/row-table.js';

export interface MessageSubscriptionTables {
  readonly messageSubscriptions: MessageSubscriptionRow;
}

export const SUBSCRIPTION_STATES = ['CREATED', 'CORRELATED', 'DELETED', 'MIGRATED'] as const;

export interface MessageSubscriptionRow {
  readonly key: number;
  /** This and `elementInstance` are null for a start event. */
  readonly instance: number | null;
  readonly elementInstance: number | null;
  readonly definition: number;
  readonly elementId: string;
  readonly messageName: string;
  readonly correlationKey: string | null;
  /** Index in `SUBSCRIPTION_STATES`. */
  state: number;
  /** Whether a message would still correlate. */
  isOpen: number;
  /** The time at which the subscription was opened, or null if an older version has written the row. */
  readonly openedMs: number | null;
  updatedMs: number;
}

export const MESSAGE_SUBSCRIPTIONS_TABLE: TableDescription<MessageSubscriptionRow> = {
  name: 'messageSubscriptions',
  fixed: [
    'instance',
    'elementInstance',
    'definition',
    'elementId',
    'messageName',
    'correlationKey',
    'openedMs',
  ],
  changing: ['state', 'isOpen', 'updatedMs'],
};
