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

export const messageSubscription = object((field) => ({
  processInstanceKey: field.key(),
  elementInstanceKey: field.key(),
  bpmnProcessId: field.identifier(''),
  /** Message being or been correlated. */
  messageKey: field.key(NO_KEY),
  messageName: field.identifier(''),
  correlationKey: field.identifier(''),
  /** Closes on correlation. */
  interrupting: field.boolean(true),
  /** Message payload, in CORRELATING and CORRELATED. */
  variables: field.document(EMPTY_DOCUMENT),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** That of the process instance when the subscription was opened. */
  businessId: field.identifier('', SINCE_8_10),
  /** Of an inbound element (ADR 160). Empty if the subscription is older than feature level 5. */
  fingerprint: field.identifier('', STORED_ONLY_SINCE_8_10),
  /** The fingerprint for which a connector has made `variables`. */
  offeredTo: field.identifier('', STORED_ONLY_SINCE_8_10),
  /** Those of the process instance when the subscription was opened. */
  formerProcesses: field.listOf(formerProcess, STORED_ONLY_SINCE_1_5),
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
  /** Of later versions (spec 03 §12). */
  MIGRATE: banningCommand(9),
  MIGRATED: event(10),
  /** Our own: the buffered messages that the subscription's process has received count as received by this one (ADR 135). */
  RECEIPTS_MIGRATED: event(100, STORED_ONLY_SINCE_HARDENING),
  /** Our own: the same for the messages that the former processes had received when the instance left them. */
  RECEIPTS_INHERITED: event(101, STORED_ONLY_SINCE_1_5),
  /** Our own: as REJECT, from a suspended instance, which will subscribe again (ADR 221). */
  DECLINE: banningCommand(110, STORED_ONLY_SINCE_8_10),
} as const;
