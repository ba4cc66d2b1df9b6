/** Which inbound elements a connector's message is for, and the variables that each gets (ADR 160). */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { object } from '../schema/object.js';

const inboundVariant = object((field) => ({
  fingerprints: field.identifiers(),
  variables: field.document(),
}));

/** The inbound elements that a message is meant for, identified by their fingerprints (`inbound-fingerprint.ts`). */
export const inboundEvent = object((field) => ({
  /** The key of the newest process definition that the connector knew when it sent the message. */
  latestDefinitionKey: field.key(NO_KEY),
  /**
   * The fingerprints of the inbound elements that receive the message with its own variables. If the message is not from a
   * connector, the list is empty, and any element may receive the message.
   */
  fingerprints: field.identifiers(),
  variants: field.listOf(inboundVariant),
  /** The fingerprints of the inbound elements that the connector knows and that must not receive this message. */
  excludedFingerprints: field.identifiers(),
}));
export type InboundEventValue = Infer<typeof inboundEvent>;

export const NO_INBOUND_EVENT: InboundEventValue = inboundEvent.create({});
