/** BUSINESS_ID_CLAIM (ADR 106): the partition of a start message claims a unique business id from the partition that owns the id. */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { message } from './message.js';

const START_VALUES = { MESSAGE: message } as const;

export const businessIdClaim = object((field) => ({
  /**
   * The key that is reserved for the process instance that the message will start. It identifies the claim on both partitions.
   */
  processInstanceKey: field.key(),
  tenantId: field.identifier(),
  bpmnProcessId: field.identifier(),
  businessId: field.identifier(),
  ownerPartitionId: field.int(),
  messageKey: field.key(NO_KEY),
  publishedMs: field.long(0),
  /** The time until which the message may wait for the business ID, in epoch milliseconds. */
  deadline: field.long(0),
  /**
   * A copy of the message that will start the process instance; only set in REQUESTED. The original may expire while the claim
   * waits for a reply from the partition that owns the business ID.
   */
  message: field.variant(START_VALUES),
  /** The key of a process instance that has just ended, and whose correlation key and business ID the new instance takes over. */
  predecessorKey: field.key(NO_KEY),
  /** Only set in RELEASE: the process to which the instance has been migrated, and in which it keeps its business ID. */
  targetProcessId: field.identifier(''),
}));
export type BusinessIdClaimValue = Infer<typeof businessIdClaim>;

export const businessIdClaimIntents = {
  // These intents are written on the partition that stores the message which claims the business ID.
  REQUESTED: event(0),
  GRANT: command(1),
  GRANTED: event(2),
  DENY: command(3),
  DENIED: event(4),
  DROPPED: event(5),
  // These intents are written on the partition that owns the business ID.
  ACQUIRE: command(6),
  ACQUIRED: event(7),
  ENQUEUED: event(8),
  RELEASE: command(9),
  RELEASED: event(10),
} as const;
