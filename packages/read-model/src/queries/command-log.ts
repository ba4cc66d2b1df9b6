/** Lists the commands that clients have sent to change running instances, with their outcome. The newest command comes first. */
import type { CommandLogEntry } from '@grevy/api';
import { type Access, keyFromText } from '@grevy/protocol';
import { COMMAND_RESULTS, type CommandRow } from '../entities/commands/row.js';
import { ofInstance, PROCESS_ID } from '../entities/shared-fields.js';
import { compareTexts } from '../merging/combined-rows.js';
import { type Condition, valueOf } from '../search/field.js';
import { permissionCondition, READ_INSTANCES } from '../search/permissions.js';
import type { Database, SqlValue } from '../storage/sqlite.js';
import { ACTOR_COLUMNS, type ActorColumns, actorOf, JOIN_ACTOR } from './actor.js';
import { hasNoValues, maskEachEntry, type QueryDefinition, type QueryShards } from './query-definition.js';
import { dateOf, keyOf, keyTextOf } from './result-rows.js';

export interface CommandLogQuery {
  /** Lists only the commands that concern this process instance. */
  readonly processInstanceKey: string | undefined;
  /** The last entry that the caller has. Undefined for the first page. */
  readonly before: CommandPlace | undefined;
  readonly limit: number;
}

export interface CommandPlace {
  readonly partitionId: number;
  readonly position: number;
  /** The date of the entry. Shards that do not have the entry need it to find the start of the page. */
  readonly date?: string | undefined;
}

type CommandWithActor = CommandRow & ActorColumns;

export const COMMAND_DATE: QueryDefinition<CommandPlace, string | undefined> = {
  permission: READ_INSTANCES,
  run: commandDate,
  merge: dateInAnyShard,
  mask: hasNoValues,
};

export const COMMAND_LOG: QueryDefinition<CommandLogQuery, readonly CommandLogEntry[]> = {
  permission: READ_INSTANCES,
  run: commandLog,
  merge: mergeCommandLog,
  mask: maskEachEntry,
};

export function commandLog(
  database: Database,
  { processInstanceKey, before, limit }: CommandLogQuery,
  access: Access,
): readonly CommandLogEntry[] {
  const permitted = readableCommands(database, access);
  const conditions = [permitted.sql];
  const parameters: SqlValue[] = [...permitted.parameters];
  if (processInstanceKey !== undefined) {
    conditions.push('instance = ?');
    parameters.push(keyOf(processInstanceKey));
  }
  if (before !== undefined) {
    const date = before.date ?? commandDate(database, before);
    if (date === undefined) return [];
    conditions.push('(sentMs, partition, position) < (?, ?, ?)');
    parameters.push(Date.parse(date), before.partitionId, before.position);
  }
  const newest = (condition: string, ...tenantId: string[]) =>
    database
      .prepare<CommandWithActor>(
        `SELECT commands.*, ${ACTOR_COLUMNS} FROM commands ${JOIN_ACTOR}
         WHERE ${[...conditions, condition].join(' AND ')}
         ORDER BY sentMs DESC, partition DESC, position DESC LIMIT ?`,
      )
      .all(...parameters, ...tenantId, limit);
  // Each tenant is queried separately, because the tenant index then returns the commands already sorted by time. If the query is
  // for one instance, the unary plus disables that index, so that SQLite uses the more selective index on instances.
  const ofTenant = processInstanceKey === undefined ? 'tenantId = ?' : '+tenantId = ?';
  const found =
    access.tenants.kind === 'all'
      ? newest('1')
      : [...new Set(access.tenants.tenantIds)].flatMap((tenantId) => newest(ofTenant, tenantId));
  return found
    .sort(
      (one, other) =>
        other.sentMs - one.sentMs || other.partition - one.partition || other.position - one.position,
    )
    .slice(0, limit)
    .map(entryOf);
}

/**
 * Returns the SQL condition for the commands that the caller may read. A command without a process instance requires the wildcard
 * permission `*`, even if the caller has a permission for each existing process.
 */
export function readableCommands(database: Database, access: Access): Condition {
  // A rejected command may name an instance that does not exist. The process ID is therefore looked up for each row, and is null
  // for such a command.
  const resourceId = valueOf(ofInstance(PROCESS_ID), 'commands');
  return permissionCondition(database, { name: READ_INSTANCES, resourceId }, access);
}

export function commandAt(database: Database, partitionId: number, position: number): CommandLogEntry | null {
  const row = database
    .prepare<CommandWithActor>(
      `SELECT commands.*, ${ACTOR_COLUMNS} FROM commands ${JOIN_ACTOR} WHERE partition = ? AND position = ?`,
    )
    .get(partitionId, position);
  return row === undefined ? null : entryOf(row);
}

function entryOf(row: CommandWithActor): CommandLogEntry {
  return {
    partitionId: row.partition,
    position: row.position,
    date: dateOf(row.sentMs),
    valueType: row.valueType,
    intent: row.intent,
    key: keyTextOf(row.target),
    processInstanceKey: keyTextOf(row.instance),
    sentBy: actorOf(row),
    result: COMMAND_RESULTS[row.result] ?? 'PENDING',
    rejectionType: row.rejectionType,
    rejectionReason: row.rejectionReason,
  };
}

/** The date of the command at a position. Undefined if there is no such command. */
export function commandDate(database: Database, { partitionId, position }: CommandPlace): string | undefined {
  const row = database
    .prepare<Pick<CommandRow, 'sentMs'>>('SELECT sentMs FROM commands WHERE partition = ? AND position = ?')
    .get(partitionId, position);
  return row && dateOf(row.sentMs);
}

/**
 * Merges the newest command log entries of all shards into one page. The page cursor `before` is an entry in just one shard, so
 * its date is looked up first and passed to all shards.
 */
async function mergeCommandLog(
  query: CommandLogQuery,
  shards: QueryShards<CommandLogQuery, readonly CommandLogEntry[]>,
): Promise<readonly CommandLogEntry[]> {
  const { before, limit, processInstanceKey } = query;
  if (processInstanceKey !== undefined && keyFromText(processInstanceKey) !== undefined) {
    return shards.askOwner(processInstanceKey, query);
  }
  const date = before && (before.date ?? (await dateInAnyShard(before, shards.of(COMMAND_DATE))));
  if (before !== undefined && date === undefined) return [];
  const known = before === undefined ? undefined : { ...before, date };
  const entries = (await shards.askAll({ ...query, before: known })).flat();
  return entries
    .sort(
      (one, other) =>
        compareTexts(other.date, one.date) ||
        other.partitionId - one.partitionId ||
        other.position - one.position,
    )
    .slice(0, limit);
}

/**
 * Returns the date of a command. The partition ID comes from the client, and may name a shard that does not exist. So the query
 * goes to all shards instead of to that one, and then simply finds nothing.
 */
async function dateInAnyShard(
  place: CommandPlace,
  shards: QueryShards<CommandPlace, string | undefined>,
): Promise<string | undefined> {
  return (await shards.askAll(place)).find((date) => date !== undefined);
}
