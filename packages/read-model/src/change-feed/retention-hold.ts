/** Keeps retention from removing the rows that the exporter of a change feed has yet to copy. */
import type { Database } from '../storage/sqlite.js';

export interface RetentionHold {
  /** Retention must keep the partition's process instances that ended after this log position. */
  readonly position: number;
  /** Retention must keep all rows of exported tables that ended at this time or later, in any partition. */
  readonly fromMs: number;
}

const HOLDS = `
  SELECT partition, fromPosition, iif(phase = 'FOLLOWING', (
    SELECT minMs FROM feedChanges c WHERE c.partition = f.partition ORDER BY untilPosition LIMIT 1), 0) AS fromMs
  FROM changeFeeds f WHERE phase <> 'OFF'`;

export function retentionHold(database: Database, partitionId: number): RetentionHold {
  const holds = database
    .prepare<{ partition: number; fromPosition: number; fromMs: number | null }>(HOLDS)
    .all();
  return {
    position:
      holds.find(({ partition }) => partition === partitionId)?.fromPosition ?? Number.MAX_SAFE_INTEGER,
    fromMs: Math.min(...holds.map(({ fromMs }) => fromMs ?? Infinity)),
  };
}
