/** Lists what has happened in a process instance and in the instances that it has called, with dates and people. */
import type { InstanceEvents } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { MAX_EVENTS_PER_PAGE } from '../../limits.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { keepingStatements } from '../../storage/kept-statements.js';
import type { Database } from '../../storage/sqlite.js';
import { maskEachEntry, type QueryDefinition, type QueryShards } from '../query-definition.js';
import { isVisible, keyOf } from '../result-rows.js';
import { Arrivals } from './arrivals.js';
import { callTreeOf } from './call-tree.js';
import { describeEvents, type FoundEvent } from './describe-events.js';
import { cursorOf, latestEventRows } from './event-rows.js';
import { EVENT_SENDERS, type EventSender, eventSenders } from './event-senders.js';
import {
  MISSED_MESSAGES,
  type MissedMessage,
  missedMessages,
  type MissedMessagesQuery,
  missedMessagesQuery,
  newestMisses,
} from './missed-messages.js';
import { VariableOwners } from './variable-owners.js';

export interface InstanceEventsQuery {
  readonly processInstanceKey: string;
  /** The id of the oldest event that the caller has. Undefined for the latest events. */
  readonly before: string | undefined;
  readonly limit: number;
  /** Whether script tasks, gateways and other routine steps are listed too. */
  readonly allSteps: boolean;
  /** The current time, which determines which messages have expired. */
  readonly nowMs: number;
  /**
   * The messages that the instance has missed, collected from all shards. If this is omitted, the queried shard uses only the
   * messages that it stores itself.
   */
  readonly misses?: readonly MissedMessage[];
}

export interface FoundEvents extends InstanceEvents {
  readonly items: readonly FoundEvent[];
  /**
   * The query that asks the other shards for messages that this instance has missed. It contains correlation keys, so it is
   * removed when the result is masked for the caller.
   */
  readonly awaited?: MissedMessagesQuery | undefined;
}

export const INSTANCE_EVENTS: QueryDefinition<InstanceEventsQuery, FoundEvents | undefined> = {
  permission: READ_INSTANCES,
  run: instanceEvents,
  merge: mergeEvents,
  mask: async (found, query, masking) =>
    found && { ...found, awaited: undefined, items: await maskEachEntry(found.items, query, masking) },
};

function instanceEvents(
  connection: Database,
  { processInstanceKey, before, limit, allSteps, nowMs, misses: givenMisses }: InstanceEventsQuery,
  access: Access,
): FoundEvents | undefined {
  if (!isVisible(connection, processInstanceKey, access)) return undefined;
  // Prepared statements are cached, because each event runs the same few statements.
  const database = keepingStatements(connection);
  const tree = callTreeOf(database, keyOf(processInstanceKey), access);
  const count = Math.min(limit, MAX_EVENTS_PER_PAGE);
  const arrivals = new Arrivals(database);
  const owners = new VariableOwners(database, tree, arrivals);
  if (allSteps) for (const instance of tree.instances.values()) owners.read(instance);
  const awaited = missedMessagesQuery(database, tree, nowMs, access);
  const misses = givenMisses ?? missedMessages(database, awaited);
  const given = { variables: owners.separate, misses };
  const rows = latestEventRows(database, tree, { before, limit: count + 1, allSteps }, given);
  const oldest = rows.length > count ? rows[count - 1] : undefined;
  const items = describeEvents(
    database,
    { tree, arrivals, owners, misses },
    rows.slice(0, count),
    allSteps,
  ).reverse();
  return {
    items: withSenders(items, eventSenders(database, { keys: unknownSenders(items) })),
    earlierCursor: oldest === undefined ? null : cursorOf(oldest),
    omissions: tree.omissions,
    awaited,
  };
}

/**
 * Reads the events, and completes them from the other shards, because messages and signals are often on other partitions than
 * their receivers.
 */
async function mergeEvents(
  query: InstanceEventsQuery,
  shards: QueryShards<InstanceEventsQuery, FoundEvents | undefined>,
): Promise<FoundEvents | undefined> {
  const own = await shards.askOwner(query.processInstanceKey, query);
  if (own?.awaited === undefined) return own;
  const { awaited } = own;
  try {
    const parts = awaited.subscriptions.length === 0 ? [] : await shards.of(MISSED_MESSAGES).askAll(awaited);
    const misses = newestMisses(parts.flat());
    const found =
      misses.length === 0 ? own : await shards.askOwner(query.processInstanceKey, { ...query, misses });
    if (found === undefined) return undefined;
    const senders = await EVENT_SENDERS.merge(
      { keys: unknownSenders(found.items) },
      shards.of(EVENT_SENDERS),
    );
    return { ...found, items: withSenders(found.items, senders) };
  } catch {
    // The instance's own events stay readable while another partition is down.
    return { ...own, omissions: [...own.omissions, 'PARTITION_UNAVAILABLE'] };
  }
}

function unknownSenders(events: readonly FoundEvent[]): readonly string[] {
  return events.flatMap(({ actor, sentKey }) => (actor === null ? (sentKey ?? []) : []));
}

function withSenders(events: readonly FoundEvent[], senders: readonly EventSender[]): readonly FoundEvent[] {
  const actors = new Map<string | undefined, EventSender['actor']>(
    senders.map(({ key, actor }) => [key, actor]),
  );
  return events.map((event) => ({ ...event, actor: event.actor ?? actors.get(event.sentKey) ?? null }));
}
