/** Brings the read model of a partition over a gap in its records. */
import type { AnyRecord } from '@grevy/protocol';
import { ALL_ENTITIES } from '../entities/entities.js';
import { MAX_UNWRITTEN_ROWS } from '../limits.js';
import { deleteHistory } from '../projection/history-deletion.js';
import type { Projection } from '../projection/projection.js';
import { Restoration } from './restoration.js';
import type { RunningState } from './running-state.js';

export interface Past {
  /** The records that the log still has, up to the position of `running`. */
  readonly records: AsyncIterable<readonly AnyRecord[]>;
  readonly running: RunningState;
}

export async function restore(
  projection: Projection,
  { records, running }: Past,
  nowMs: number,
): Promise<void> {
  // The gap may have had a purge.
  if (running.purge !== undefined) projection.purge(running.purge);
  const restoration = new Restoration(projection, running, nowMs);
  restoreEntities(restoration, { areDeployed: true });
  let isBegun = false;
  for await (const batch of records) {
    for (const record of batch) {
      if (record.position > running.position) break;
      if (!isBegun) projection.beginRestoring(record, running.purge?.commandPosition);
      isBegun = true;
      if (isPurged(record, running)) continue;
      projection.apply(record);
      if (projection.unwritten >= MAX_UNWRITTEN_ROWS) projection.write();
    }
  }
  const next = { position: running.position + 1, timestamp: nowMs };
  if (!isBegun) projection.beginRestoring(next, running.purge?.commandPosition);
  restoreEntities(restoration, { areDeployed: false });
  // After this write, the instances that have ended in the gap are in the file and can be deleted.
  projection.write();
  for (const deletion of running.historyDeletions) {
    deleteHistory(projection.tables, deletion);
    if (projection.unwritten >= MAX_UNWRITTEN_ROWS) projection.write();
  }
  projection.endRestoring(running.position);
  projection.write();
}

function restoreEntities(restoration: Restoration, { areDeployed }: { readonly areDeployed: boolean }): void {
  for (const { restoring } of ALL_ENTITIES) {
    const { fromState, isDeployed = false } = restoring;
    if (isDeployed === areDeployed && typeof fromState === 'function') fromState(restoration);
  }
}

function isPurged({ position, sourceRecordPosition }: AnyRecord, { purge }: RunningState): boolean {
  const commandPosition = sourceRecordPosition >= 0 ? sourceRecordPosition : position;
  return commandPosition < (purge?.commandPosition ?? 0);
}
