/** Rebuilds the read model of a partition after it has missed records that the log no longer has. */
import type { AnyRecord } from '@grevy/protocol';
import { ALL_ENTITIES } from '../entities/entities.js';
import { deleteHistory } from '../projection/history-deletion.js';
import type { Projection } from '../projection/projection.js';
import { Restoration } from './restoration.js';
import type { RunningState } from './running-state.js';

export interface Past {
  /** The records that are still in the log, up to the position at which the engine's state in `running` was captured. */
  readonly records: AsyncIterable<readonly AnyRecord[]>;
  readonly running: RunningState;
  /** The size in bytes of the checkpoint from which the engine's state in `running` was read. */
  readonly stateBytes?: number | undefined;
}

export async function restore(
  projection: Projection,
  { records, running }: Past,
  nowMs: number,
  yieldThread = (): Promise<void> => Promise.resolve(),
): Promise<void> {
  // Apply the engine's last purge first, because it may have happened during the period that the read model has missed.
  if (running.purge !== undefined) projection.purge(running.purge);
  const restoration = new Restoration(projection, running, nowMs, yieldThread);
  await restoreEntities(restoration, { areDeployed: true });
  let isBegun = false;
  for await (const batch of records) {
    await restoration.each(batch, (record) => {
      if (record.position > running.position) return;
      if (!isBegun) projection.beginRestoring(record, running.purge?.commandPosition);
      isBegun = true;
      if (!isPurged(record, running)) projection.apply(record);
    });
  }
  const next = { position: running.position + 1, timestamp: nowMs };
  if (!isBegun) projection.beginRestoring(next, running.purge?.commandPosition);
  await restoreEntities(restoration, { areDeployed: false });
  // The restored rows are written to the database first. The deletions below work on the database, and must find the instances
  // that ended while the read model was missing records.
  projection.write();
  await restoration.each(running.historyDeletions, (deletion) => deleteHistory(projection.tables, deletion));
  projection.endRestoring(running.position);
  projection.write();
}

async function restoreEntities(
  restoration: Restoration,
  { areDeployed }: { readonly areDeployed: boolean },
): Promise<void> {
  for (const { restoring } of ALL_ENTITIES) {
    const { fromState, isDeployed = false } = restoring;
    if (isDeployed === areDeployed && typeof fromState === 'function') await fromState(restoration);
  }
}

function isPurged({ position, sourceRecordPosition }: AnyRecord, { purge }: RunningState): boolean {
  const commandPosition = sourceRecordPosition >= 0 ? sourceRecordPosition : position;
  return commandPosition < (purge?.commandPosition ?? 0);
}
