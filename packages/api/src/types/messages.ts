/** The schemas of the published API for messages, their subscriptions, and signals. */
import { listOf, object } from '../schema/composites.js';
import { document, int64, key, text } from '../schema/scalars.js';
import { named, optional, type Read } from '../schema/schema.js';

/** A Grevy extension: the inbound elements for which a connector has created the message (ADR 160). */
const inboundEvent = object({
  latestDefinitionKey: optional(key),
  fingerprints: listOf(text),
  variants: listOf(object({ fingerprints: listOf(text), variables: document })),
  excludedFingerprints: listOf(text),
});

export type InboundEventRequest = Read<typeof inboundEvent>;

export const messageCorrelationRequest = named(
  'MessageCorrelationRequest',
  object({
    name: text,
    correlationKey: optional(text, ''),
    variables: optional(document),
    tenantId: optional(text),
    businessId: optional(text),
    inbound: optional(inboundEvent),
  }),
);

export const messageCorrelationResult = named(
  'MessageCorrelationResult',
  object({
    tenantId: text,
    messageKey: key,
    processInstanceKey: key,
  }),
);

export const messagePublicationRequest = named(
  'MessagePublicationRequest',
  object({
    name: text,
    correlationKey: optional(text, ''),
    timeToLive: optional(int64, 0n),
    messageId: optional(text),
    variables: optional(document),
    tenantId: optional(text),
    businessId: optional(text),
    inbound: optional(inboundEvent),
  }),
);

export const messagePublicationResult = named(
  'MessagePublicationResult',
  object({
    tenantId: text,
    messageKey: key,
  }),
);

export const signalBroadcastRequest = named(
  'SignalBroadcastRequest',
  object({
    signalName: text,
    variables: optional(document),
    tenantId: optional(text),
  }),
);

export const signalBroadcastResult = named(
  'SignalBroadcastResult',
  object({
    tenantId: text,
    signalKey: key,
  }),
);
