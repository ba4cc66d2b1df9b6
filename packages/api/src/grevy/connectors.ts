/** What the processes that run connectors report about their inbound connectors, and what the monitor shows of it (ADR 160). */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, date, flag, integer, key, text } from '../schema/scalars.js';
import { nullable, optional, type Read } from '../schema/schema.js';

const outcome = choice('CREATED', 'PUBLISHED', 'CORRELATED', 'DUPLICATE', 'DROPPED', 'REJECTED', 'FAILED');

const inboundElement = object({ elementId: text, version: integer });

/** It has nothing of the event's content. */
const inboundEventEntry = object({
  date,
  outcome,
  /** Equal events in a row are one entry, with the date of the last. */
  count: integer,
  version: optional(integer),
  processInstanceKey: optional(key),
  reason: optional(text),
});

const reportedListener = object({
  type: text,
  tenantId: text,
  processDefinitionId: text,
  /** The newest version first. */
  elements: listOf(inboundElement),
  address: optional(text),
  problem: optional(text),
  /** The newest first. */
  events: listOf(inboundEventEntry),
});

export const connectorReportRequest = object({
  /** Chosen anew at each start. */
  runtimeId: text,
  host: text,
  /** All of the caller's by default. */
  tenantIds: optional(listOf(text)),
  /** The last report of a process that stops. */
  isStopping: optional(flag, false),
  listeners: listOf(reportedListener),
});

export const webhookClaimRequest = object({
  webhookId: text,
  /** The proposed owner. It is left out if the caller cannot tell which tenant had the ID first. */
  tenantId: optional(text),
  /** The tenants that the connectors work for; all of the caller's by default. */
  tenantIds: optional(listOf(text)),
  /** Replaces the owner that is stored for the caller. */
  isMove: optional(flag, false),
});

/** The owner, or null if an operator has to choose one. */
export const webhookClaimResult = object({ tenantId: nullable(text) });

const connectorRuntime = object({
  /** Null unless the caller may read one of its connectors, or every definition. */
  host: nullable(text),
  /** False if its reports have ceased although it has not said that it stops. */
  isRunning: flag,
});

const inboundConnector = object({
  type: text,
  tenantId: text,
  processDefinitionId: text,
  elements: listOf(inboundElement),
  addresses: listOf(text),
  /** `DEGRADED`: it is up in some of the processes that run it. */
  state: choice('UP', 'DEGRADED', 'DOWN'),
  problems: listOf(object({ host: text, problem: text })),
  /** Null if the caller may not read the instances of the process. */
  events: nullable(listOf(inboundEventEntry)),
});

export const connectorOverview = object({
  runtimes: listOf(connectorRuntime),
  items: listOf(inboundConnector),
});

export type ReportedListener = Read<typeof reportedListener>;
export type InboundEventEntry = Result<typeof inboundEventEntry>;
export type InboundConnectorStatus = Result<typeof inboundConnector>;
export type ConnectorOverview = Result<typeof connectorOverview>;
