/** The records of an open log, as exporters on the same thread read them. */
import { isTrimmed, type FollowedBatch, type LogCursor, type PartitionLog } from '@grevy/log';
import type { OpenRecordSource } from './record-source.js';

/**
 * Returns a record source that follows an open log.
 * @param passedPosition the position up to which records may be skipped if compaction has removed them, because the reader has
 * got their effects from another source
 */
export function followedRecords(log: PartitionLog, passedPosition = 0): OpenRecordSource {
  return async (from) => {
    const end = new AbortController();
    const follow = (start: LogCursor) => log.follow(start, end.signal)[Symbol.asyncIterator]();
    const start = await findOrOldest(log, from, passedPosition);
    let batches = follow(start);
    let lastPosition = start.position;
    let next: FollowedBatch | undefined;
    return {
      async next(committedPosition) {
        while (lastPosition < committedPosition) {
          try {
            next ??= (await batches.next()).value as FollowedBatch | undefined;
          } catch (error) {
            if (!isTrimmed(error)) throw error;
            const oldest = await findOrOldest(log, lastPosition + 1, passedPosition);
            batches = follow(oldest);
            lastPosition = Math.max(lastPosition, oldest.position);
            continue;
          }
          if (next === undefined || next.lastPosition > committedPosition) return undefined;
          const { payload } = next;
          lastPosition = next.lastPosition;
          next = undefined;
          // Skip the empty entry that each new leader writes at the start of its epoch.
          if (payload.length > 0) return payload;
        }
        return undefined;
      },
      async close() {
        end.abort();
        await batches.return?.();
      },
    };
  };
}

async function findOrOldest(
  log: PartitionLog,
  from: number | 'start',
  passedPosition: number,
): Promise<LogCursor> {
  try {
    return await log.find(from);
  } catch (error) {
    if (!isTrimmed(error)) throw error;
    const oldest = await log.find('start');
    if (oldest.position > passedPosition) throw error;
    return oldest;
  }
}
