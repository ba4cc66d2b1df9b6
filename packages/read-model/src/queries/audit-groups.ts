/** Lists the changes that people have made or attempted, the newest first. Equal changes are counted as one group. */
import type { CommandLogEntry } from '@grevy/api';
import {
  type Access,
  AUDITED_ENTITIES,
  AUDITED_IDENTITIES,
  AUDITED_OPERATIONS,
  type Key,
} from '@grevy/protocol';
import { AUDIT_LOG_FIELDS } from '../entities/audit-logs/fields.js';
import { AuditResult } from '../entities/audit-logs/row.js';
import { ofDefinition, ofInstance, PROCESS_ID } from '../entities/shared-fields.js';
import { GROUPED_CHANGES_PER_READ, MAX_GROUPED_CHANGES } from '../limits.js';
import { type ChangeGroup, ChangeGroups } from '../merging/change-groups.js';
import { type Condition, dateText, valueOf } from '../search/field.js';
import { permissionCondition } from '../search/permissions.js';
import { ALWAYS, join } from '../search/sql-conditions.js';
import { tenantCondition } from '../search/tenants.js';
import { KEYS_PER_PARTITION } from '../storage/column-values.js';
import type { Database, SqlRow, SqlValue } from '../storage/sqlite.js';
import { commandAt, readableCommands } from './command-log.js';
import type { QueryDefinition } from './query-definition.js';

export interface AuditGroupsQuery {
  /**
   * Which changes to list. `commands` are the commands for instances and resources. All other changes are listed under `failures`
   * if they failed, and under `administration` if they succeeded.
   */
  readonly source: 'commands' | 'failures' | 'administration';
  readonly actorId: string | undefined;
  readonly processDefinitionId: string | undefined;
  readonly from: string | undefined;
  readonly to: string | undefined;
  readonly limit: number;
  /**
   * Limits the search to this many of the newest audit entries. Without a limit, a search for failed commands would read the
   * whole audit log, because no index covers them.
   */
  readonly newest?: number | undefined;
}

export interface AuditGroup extends ChangeGroup {
  /** The newest change, if the group consists of commands. */
  readonly command: CommandLogEntry | null;
}

export interface AuditGroups {
  /**
   * The groups of equal changes. There may be more than the query's limit, but only those within the limit have their `command`
   * set.
   */
  readonly groups: readonly AuditGroup[];
  /** The time of the newest change that was not read; null if all were read. */
  readonly unreadMs: number | null;
}

/** Describes where one kind of change is stored. All members but `table` and `condition` are SQL expressions. */
interface ChangeRows {
  readonly table: string;
  readonly condition: Condition;
  readonly time: string;
  /** The columns that order rows with the same time. They are the further columns of the table's time index. */
  readonly order: readonly string[];
  readonly key: string;
  readonly process: string;
  readonly likeness: string;
  readonly reason: string;
}

/**
 * A row that describes one change. It also has the columns that `ChangeRows.time` and `ChangeRows.order` name, which differ
 * between tables.
 */
interface ChangeRow extends Readonly<SqlRow> {
  readonly changeKey: Key;
  readonly instance: Key | null;
  readonly process: string | null;
  readonly likeness: string;
  readonly reason: string | null;
  readonly actorName: string | null;
}

const ADMINISTERED = [...AUDITED_IDENTITIES, 'RESOURCE', 'VARIABLE'] as const;
const IS_OF_SETTINGS = `coalesce(instance, resource, deployment) IS NULL
  AND entityType IN (${ADMINISTERED.map((type) => AUDITED_ENTITIES.indexOf(type)).join(', ')})`;
const IS_START = `entityType = ${AUDITED_ENTITIES.indexOf('PROCESS_INSTANCE')} AND operationType = ${AUDITED_OPERATIONS.indexOf('CREATE')}`;
/**
 * The SQL condition for the audit entries of process instances whose history has been removed. The rows of their commands were
 * removed too, so the audit entries are listed in their place. Entries about user tasks and completions are routine, and are left
 * out.
 */
const IS_OF_REMOVED_INSTANCE = `userTask IS NULL AND operationType <> ${AUDITED_OPERATIONS.indexOf('COMPLETE')}
  AND instance IN (SELECT instance FROM auditedInstances)`;
/**
 * The condition for audit entries of administrative changes. The creation of an instance counts as one only if it had start
 * instructions, which is the case if the entry has a description.
 */
const IS_ADMINISTRATION = `result = ${AuditResult.SUCCESS}
  AND iif(${IS_START}, description IS NOT NULL, ${IS_OF_SETTINGS} OR ${IS_OF_REMOVED_INSTANCE})`;

export const AUDIT_GROUPS: QueryDefinition<AuditGroupsQuery, AuditGroups> = {
  permission: 'of-each-kind',
  run: auditGroups,
  merge: async (query, shards) => mergeAuditGroups(await shards.askAll(query)),
  mask: async (result, _query, masking) => {
    const commands = result.groups.map(({ command }) => command);
    const masked = await masking.ofEach(commands, (command) => command?.processInstanceKey ?? null);
    return {
      ...result,
      groups: result.groups.map((group, index) => ({ ...group, command: masked[index] ?? null })),
    };
  },
};

/**
 * Reads changes, newest first, and groups the equal ones until it has the requested number of complete groups. It reads at most
 * `MAX_GROUPED_CHANGES`, because a change that is repeated continuously would make its group endless.
 */
function auditGroups(database: Database, query: AuditGroupsQuery, access: Access): AuditGroups {
  const { source, limit } = query;
  const rows = source === 'commands' ? commandRows(database, access) : entryRows(database, source, access);
  const groups = new ChangeGroups();
  let unreadMs = timeBeyondNewest(database, query);
  const period = unreadMs === null ? query : { ...query, from: dateText(unreadMs + 1) };
  let readCount = 0;
  for (const change of newestFirst(database, rows, period, access)) {
    if (readCount === MAX_GROUPED_CHANGES || groups.hasComplete(limit, change.newestMs)) {
      unreadMs = change.newestMs;
      break;
    }
    groups.add(change);
    readCount += 1;
  }
  const commandOf = ({ key }: ChangeGroup) =>
    source === 'commands'
      ? commandAt(database, Math.floor(key / KEYS_PER_PARTITION), key % KEYS_PER_PARTITION)
      : null;
  // The groups beyond the limit are returned too. When the results of the shards are merged, such a group may be part of a group
  // that is within the limit.
  const found = groups
    .all()
    .map((group, index) => ({ ...group, command: index < limit ? commandOf(group) : null }));
  return { groups: found, unreadMs };
}

/** Returns the time of the newest entry that the query's `newest` limit leaves out, or null if it leaves out none. */
function timeBeyondNewest(database: Database, { newest, from, to }: AuditGroupsQuery): number | null {
  if (newest === undefined) return null;
  const period = periodOf('timestampMs', { from, to });
  const entry = database
    .prepare<{ timestampMs: number }>(
      `SELECT timestampMs FROM auditLog INDEXED BY auditLogByTime WHERE ${period.sql}
       ORDER BY timestampMs DESC LIMIT 1 OFFSET ?`,
    )
    .get(...period.parameters, newest);
  return entry?.timestampMs ?? null;
}

function mergeAuditGroups(results: readonly AuditGroups[]): AuditGroups {
  const parts = results
    .flatMap(({ groups }) => groups)
    .sort((one, other) => other.newestMs - one.newestMs || other.key - one.key);
  const groups = new ChangeGroups();
  for (const part of parts) groups.add(part);
  const commands = new Map(parts.map(({ key, command }) => [key, command]));
  const unread = results.flatMap(({ unreadMs }) => unreadMs ?? []);
  const unreadMs = unread.length === 0 ? null : Math.max(...unread);
  return {
    groups: groups.all().map((group) => ({ ...group, command: commands.get(group.key) ?? null })),
    unreadMs,
  };
}

/**
 * Returns the SQL condition for the rows of `commands` that are shown to the caller. It excludes commands that were rejected as
 * FORBIDDEN, because their audit entries are shown instead.
 */
function listedCommands(database: Database, access: Access): Condition {
  return join([readableCommands(database, access), sql("rejectionType IS NOT 'FORBIDDEN'")], 'AND');
}

function commandRows(database: Database, access: Access): ChangeRows {
  return {
    table: 'commands',
    condition: listedCommands(database, access),
    time: 'sentMs',
    order: ['partition', 'position'],
    key: `partition * ${KEYS_PER_PARTITION} + position`,
    process: valueOf(ofInstance(PROCESS_ID), 'commands'),
    likeness: "json_array(valueType, intent, result, tenantId, iif(instance IS NULL, target, 'instance'))",
    reason: 'rejectionReason',
  };
}

function entryRows(database: Database, source: 'failures' | 'administration', access: Access): ChangeRows {
  const listed = listedCommands(database, access);
  const isFailure = sql(
    `result = ${AuditResult.FAIL} AND NOT EXISTS (
      SELECT 1 FROM commands WHERE partition = auditLog.key / ${KEYS_PER_PARTITION}
      AND position = auditLog.key % ${KEYS_PER_PARTITION} AND ${listed.sql})`,
    ...listed.parameters,
  );
  const ofSource = source === 'failures' ? isFailure : sql(IS_ADMINISTRATION);
  return {
    table: 'auditLog',
    condition: join([permissionCondition(database, AUDIT_LOG_FIELDS.permission, access), ofSource], 'AND'),
    time: 'timestampMs',
    order: ['key'],
    key: 'key',
    process: valueOf(ofDefinition('definition', PROCESS_ID), 'auditLog'),
    likeness: `json_array(entityType, operationType, iif(result = ${AuditResult.SUCCESS} AND instance IS NOT NULL, 'instance', entityKey),
      assignee, assigneeType, tenantId, description)`,
    reason: "''",
  };
}

function* newestFirst(
  database: Database,
  rows: ChangeRows,
  query: AuditGroupsQuery,
  access: Access,
): Generator<ChangeGroup, void, undefined> {
  const { table, time, order, key, process, likeness, reason } = rows;
  const columns = [time, ...order];
  const visible = [rows.condition, tenantCondition(database, 'tenantId', access), filterOf(rows, query)];
  let isEarlier = ALWAYS;
  for (;;) {
    const condition = join([...visible, isEarlier], 'AND');
    const page = database
      .prepare<ChangeRow>(
        `SELECT ${columns.join(', ')}, ${key} AS changeKey, instance, ${process} AS process, ${likeness} AS likeness,
         ${reason} AS reason, (SELECT kind || name FROM actors WHERE actors.id = actor) AS actorName
         FROM ${table} WHERE ${condition.sql} ORDER BY ${columns.join(' DESC, ')} DESC LIMIT ${GROUPED_CHANGES_PER_READ}`,
      )
      .all(...condition.parameters);
    yield* page.map((row) => changeOf(row, Number(row[time])));
    const last = page[GROUPED_CHANGES_PER_READ - 1];
    if (last === undefined) return;
    isEarlier = sql(
      `(${columns.join(', ')}) < (${columns.map(() => '?').join(', ')})`,
      ...columns.map((column) => last[column] ?? null),
    );
  }
}

function filterOf({ time, process }: ChangeRows, query: AuditGroupsQuery): Condition {
  const { actorId, processDefinitionId } = query;
  return join(
    [
      actorId === undefined ? ALWAYS : sql('actor IN (SELECT id FROM actors WHERE name = ?)', actorId),
      processDefinitionId === undefined ? ALWAYS : sql(`${process} = ?`, processDefinitionId),
      periodOf(time, query),
    ],
    'AND',
  );
}

function periodOf(time: string, { from, to }: Pick<AuditGroupsQuery, 'from' | 'to'>): Condition {
  return join(
    [
      from === undefined ? ALWAYS : sql(`${time} >= ?`, Date.parse(from)),
      to === undefined ? ALWAYS : sql(`${time} < ?`, Date.parse(to)),
    ],
    'AND',
  );
}

function changeOf(
  { changeKey, instance, process, likeness, reason, actorName }: ChangeRow,
  ms: number,
): ChangeGroup {
  // Digits are removed, because the reason of a rejection names the key of its instance and would make equal changes differ.
  const reasonWithoutKeys = String(reason).replaceAll(/\d+/g, '');
  return {
    likeness: JSON.stringify([likeness, actorName, process, reasonWithoutKeys]),
    key: changeKey,
    processDefinitionId: process,
    newestMs: ms,
    oldestMs: ms,
    count: 1,
    instanceKeys: instance === null ? [] : [instance],
  };
}

function sql(text: string, ...parameters: readonly SqlValue[]): Condition {
  return { sql: text, parameters };
}
