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
   * Identifies the inbound connector elements that receive the message's own variables, and not those of one of the `variants`.
   * The list is empty if the message is not from a connector; any element may then receive it.
   */
  fingerprints: field.identifiers(),
  variants: field.listOf(inboundVariant),
  /** The fingerprints of the inbound elements that the connector knows and that must not receive this message. */
  excludedFingerprints: field.identifiers(),
}));
export type InboundEventValue = Infer<typeof inboundEvent>;

export const NO_INBOUND_EVENT: InboundEventValue = inboundEvent.create({});
