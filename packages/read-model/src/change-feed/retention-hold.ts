/** Keeps retention from removing the rows that the exporter of a change feed has yet to copy. */
import type { Database } from '../storage/sqlite.js';

export interface RetentionHold {
  /** The partition keeps the process instances that have ended after this position. */
  readonly position: number;
  /** The file keeps all exported rows that ended at this time or later. */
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
