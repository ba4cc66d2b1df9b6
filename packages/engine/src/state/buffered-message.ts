/**
 * Defines a published message that is buffered until its time to live ends, and the fields by which a message and a subscription
 * are matched (spec 12 §12.2).
 */
import { VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';

export const bufferedMessage = object((field) => ({
  value: field.object(VALUE_TYPES.MESSAGE.value),
  /** Ids of the processes that the message was correlated to: each gets it once. */
  correlatedProcessIds: field.identifiers(),
}));
export type BufferedMessage = Infer<typeof bufferedMessage>;

/** The fields that must be equal for a message to match a subscription. */
export interface MessageAddress {
  readonly tenantId: string;
  readonly messageName: string;
  readonly correlationKey: string;
}

/** Encodes an address as one string. The length prefix separates the name from the key, whatever characters they contain. */
export function addressText({ tenantId, messageName, correlationKey }: MessageAddress): string {
  return `${tenantId}\u0000${messageName.length}\u0000${messageName}${correlationKey}`;
}

/** An address together with a business id, as one text. */
export function addressTextWithId(address: MessageAddress, businessId: string): string {
  return `${businessId.length}\u0000${businessId}${addressText(address)}`;
}

export function addressOf({ tenantId, name, correlationKey }: ValueOf<'MESSAGE'>): MessageAddress {
  return { tenantId, messageName: name, correlationKey };
}

/**
 * Identifies a message queue. Messages with the same address take effect in publication order, whatever their names (ADR 106).
 */
export type QueueAddress = Pick<MessageAddress, 'tenantId' | 'correlationKey'>;

export function queueText({ tenantId, correlationKey }: QueueAddress): string {
  return `${tenantId}\u0000${correlationKey}`;
}

export function publishedMsOf({ deadline, timeToLive }: ValueOf<'MESSAGE'>): number {
  return deadline - timeToLive;
}
