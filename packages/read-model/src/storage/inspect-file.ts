/** Reads the file of a read model that nobody has open, whichever release has written it. */
import { hasOtherCaseFolding } from './case-folding.js';
import { checkWholeFile } from './integrity.js';
import type { PartitionRow } from './shared-rows.js';
import { openDatabase, openForReading } from './open-database.js';
import type { Database } from './sqlite.js';

/**
 * Checks the whole file. A file from another build of Node.js first gets its indexes rebuilt, as it would at a start.
 * @throws when SQLite finds a damaged page, or an index that differs from its table
 */
export function verifyReadModel(file: string): void {
  if (reading(file, hasOtherCaseFolding)) openDatabase(file).close();
  reading(file, checkWholeFile);
  // This read fails for an empty file, which SQLite's check would accept as a sound database.
  lastRecordIn(file, 1);
}

/**
 * Returns the last record of a partition in the file, or undefined if there is none.
 * @throws when the file cannot be read
 */
export function lastRecordIn(
  file: string,
  partitionId: number,
): Pick<PartitionRow, 'position' | 'recordTimeMs'> | undefined {
  return reading(file, (database) =>
    database.prepare<PartitionRow>('SELECT * FROM partitions WHERE id = ? AND position > 0').get(partitionId),
  );
}

function reading<Result>(file: string, read: (database: Database) => Result): Result {
  const database = openForReading(file);
  try {
    return read(database);
  } finally {
    database.close();
  }
}
