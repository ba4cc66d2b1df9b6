/** MESSAGE_SUBSCRIPTION (spec 03 §8.22): the side of a subscription that lives on the message's partition. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { banningCommand, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  SINCE_8_10,
  STORED_ONLY_SINCE_1_5,
  STORED_ONLY_SINCE_8_10,
  STORED_ONLY_SINCE_HARDENING,
} from '../schema/since.js';
import { formerProcess } from './process-instance-migration.js';
import { traceparentField } from './traceparent.js';

export const messageSubscription = object((field) => ({
  processInstanceKey: field.key(),
  elementInstanceKey: field.key(),
  bpmnProcessId: field.identifier(''),
  /** The key of the message that is being correlated, or has been correlated. */
  messageKey: field.key(NO_KEY),
  messageName: field.identifier(''),
  correlationKey: field.identifier(''),
  /** Whether the subscription is closed once a message is correlated. */
  interrupting: field.boolean(true),
  /** Message payload, in CORRELATING and CORRELATED. */
  variables: field.document(EMPTY_DOCUMENT),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** The business ID that the process instance had when the subscription was opened. */
  businessId: field.identifier('', SINCE_8_10),
  /**
   * The fingerprint that identifies the subscribing element to its inbound connector (ADR 160). It is empty for other elements,
   * and in subscriptions that were opened before feature level 5.
   */
  fingerprint: field.identifier('', STORED_ONLY_SINCE_8_10),
  /** If an inbound connector has computed `variables` for a particular element, the fingerprint that identifies that element. */
  offeredTo: field.identifier('', STORED_ONLY_SINCE_8_10),
  /** The processes that the instance had been migrated away from when the subscription was opened. */
  formerProcesses: field.listOf(formerProcess, STORED_ONLY_SINCE_1_5),
  traceparent: traceparentField(field),
}));
export type MessageSubscriptionValue = Infer<typeof messageSubscription>;

export const messageSubscriptionIntents = {
  CREATE: banningCommand(0),
  CREATED: event(1),
  CORRELATE: banningCommand(2),
  CORRELATED: event(3),
  REJECT: banningCommand(4),
  REJECTED: event(5),
  DELETE: banningCommand(6),
  DELETED: event(7),
  CORRELATING: event(8),
  /** Zeebe added MIGRATE and MIGRATED after 8.3 (spec 03 §12). */
  MIGRATE: banningCommand(9),
  MIGRATED: event(10),
  /**
   * An event that only Grevy has. A process receives each buffered message only once. After a migration, this event marks the
   * messages that the source process has received as received by the target process too (ADR 135).
   */
  RECEIPTS_MIGRATED: event(100, STORED_ONLY_SINCE_HARDENING),
  /**
   * Grevy's own event for a migrated instance. Buffered messages that an earlier process of the instance had received before the
   * migration count as received by its current process too.
   */
  RECEIPTS_INHERITED: event(101, STORED_ONLY_SINCE_1_5),
  /** Grevy's own command. It works like REJECT, but comes from a suspended instance that will subscribe again (ADR 221). */
  DECLINE: banningCommand(110, STORED_ONLY_SINCE_8_10),
} as const;
