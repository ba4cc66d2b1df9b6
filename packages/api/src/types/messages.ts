/** The schemas of the published API for messages, their subscriptions, and signals. */
import { listOf, namedObject, object } from '../schema/composites.js';
import { document, int64, key, text } from '../schema/scalars.js';
import { optional, type Read } from '../schema/schema.js';

/** A Grevy extension: the inbound elements for which a connector has created the message (ADR 160). */
const inboundEvent = object({
  latestDefinitionKey: optional(key),
  fingerprints: listOf(text),
  variants: listOf(object({ fingerprints: listOf(text), variables: document })),
  excludedFingerprints: listOf(text),
});

export type InboundEventRequest = Read<typeof inboundEvent>;

export const messageCorrelationRequest = namedObject('MessageCorrelationRequest', {
  name: text,
  correlationKey: optional(text, ''),
  variables: optional(document),
  tenantId: optional(text),
  businessId: optional(text),
  inbound: optional(inboundEvent),
});

export const messageCorrelationResult = namedObject('MessageCorrelationResult', {
  tenantId: text,
  messageKey: key,
  processInstanceKey: key,
});

export const messagePublicationRequest = namedObject('MessagePublicationRequest', {
  name: text,
  correlationKey: optional(text, ''),
  timeToLive: optional(int64, 0n),
  messageId: optional(text),
  variables: optional(document),
  tenantId: optional(text),
  businessId: optional(text),
  inbound: optional(inboundEvent),
});

export const messagePublicationResult = namedObject('MessagePublicationResult', {
  tenantId: text,
  messageKey: key,
});

export const signalBroadcastRequest = namedObject('SignalBroadcastRequest', {
  signalName: text,
  variables: optional(document),
  tenantId: optional(text),
});

export const signalBroadcastResult = namedObject('SignalBroadcastResult', {
  tenantId: text,
  signalKey: key,
});
