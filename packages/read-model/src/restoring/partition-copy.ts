/**
 * Turns a copy of a single broker's read model, which holds all partitions, into the read model of one partition, as a replica in
 * a cluster needs it.
 */
import { keepOnlyOwnShare } from '../entities/batch-operations/projection.js';
import { TABLE_RULES } from '../entities/table-rules.js';
import { ROWS_PER_CLEANUP } from '../limits.js';
import { withDatabase } from '../storage/open-database.js';
import { pragma } from '../storage/pragma.js';
import { primaryKeyOf } from '../storage/primary-key.js';
import type { Database, SqlRow, SqlValue } from '../storage/sqlite.js';
import { inTransaction } from '../storage/transaction.js';
import { recount } from './recount.js';

/**
 * Removes all other partitions. The file must not be open elsewhere, and is unusable if this is interrupted.
 * @returns the bytes of the pages that are still in use
 */
export function keepOnlyPartition(file: string, partitionId: number): number {
  return withDatabase(file, (database) => {
    for (const [table, { partition }] of Object.entries(TABLE_RULES)) {
      if (partition !== null) deleteInSteps(database, table, `${partition} <> ${partitionId}`);
    }
    inTransaction(database, () => {
      recount(database);
      keepOnlyOwnShare(database, partitionId);
    });
    // The write-ahead log is checkpointed, because the file may be transferred without it.
    database.exec('PRAGMA wal_checkpoint(TRUNCATE)');
    return (
      (pragma(database, 'page_count') - pragma(database, 'freelist_count')) * pragma(database, 'page_size')
    );
  });
}

/** Deletes rows in several transactions, because a single one would make the write-ahead log as large as the file. */
function deleteInSteps(database: Database, table: string, condition: string): void {
  const key = primaryKeyOf(database, table);
  const keyIs = (operator: string, values: readonly SqlValue[]): string =>
    values.length === 0 ? 'true' : `(${key.join()}) ${operator} (${key.map(() => '?').join()})`;
  let after: readonly SqlValue[] = [];
  do {
    const row = database
      .prepare<SqlRow>(
        `SELECT ${key.join()} FROM ${table} WHERE ${keyIs('>', after)} ORDER BY ${key.join()} LIMIT 1 OFFSET ${ROWS_PER_CLEANUP}`,
      )
      .get(...after);
    const last = Object.values(row ?? {});
    database
      .prepare(`DELETE FROM ${table} WHERE ${keyIs('>', after)} AND ${keyIs('<=', last)} AND ${condition}`)
      .run(...after, ...last);
    after = last;
  } while (after.length > 0);
}
