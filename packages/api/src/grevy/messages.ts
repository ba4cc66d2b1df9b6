/** Messages beside the subscriptions that wait for them, with the reasons why they have missed each other. */
import type { NearMiss, SentMessage, Subscription } from '../messages/near-misses.js';
import { listOf, object } from '../schema/composites.js';
import { typedAs } from '../schema/result.js';
import { date, document, flag, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

/** A message is `BUFFERED` or `EXPIRED` only if it has reached no instance. */
export const MESSAGE_STATES = ['CORRELATED', 'BUFFERED', 'EXPIRED', 'REJECTED'] as const;
export type MessageState = (typeof MESSAGE_STATES)[number];

export interface ListedMessage extends SentMessage {
  /** Null for a rejected one. */
  readonly messageKey: string | null;
  /** Empty if the sender gave none. */
  readonly messageId: string;
  readonly state: MessageState;
}

interface WithNearMisses {
  readonly nearMisses: readonly NearMiss<ListedMessage>[];
}

/** Both lists have the newest first. */
export interface MessageOverview {
  readonly messages: readonly (ListedMessage & WithNearMisses)[];
  readonly subscriptions: readonly (Subscription & WithNearMisses)[];
  readonly hasMoreMessages: boolean;
  readonly hasMoreSubscriptions: boolean;
  /** Present if the caller may not read messages, so that the list of them is empty and no near miss is found. */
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
