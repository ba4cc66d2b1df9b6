/** Reduces a copy of a single broker's read model to one partition, as a replica keeps it. */
import { rmSync } from 'node:fs';
import { keepOnlyOwnShare } from '../entities/batch-operations/projection.js';
import { TABLE_RULES } from '../entities/table-rules.js';
import { copyInto } from '../storage/copy.js';
import { withDatabase } from '../storage/open-database.js';
import { inTransaction } from '../storage/transaction.js';
import { recount } from './recount.js';

/**
 * Nobody else may have the file open.
 * @param target must not exist; the copy takes only the space that the partition needs
 */
export function copyPartition(file: string, partitionId: number, target: string): void {
  const whole = `${target}.whole`;
  copyFile(file, whole);
  keepOnlyPartition(whole, partitionId);
  copyFile(whole, target);
  rmSync(whole);
}

function copyFile(file: string, target: string): void {
  withDatabase(file, (database) => copyInto(database, target));
}

/** Nobody else may have the file open. */
export function keepOnlyPartition(file: string, partitionId: number): void {
  withDatabase(file, (database) =>
    inTransaction(database, () => {
      for (const [table, { partition }] of Object.entries(TABLE_RULES)) {
        if (partition !== null) database.exec(`DELETE FROM ${table} WHERE ${partition} <> ${partitionId}`);
      }
      recount(database);
      keepOnlyOwnShare(database, partitionId);
    }),
  );
}
