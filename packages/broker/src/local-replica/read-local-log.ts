/** Reads a partition's log files for a backup. The log must not be compacted meanwhile. */
import { LocalLogReader, type LogBatch } from '@grevy/log';
import type { PartitionDirectories } from '../data-directory/data-directory.js';

/**
 * Yields the batches in a partition's log files, up to a position.
 * @throws Error if the log is kept in memory
 */
export async function* readLocalLog(
  directories: PartitionDirectories | undefined,
  lastPosition: number,
): AsyncGenerator<LogBatch> {
  if (directories === undefined) throw new Error('An ephemeral server cannot take backups.');
  const reader = await LocalLogReader.open({ directory: directories.log }, 'start');
  try {
    for (;;) {
      const batch = await reader.next(lastPosition);
      if (batch === undefined) return;
      yield batch;
    }
  } finally {
    await reader.close();
  }
}
