/** Lists what has happened in a process instance and in the instances that it has called, with dates and people. */
import type { InstanceEvents } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { MAX_EVENTS_PER_PAGE } from '../../limits.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { keepingStatements } from '../../storage/kept-statements.js';
import type { Database } from '../../storage/sqlite.js';
import { askOwnerOfInstance, maskEachEntry, type QueryDefinition } from '../query-definition.js';
import { isVisible, keyOf } from '../result-rows.js';
import { callTreeOf } from './call-tree.js';
import { describeEvents, type FoundEvent } from './describe-events.js';
import { cursorOf, latestEventRows } from './event-rows.js';

export interface InstanceEventsQuery {
  readonly processInstanceKey: string;
  /** The id of the oldest event that the caller has. Undefined for the latest events. */
  readonly before: string | undefined;
  readonly limit: number;
  /** Whether script tasks, gateways and other routine steps are listed too. */
  readonly allSteps: boolean;
}

export interface FoundEvents extends InstanceEvents {
  readonly items: readonly FoundEvent[];
}

export const INSTANCE_EVENTS: QueryDefinition<InstanceEventsQuery, FoundEvents | undefined> = {
  permission: READ_INSTANCES,
  run: instanceEvents,
  merge: askOwnerOfInstance,
  mask: async (found, query, masking) =>
    found && { ...found, items: await maskEachEntry(found.items, query, masking) },
};

function instanceEvents(
  connection: Database,
  { processInstanceKey, before, limit, allSteps }: InstanceEventsQuery,
  access: Access,
): FoundEvents | undefined {
  if (!isVisible(connection, processInstanceKey, access)) return undefined;
  // Each event runs the same few statements.
  const database = keepingStatements(connection);
  const tree = callTreeOf(database, keyOf(processInstanceKey), access);
  const count = Math.min(limit, MAX_EVENTS_PER_PAGE);
  const rows = latestEventRows(database, tree, { before, limit: count + 1, allSteps });
  const oldest = rows.length > count ? rows[count - 1] : undefined;
  return {
    items: describeEvents(database, tree, rows.slice(0, count)).reverse(),
    earlierCursor: oldest === undefined ? null : cursorOf(oldest),
    omissions: tree.omissions,
  };
}
