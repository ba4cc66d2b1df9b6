/** Finds and fills the gaps of a read model's file, on any thread. */
import { statSync } from 'node:fs';
import type { Runtime } from '@grevy/protocol';
import { Housekeeping } from '@grevy/runtime';
import { writtenChannel, type Written } from '../exporter/written.js';
import { MAX_UNWRITTEN_ROWS, RESTORING_STEP_SPACE_BYTES } from '../limits.js';
import { ANY_CHANGE, type Progress } from '../progress.js';
import { Projection } from '../projection/projection.js';
import { isDamage, markDamaged } from '../storage/damage.js';
import type { RequireSpace } from '../storage/free-space.js';
import { acceptGaps } from '../storage/history-gaps.js';
import { openDatabase } from '../storage/open-database.js';
import { restore, type Past } from './restore.js';

/**
 * The operations that detect and fill gaps in a read model. A gap is a range of a partition's log records that the read model has
 * missed.
 */
export interface Gaps {
  /**
   * Returns whether the read model has missed records that the partition's log no longer has.
   * @param firstPosition the position of the oldest record in the log
   */
  lacks(partitionId: number, firstPosition: number): Promise<boolean>;
  /**
   * Announces that the read model lacks the partition's records before `firstPosition`, so that its completeness can be compared
   * with that of other replicas. Nothing is written to the database file.
   */
  announce(partitionId: number, firstPosition: number): Promise<void>;
  /**
   * Fills the partition's gap from `past`. Call it before the read model's exporter opens for that partition. If the disk is
   * full, it throws, and can be called again later.
   */
  restore(partitionId: number, past: Past): Promise<void>;
  /**
   * Projects log records into the database file, as the read model's exporter would. That exporter must not be open, and the
   * records must follow directly on those that the file has.
   */
  catchUp(partitionId: number, records: Past['records']): Promise<void>;
  /** Records that an operator has accepted that the history in the partition's current gaps is lost. */
  acceptLoss(partitionId: number): Promise<Progress>;
}

/**
 * Returns the operations that detect and fill gaps in the history of a read model's database file.
 * @param file a file that `startReadModel` has opened
 */
export function gapsOf(file: string, runtime: Runtime, requireSpace?: RequireSpace): Gaps {
  return {
    lacks: (partitionId, firstPosition) =>
      withProjection(file, partitionId, (projection) => projection.lacks(firstPosition)),
    announce: (partitionId, firstPosition) =>
      withProjection(file, partitionId, ({ progress }) => {
        const { position: fromPosition, recordTimeMs: fromMs, gaps = [] } = progress;
        const until = { untilPosition: Math.max(fromPosition, firstPosition - 1), untilMs: runtime.now() };
        const gap = { fromPosition, fromMs, ...until, isAccepted: false };
        publish(file, { ...progress, completeSinceMs: until.untilMs, gaps: [...gaps, gap] });
      }),
    restore: (partitionId, past) =>
      withProjection(file, partitionId, async (projection) => {
        const purpose = `filling the gap in the history of partition ${partitionId}`;
        // Check that the disk has enough free space. The database file's growth is estimated from the size of the engine's state.
        // If the estimate is too low, later checks during the restore will notice the lack of space.
        const growthBytes = Math.max(0, (past.stateBytes ?? 0) - statSync(file).size);
        await requireSpace?.(growthBytes + RESTORING_STEP_SPACE_BYTES, purpose);
        // Announce that the history is incomplete before restoring begins, so that queries do not take a partly restored history
        // for complete.
        publish(file, { ...projection.progress, completeSinceMs: runtime.now() });
        await restore(projection, past, runtime.now(), async () => {
          await requireSpace?.(RESTORING_STEP_SPACE_BYTES, purpose);
          await Housekeeping.of(runtime).yieldToCommands();
        });
        publish(file, projection.progress);
      }),
    catchUp: (partitionId, records) =>
      withProjection(file, partitionId, async (projection) => {
        for await (const batch of records) {
          for (const record of batch) projection.apply(record);
          if (projection.unwritten >= MAX_UNWRITTEN_ROWS) projection.write();
        }
        projection.write();
      }),
    acceptLoss: (partitionId) =>
      withProjection(file, partitionId, (projection) => {
        acceptGaps(projection.tables.database, partitionId);
        return projection.progress;
      }),
  };
}

/**
 * Reads the projection progress from the read model's database file, and announces it to the threads that query the file. Call
 * this after the file was changed by something other than its exporter.
 */
export function publishProgress(file: string, partitionId: number): Promise<void> {
  return withProjection(file, partitionId, (projection) => publish(file, projection.progress));
}

function publish(file: string, progress: Progress): void {
  const channel = writtenChannel(file);
  const written: Written = {
    kind: 'written',
    progress,
    change: ANY_CHANGE,
    incidents: { named: [], count: 0 },
  };
  channel.postMessage(written);
  channel.close();
}

async function withProjection<Result>(
  file: string,
  partitionId: number,
  work: (projection: Projection) => Result | Promise<Result>,
): Promise<Result> {
  const database = openDatabase(file);
  try {
    return await work(new Projection(database, partitionId));
  } catch (error) {
    if (isDamage(error)) markDamaged(file);
    throw error;
  } finally {
    database.close();
  }
}
