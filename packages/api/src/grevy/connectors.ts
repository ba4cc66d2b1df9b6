/** The reports that connector runtimes send about their inbound connectors, and the overview that the monitor shows (ADR 160). */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, date, flag, integer, key, text } from '../schema/scalars.js';
import { nullable, optional, type Read } from '../schema/schema.js';

const outcome = choice('CREATED', 'PUBLISHED', 'CORRELATED', 'DUPLICATE', 'DROPPED', 'REJECTED', 'FAILED');

const inboundElement = object({ elementId: text, version: integer });

/** The outcome of an inbound event. The entry contains none of the event's content. */
const inboundEventEntry = object({
  date,
  outcome,
  /** The number of consecutive equal events that this entry combines. `date` is the date of the last event. */
  count: integer,
  version: optional(integer),
  processInstanceKey: optional(key),
  reason: optional(text),
});

const reportedListener = object({
  type: text,
  tenantId: text,
  processDefinitionId: text,
  /** The elements that use the listener, newest process version first. */
  elements: listOf(inboundElement),
  address: optional(text),
  problem: optional(text),
  /** Why a recent event could not be read. Unlike `problem`, it does not mean that the listener is down. */
  eventProblem: optional(text),
  /** The listener's events, newest first. */
  events: listOf(inboundEventEntry),
});

export const connectorReportRequest = object({
  /** The ID of the connector runtime, which chooses a new ID each time it starts. */
  runtimeId: text,
  host: text,
  /** The tenants that the runtime works for. The default is all of the caller's tenants. */
  tenantIds: optional(listOf(text)),
  /** Whether this is the last report of a runtime that is shutting down. */
  isStopping: optional(flag, false),
  listeners: listOf(reportedListener),
});

export const webhookClaimRequest = object({
  webhookId: text,
  /**
   * The tenant that is proposed as the webhook's owner. It is absent if the caller does not know which tenant used the webhook ID
   * first.
   */
  tenantId: optional(text),
  /** The tenants that the connectors work for; all of the caller's by default. */
  tenantIds: optional(listOf(text)),
  /** Whether `tenantId` is to replace the owner that is stored from the caller's earlier claim of this webhook ID. */
  isMove: optional(flag, false),
});

/** The tenant that owns the webhook ID, or null if an operator has to choose the owner. */
export const webhookClaimResult = object({ tenantId: nullable(text) });

const connectorRuntime = object({
  /** The runtime's host. It is null unless the caller may read one of the runtime's connectors, or every definition. */
  host: nullable(text),
  /** False if the runtime has stopped reporting without announcing a shutdown. */
  isRunning: flag,
});

const inboundConnector = object({
  type: text,
  tenantId: text,
  processDefinitionId: text,
  elements: listOf(inboundElement),
  addresses: listOf(text),
  /** `DEGRADED` means that the connector is up in only some of its runtimes. */
  state: choice('UP', 'DEGRADED', 'DOWN'),
  /** Why the connector is down, and then why recent events could not be read. */
  problems: listOf(object({ host: text, problem: text })),
  /** The connector's recent events, or null if the caller may not read the instances of its process. */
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
