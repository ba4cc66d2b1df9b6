/** Reads the file of a read model that nobody has open, whichever release has written it. */
import { checkWholeFile } from './integrity.js';
import type { PartitionRow } from './shared-rows.js';
import { openForReading } from './open-database.js';
import type { Database } from './sqlite.js';

/** @throws when SQLite finds a damaged page, or an index that differs from its table */
export function verifyReadModel(file: string): void {
  reading(file, checkWholeFile);
  // SQLite takes an empty file for a sound database.
  lastRecordIn(file, 1);
}

/** Undefined when the file has no record of the partition. @throws when it cannot be read */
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
