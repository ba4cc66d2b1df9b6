/** Reads an existing range of a log. */
import type { LogBatch, LogCursor, PartitionLog } from './partition-log.js';

/**
 * Yields the batches with records after a cursor, up to the batch that contains a position.
 * @throws {LogError} TRIMMED
 */
export async function* readLog(
  log: PartitionLog,
  from: LogCursor,
  lastPosition: number,
): AsyncGenerator<LogBatch> {
  if (from.position >= lastPosition) return;
  const end = new AbortController();
  try {
    for await (const batch of log.follow(from, end.signal)) {
      if (batch.payload.length > 0) yield batch;
      if (batch.lastPosition >= lastPosition) return;
    }
  } finally {
    end.abort();
  }
}
