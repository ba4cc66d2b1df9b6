/** MESSAGE_QUEUE (ADR 106): a published message waits until the earlier ones with its correlation key have taken effect. */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_2_1 } from '../schema/since.js';
import { message } from './message.js';

const QUEUED_VALUES = { MESSAGE: message } as const;

const permissionLimit = object((field) => ({
  permission: field.identifier(),
  processIds: field.identifiers(),
}));

export const messageQueue = object((field) => ({
  messageKey: field.key(),
  /** The partition of the queue. */
  partitionId: field.int(),
  /** The queued message. This field and `limits` are only set in ENQUEUED. */
  message: field.variant(QUEUED_VALUES),
  /** If the sender may correlate the message only to some processes, these permission limits list those processes. */
  limits: field.listOf(permissionLimit),
  /** The subscription that blocks the message, because it is still correlating the earlier message `earlierMessageKey`. */
  subscriptionKey: field.key(NO_KEY),
  earlierMessageKey: field.key(NO_KEY),
  /** In CONFIRM, the element instance that waits for the delivery of its message. */
  senderKey: field.key(NO_KEY, STORED_ONLY_SINCE_2_1),
}));
export type MessageQueueValue = Infer<typeof messageQueue>;

export const messageQueueIntents = {
  ENQUEUED: event(0),
  /**
   * Delivers the first message of a queue. If that is not possible yet, it writes BLOCKED and sends FLUSH to another partition.
   */
  DELIVER: command(1),
  BLOCKED: event(2),
  /**
   * Asks another partition to reply with DELIVER. Commands between partitions keep their order, so when this reply arrives, that
   * partition's replies to all earlier commands have arrived too.
   */
  FLUSH: command(3),
  FLUSHED: event(4),
  /**
   * The queue stops waiting for a subscription to acknowledge the current message, because the subscription's partition has
   * answered FLUSH without doing so. That can happen while the subscription's process instance is being migrated in several
   * batches.
   */
  SUBSCRIPTION_SKIPPED: event(5),
  DEQUEUED: event(6),
  /** Tells the partition of a waiting sender that its message was delivered or rejected, so that the sender goes on. */
  CONFIRM: command(7, STORED_ONLY_SINCE_2_1),
  CONFIRMED: event(8, STORED_ONLY_SINCE_2_1),
} as const;
