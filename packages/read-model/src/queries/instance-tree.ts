/** Reads a process instance together with the instances that it has called, for the queries that a request waits for (ADR 316). */
import type { RowOf, WaitState } from '@grevy/api';
import { type Access, type Key, partitionOfKey, withAllPermissions } from '@grevy/protocol';
import { ENTITIES } from '../entities/entities.js';
import { SUSPENDED_KEYS } from '../entities/process-instances/suspension.js';
import { USER_TASK_STATES } from '../entities/user-tasks/row.js';
import { MAX_ITEMS_OF_STEP } from '../limits.js';
import type { EntityKind } from '../query.js';
import { matchingCondition } from '../search/matching.js';
import { rowsIn, textOfRows } from '../search/rows.js';
import type { Database, SqlValue } from '../storage/sqlite.js';
import { ACTIVE } from '../storage/states.js';
import { fingerprintsOf } from './instance-fingerprints.js';
import { isVisible, keyTextOf } from './result-rows.js';
import { waitingReasons } from './waiting-reasons.js';

/**
 * What a request waits for has not happened yet. `fingerprints` has an entry for the instance and each running called instance.
 * The caller may not be allowed to read all of them, so this must not be sent to the client.
 */
export interface Pending {
  readonly kind: 'pending';
  readonly fingerprints: Readonly<Record<string, string>>;
}

/** Why a query has no result: the replica lacks the position, there is no such instance, or the caller may not read it. */
export interface Unread {
  readonly kind: 'behind' | 'unknown' | 'forbidden';
}

export const TREE = `WITH RECURSIVE tree (key) AS (
  VALUES (?) UNION ALL SELECT i.key FROM tree CROSS JOIN processInstances i ON i.parent = tree.key)`;
const RUNNING = `${TREE} SELECT key FROM tree CROSS JOIN processInstances USING (key) WHERE state = ${ACTIVE}`;
export const TASKS = `${TREE} SELECT t.key FROM tree CROSS JOIN userTasks t INDEXED BY userTasksByInstance ON t.instance = tree.key`;
/** Selects the tasks that can be completed, which excludes tasks whose listeners are running or whose instance is suspended. */
export const OPEN_TASKS = `${TASKS} WHERE t.state = ${USER_TASK_STATES.indexOf('CREATED')} AND t.key != ?
  AND t.instance NOT IN ${SUSPENDED_KEYS}`;
export const INCIDENTS = `${TREE} SELECT n.key FROM tree
  CROSS JOIN incidents n INDEXED BY incidentsByInstance ON n.instance = tree.key WHERE n.state = ${ACTIVE}`;

export function isBehind(database: Database, instance: number, minPosition: number): boolean {
  const progress = database.prepare<{ position: number }>('SELECT position FROM partitions WHERE id = ?');
  return (progress.get(partitionOfKey(instance as Key))?.position ?? 0) < minPosition;
}

/** Returns undefined if the caller may read the instance. */
export function unreadInstance(
  database: Database,
  instance: number,
  minPosition: number,
  access: Access,
): Unread | undefined {
  if (isBehind(database, instance, minPosition)) return { kind: 'behind' };
  if (isVisible(database, keyTextOf(instance), access)) return undefined;
  return {
    kind: isVisible(database, keyTextOf(instance), withAllPermissions(access)) ? 'forbidden' : 'unknown',
  };
}

export function runningKeysOf(database: Database, instance: number): readonly string[] {
  return keysOf(database, RUNNING, [instance]).map((key) => keyTextOf(key));
}

export function pendingOn(database: Database, instance: number): Pending {
  const keys = [...new Set([instance, ...keysOf(database, RUNNING, [instance])])];
  const texts = fingerprintsOf(database, keys);
  return {
    kind: 'pending',
    fingerprints: Object.fromEntries(keys.map((key, index) => [keyTextOf(key), texts[index] ?? ''])),
  };
}

/** Returns what the instances wait for. It stops reading once it has more than `MAX_ITEMS_OF_STEP` wait states. */
export function waitStatesOf(
  database: Database,
  processInstanceKeys: readonly string[],
  access: Access,
): readonly WaitState[] {
  let waitStates: readonly WaitState[] = [];
  for (const processInstanceKey of processInstanceKeys) {
    if (waitStates.length > MAX_ITEMS_OF_STEP) break;
    waitStates = waitStates.concat(waitingReasons(database, { processInstanceKey }, access));
  }
  return waitStates;
}

export function keysOf(database: Database, sql: string, parameters: readonly SqlValue[]): readonly number[] {
  return database
    .prepare<{ key: number }>(sql)
    .all(...parameters)
    .map(({ key }) => key);
}

/** Returns the rows among `candidates` that the caller may read, oldest first. */
export function readableRows<Kind extends EntityKind>(
  database: Database,
  kind: Kind,
  candidates: string,
  parameters: readonly SqlValue[],
  access: Access,
): readonly RowOf<Kind>[] {
  const entity = ENTITIES[kind];
  const readable = matchingCondition(database, entity, { kind: 'all', filters: [] }, access);
  const sql = `SELECT key FROM ${entity.table} NOT INDEXED WHERE key IN (${candidates}) AND ${readable.sql}
    ORDER BY key LIMIT ${MAX_ITEMS_OF_STEP + 1}`;
  const keys = keysOf(database, sql, [...parameters, ...readable.parameters]);
  return rowsIn(textOfRows(database, entity, entity.fields, keys), entity.fields) as readonly RowOf<Kind>[];
}
