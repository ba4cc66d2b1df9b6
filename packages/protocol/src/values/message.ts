/** MESSAGE (spec 03 §8.20): a published message. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  SINCE_8_10,
  STORED_ONLY_SINCE_1_1,
  STORED_ONLY_SINCE_2_1,
  STORED_ONLY_SINCE_8_10,
} from '../schema/since.js';
import { inboundEvent, NO_INBOUND_EVENT } from './inbound-event.js';
import { traceparentField } from './traceparent.js';

export const message = object((field) => ({
  name: field.identifier(),
  /** The correlation key, which may be empty. */
  correlationKey: field.identifier(),
  /** The ID by which duplicates of the message are detected; empty if the publisher gave none. */
  messageId: field.identifier(''),
  /** How long the message is buffered, in milliseconds. */
  timeToLive: field.long(),
  /** The time at which the message expires, in epoch milliseconds. It is set in PUBLISHED. */
  deadline: field.long(-1),
  variables: field.document(EMPTY_DOCUMENT),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /**
   * The business ID, or empty. The message only correlates to a waiting instance with this ID, and an instance that it starts
   * gets the ID (spec 36 §6).
   */
  businessId: field.identifier('', SINCE_8_10),
  inbound: field.object(inboundEvent, NO_INBOUND_EVENT, STORED_ONLY_SINCE_8_10),
  /** The user who published a buffered message. If the message starts an instance later, this user counts as its starter. */
  publishedBy: field.identifier('', STORED_ONLY_SINCE_1_1),
  /** The element instance that has published the message, if it waits for the delivery (ADR 106). */
  senderKey: field.key(NO_KEY, STORED_ONLY_SINCE_2_1),
  traceparent: traceparentField(field),
}));
export type MessageValue = Infer<typeof message>;

export const messageIntents = {
  PUBLISH: command(0),
  PUBLISHED: event(1),
  /** This command occurs only in old logs. MESSAGE_BATCH EXPIRE has replaced it. */
  EXPIRE: command(2),
  EXPIRED: event(3),
} as const;
