/**
 * Checks that the replicas of a partition build the same read model from the log. The first replica projects the log in one pass,
 * like a rebuilt read model. The others write and drop their caches at each checkpoint of their broker, and are restarted at the
 * middle checkpoint.
 */
import { keyToText, type AnyRecord } from '@grevy/protocol';
import {
  INDEX_TABLES,
  indexContent,
  openDatabase,
  Projection,
  VARIABLE_TABLES,
  type Database,
} from '@grevy/read-model';

/**
 * The tables that may legitimately differ between replicas. `actors` lacks a variable's author if a replica was interrupted
 * between the command and its event. The sweep tables belong to the cleanup, which each replica runs on its own schedule. A
 * replica ends a block of values when it writes, so the index of values is compared by its content.
 */
const UNCOMPARED_TABLES = ['actors', 'partitions', 'sweepMarks', 'sweepReferences', ...INDEX_TABLES];
const UNCOMPARED_COLUMNS = ['releasedMs', 'actor', 'job'];

/**
 * Builds and compares the read models of a partition's replicas, and returns the number of deleted instances that it verified as
 * gone.
 * @param interruptions for each replica, the ascending positions at which it writes its changes
 * @throws {Error} if the read models differ, or if deleted history remains
 */
export function compareHistories(
  partitionId: number,
  records: readonly AnyRecord[],
  interruptions: readonly (readonly number[])[],
): number {
  const deleted = records.flatMap(({ recordType, valueType, value }) =>
    recordType === 'EVENT' && valueType === 'HISTORY_DELETION' ? [value.resourceKey] : [],
  );
  const [expected, ...replicas] = interruptions.map((positions, nodeId) => {
    const database = openDatabase(':memory:');
    try {
      project(database, partitionId, records, nodeId === 0 ? [] : positions);
      for (const key of deleted) {
        if (hasHistoryOf(database, key))
          throw new Error(`The deleted instance ${keyToText(key)} has history.`);
      }
      if (database.prepare('SELECT 1 FROM batchOperations WHERE endedMs IS NULL').get() !== undefined) {
        throw new Error(
          `A read model of partition ${partitionId} shows a batch operation that has not ended.`,
        );
      }
      return tablesOf(database);
    } finally {
      database.close();
    }
  });
  for (const [index, tables] of replicas.entries()) {
    for (const [table, rows] of tables) {
      if (rows === expected?.get(table)) continue;
      throw new Error(
        `The history of partition ${partitionId} on broker ${index + 1} differs in table ${table}.`,
      );
    }
  }
  return new Set(deleted).size;
}

function project(
  database: Database,
  partitionId: number,
  records: readonly AnyRecord[],
  interruptions: readonly number[],
): void {
  const positions = new Set(interruptions);
  const restartPosition = interruptions[Math.floor(interruptions.length / 2)];
  let projection = new Projection(database, partitionId);
  for (const record of records) {
    projection.apply(record);
    if (!positions.has(record.position)) continue;
    projection.write(0);
    if (record.position === restartPosition) projection = new Projection(database, partitionId);
  }
  projection.write();
}

function hasHistoryOf(database: Database, processInstanceKey: number): boolean {
  const parts = [...VARIABLE_TABLES, 'elementInstances', 'jobs'].map(
    (table) => `SELECT 1 FROM ${table} WHERE instance = ?1`,
  );
  const rows = ['SELECT 1 FROM processInstances WHERE key = ?1', ...parts].join(' UNION ALL ');
  return database.prepare(rows).get(processInstanceKey) !== undefined;
}

/**
 * Returns the rows of each table as text. Counters with the value zero are omitted, because they equal counters that were never
 * written.
 */
export function tablesOf(database: Database): ReadonlyMap<string, string> {
  const names = database
    .prepare<{ name: string }>("SELECT name FROM sqlite_schema WHERE type = 'table'")
    .all();
  const compared = names.map(({ name }) => name).filter((name) => !UNCOMPARED_TABLES.includes(name));
  const withoutUncompared = (column: string, value: unknown) =>
    UNCOMPARED_COLUMNS.includes(column) ? undefined : value;
  const tables = new Map(
    compared.map((name) => {
      const rows = database.prepare<{ n?: number }>(`SELECT * FROM ${name}`).all();
      const texts = rows.filter(({ n }) => n !== 0).map((row) => JSON.stringify(row, withoutUncompared));
      return [name, texts.sort().join('\n')];
    }),
  );
  return tables.set('the index of values', indexContent(database).join('\n'));
}
