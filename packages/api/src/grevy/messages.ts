/** The overview of messages and message subscriptions, with the reasons why they were not correlated. */
import type { NearMiss, SentMessage, Subscription } from '../messages/near-misses.js';
import { listOf, object } from '../schema/composites.js';
import { typedAs } from '../schema/result.js';
import { date, document, flag, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

/** The states of a message. `BUFFERED` and `EXPIRED` apply only to a message that has reached no instance. */
export const MESSAGE_STATES = ['CORRELATED', 'BUFFERED', 'EXPIRED', 'REJECTED'] as const;
export type MessageState = (typeof MESSAGE_STATES)[number];

export interface ListedMessage extends SentMessage {
  /** The key of the message, or null if it was rejected. */
  readonly messageKey: string | null;
  /** The ID that the sender gave the message, or empty if it has none. */
  readonly messageId: string;
  readonly state: MessageState;
}

interface WithNearMisses {
  readonly nearMisses: readonly NearMiss<ListedMessage>[];
}

/** The messages and the subscriptions, each listed newest first. */
export interface MessageOverview {
  readonly messages: readonly (ListedMessage & WithNearMisses)[];
  readonly subscriptions: readonly (Subscription & WithNearMisses)[];
  readonly hasMoreMessages: boolean;
  readonly hasMoreSubscriptions: boolean;
  /**
   * The permission that the caller lacks to read messages. If it is present, `messages` is empty, and no subscription lists
   * messages that almost matched it.
   */
  readonly missingPermission?: string;
}

const shared = { messageName: text, tenantId: text, nearMisses: listOf(document) };
const place = {
  processDefinitionId: text,
  processInstanceKey: nullable(key),
  elementInstanceKey: nullable(key),
};

export const messageOverview = typedAs<MessageOverview>(
  object({
    messages: listOf(
      object({
        ...shared,
        correlationKey: text,
        messageKey: nullable(key),
        messageId: text,
        state: text,
        publishDate: date,
        expiryDate: date,
        rejection: nullable(text),
        receivers: listOf(object(place)),
      }),
    ),
    subscriptions: listOf(
      object({
        ...shared,
        ...place,
        correlationKey: nullable(text),
        elementId: text,
        openDate: date,
        closeDate: nullable(date),
      }),
    ),
    hasMoreMessages: flag,
    hasMoreSubscriptions: flag,
    missingPermission: optional(text),
  }),
);
