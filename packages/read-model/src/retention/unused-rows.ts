/**
 * Removes the names and the deleted resources that no row refers to, by mark and sweep (ADR 125). Other threads write the file
 * meanwhile, and cache the ids of such rows, so a sweep has three phases:
 *   1. The first partition of the file marks the candidate rows, and then marks every partition.
 *   2. Each partition writes its rows, drops its cached ids and removes its own mark. Looking up an id unmarks that row.
 *   3. When no partition is marked, the rows that the file refers to are unmarked. The rows that are still marked are unused.
 */
import { retentionHold } from '../change-feed/retention-hold.js';
import { TABLE_RULES } from '../entities/table-rules.js';
import { ROWS_PER_CLEANUP, ROWS_PER_SWEEP } from '../limits.js';
import type { Projection } from '../projection/projection.js';
import type { Tables } from '../projection/tables.js';
import { primaryKeyOf } from '../storage/primary-key.js';
import type { SqlRow, SqlValue } from '../storage/sqlite.js';
import { inTransaction } from '../storage/transaction.js';
import type { Retention } from './remove-expired.js';
import type { Pass } from './sweep.js';
import type { UnusedRule } from './table-rule.js';

const RULES = Object.entries(TABLE_RULES).flatMap(([table, { unused }]) =>
  unused === undefined ? [] : [{ table, ...unused }],
);

export function* removeUnusedRows(projection: Projection, retention: Retention, nowMs: number): Pass {
  const { tables, partitionId } = projection;
  const { database, statements } = tables;
  if (statements.prepared('SELECT 1 FROM partitions WHERE id < ?').get(partitionId) !== undefined) return;
  yield* removeDeletedFiles(projection, retention, nowMs);
  database.exec('DELETE FROM sweepMarks');
  for (const { table, id, condition } of RULES) {
    const mark = (page: string) =>
      `INSERT INTO sweepMarks (tableName, marked) SELECT '${table}', ${id} FROM ${page} WHERE ${condition}`;
    yield* inPages(tables, table, '*', mark);
  }
  database.exec("INSERT INTO sweepMarks (tableName, marked) SELECT 'partitions', id FROM partitions");
  releaseIds(projection);
  while (hasMarks(tables, 'partitions')) yield 'waiting';
  for (const rule of RULES) {
    yield* unmarkReferenced(tables, rule.table, rule);
    while (hasMarks(tables, rule.table)) {
      inTransaction(database, () => removeMarked(tables, rule.table, rule));
      yield 'removed';
    }
  }
}

/**
 * Drops the row ids that the partition has cached, so that the cleanup of unused rows can continue. The projection must have
 * written all its changes.
 */
export function releaseIds({ tables, partitionId }: Projection): void {
  const { changes } = tables.statements
    .prepared("DELETE FROM sweepMarks WHERE tableName = 'partitions' AND marked = ?")
    .run(partitionId);
  if (changes > 0) tables.forgetIds();
}

/** Removes the BPMN, DMN and other files of deleted resources once their retention period has passed (ADR 125). */
function* removeDeletedFiles(
  { tables, partitionId }: Projection,
  { deletedResourcesMs = null }: Retention,
  nowMs: number,
): Pass {
  if (deletedResourcesMs === null) return;
  const { database, statements } = tables;
  const beforeMs = Math.min(nowMs - deletedResourcesMs, retentionHold(database, partitionId).fromMs);
  for (const { table } of RULES.filter(({ isResource }) => isResource)) {
    statements
      .prepared(
        `INSERT OR IGNORE INTO resourceDeletions (key, deletedMs) SELECT key, ? FROM ${table}
         WHERE isDeleted = 1 AND key NOT IN (SELECT definition FROM drainingDefinitions)`,
      )
      .run(nowMs);
    const remove = statements.prepared(`DELETE FROM resources WHERE key IN (
      SELECT key FROM resourceDeletions JOIN resources USING (key) JOIN ${table} USING (key)
      WHERE isDeleted = 1 AND deletedMs < ? LIMIT ${ROWS_PER_SWEEP})`);
    while (remove.run(beforeMs).changes > 0) yield 'removed';
  }
}

/**
 * Removes the deletion mark from the rows that are still referenced, as part of a mark-and-sweep cleanup. It first checks the
 * references that earlier sweeps have found. That usually avoids scanning a large table for references.
 */
function* unmarkReferenced(tables: Tables, table: string, { references = [] }: UnusedRule): Pass {
  const { database, statements } = tables;
  const ofTable = `tableName = '${table}'`;
  const stillRefers = references.map(([referring, column]) => {
    const isKnownRow = primaryKeyOf(database, referring).map(
      (key, index) => `${key} = referringKey ->> ${index}`,
    );
    return `referringTable = '${referring}'
      AND EXISTS (SELECT 1 FROM ${referring} WHERE ${isKnownRow.join(' AND ')} AND ${column} = marked)`;
  });
  if (stillRefers.length === 0) return;
  database.exec(`DELETE FROM sweepReferences WHERE ${ofTable} AND NOT (${stillRefers.join(' OR ')})`);
  const unmark = statements.prepared(
    `DELETE FROM sweepMarks WHERE ${ofTable} AND marked IN (SELECT marked FROM sweepReferences WHERE ${ofTable})`,
  );
  unmark.run();
  for (const [referring, column] of references) {
    const key = primaryKeyOf(database, referring).join();
    const note = (page: string) =>
      `INSERT OR REPLACE INTO sweepReferences (tableName, marked, referringTable, referringKey)
       SELECT '${table}', referred, '${referring}', json_array(${key}) FROM ${page}
       WHERE referred IN (SELECT marked FROM sweepMarks WHERE ${ofTable}) GROUP BY referred`;
    const pages = inPages(tables, referring, `${column} AS referred, ${key}`, note);
    while (hasMarks(tables, table) && pages.next().done !== true) {
      unmark.run();
      yield 'read';
    }
  }
}

function removeMarked(
  { statements }: Tables,
  table: string,
  { id, condition, isResource }: UnusedRule,
): void {
  const page = `SELECT marked FROM sweepMarks WHERE tableName = '${table}' ORDER BY marked LIMIT ${ROWS_PER_SWEEP}`;
  const removed = statements
    .prepared<{ id: number }>(
      `DELETE FROM ${table} WHERE ${id} IN (${page}) AND ${condition} RETURNING ${id} AS id`,
    )
    .all();
  statements.prepared(`DELETE FROM sweepMarks WHERE tableName = '${table}' AND marked IN (${page})`).run();
  if (isResource !== true) return;
  const keys = JSON.stringify(removed.map((row) => row.id));
  for (const [part, { resourceKey, ownerKey = resourceKey }] of Object.entries(TABLE_RULES)) {
    if (ownerKey !== undefined)
      statements
        .prepared(`DELETE FROM ${part} WHERE ${ownerKey} IN (SELECT value FROM json_each(?))`)
        .run(keys);
  }
}

function hasMarks({ statements }: Tables, table: string): boolean {
  return statements.prepared('SELECT 1 FROM sweepMarks WHERE tableName = ?').get(table) !== undefined;
}

/** Runs a statement for each page of a table. `sqlOf` gets the page as a subquery that has the name of the table. */
function* inPages(
  { database, statements }: Tables,
  table: string,
  columns: string,
  sqlOf: (page: string) => string,
): Pass {
  const keyColumns = primaryKeyOf(database, table);
  const key = keyColumns.join(', ');
  const rest = `FROM ${table} WHERE (${key}) >= (${keyColumns.map(() => '?').join(', ')}) ORDER BY ${key}`;
  const statement = statements.prepared(
    sqlOf(`(SELECT ${columns} ${rest} LIMIT ${ROWS_PER_CLEANUP}) ${table}`),
  );
  const next = statements.prepared<SqlRow>(`SELECT ${key} ${rest} LIMIT 1 OFFSET ${ROWS_PER_CLEANUP}`);
  let from: readonly SqlValue[] = keyColumns.map(() => Number.MIN_SAFE_INTEGER);
  while (from.length > 0) {
    // This read only warms the cache, so that the rows are not loaded from the disk while the write lock is held.
    next.get(...from);
    // The two statements process one page and find where the next page begins. They share a transaction, because deleting a row
    // between them would shift that beginning, and rows would be skipped.
    from = inTransaction(database, () => {
      statement.run(...from);
      return Object.values(next.get(...from) ?? {});
    });
    yield 'read';
  }
}
