/** Replays a partition as a restart would, to prove that its state can be recovered and to find its last key and position. */
import { DEFAULT_LIMITS, NO_JOB_STREAMS } from '@grevy/engine';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { Checkpoints } from '@grevy/store';
import { Replay, type ReplayedBatch } from '../core/replay.js';
import { Checkpointing } from '../partition/checkpointing.js';
import { newPartitionEngine } from '../partition/partition-engine.js';
import { loadCheckpoint } from '../partition/recovery.js';

export interface PartitionEnd {
  readonly partitionId: number;
  /** The position of the last record. */
  readonly position: number;
  /** The value of the partition's key counter when it generated its last key. */
  readonly keyCounter: number;
}

/** Placeholder values. The engine requires these settings, but applying events does not use them. */
const UNUSED_SETTINGS = {
  partitionCount: 1,
  brokerVersion: '',
  limits: DEFAULT_LIMITS,
  jobStreams: NO_JOB_STREAMS,
  zone: 'UTC',
  random: () => 0,
};

/** The checkpoint callbacks for a replay. They do nothing, because the replayed log is already durable and is not compacted. */
const FINISHED_LOG = { whenConfirmed: () => Promise.resolve(), onCommitted: () => Promise.resolve() };

/**
 * Replays a whole log, with a checkpoint whenever the state outgrows its memory budget, so that the log may have any length.
 * @param requireSpace rejects unless the disk of the checkpoints has the given number of bytes free
 * @throws when a record is missing, or cannot be read or applied
 */
export async function replayToEnd(
  partitionId: number,
  checkpoints: Checkpoints,
  batches: AsyncIterable<ReplayedBatch>,
  requireSpace?: (bytes: number, purpose: string) => Promise<void>,
): Promise<PartitionEnd> {
  const { engine } = newPartitionEngine({ checkpoints, environment: { ...UNUSED_SETTINGS, partitionId } });
  const replay = new Replay(engine, loadCheckpoint(engine.state, checkpoints));
  const checkpointing = new Checkpointing(engine.state, checkpoints, SYSTEM_RUNTIME, FINISHED_LOG);
  const { tables } = engine.state;
  let limitBytes = tables.budgetBytes;
  for await (const batch of batches) {
    if (batch.firstPosition > replay.position + 1)
      throw new Error(`The log of partition ${partitionId} lacks position ${replay.position + 1}.`);
    replay.apply(batch);
    const isDue = tables.hotBytes > limitBytes || checkpoints.wantsCheckpoint === true;
    // The first batches may precede the checkpoint and leave the replay's position unchanged. No new checkpoint is needed in that
    // case.
    if (!isDue || replay.position === checkpoints.position) continue;
    await requireSpace?.(tables.hotBytes, `the state of partition ${partitionId}`);
    await checkpointing.take({
      position: replay.position,
      lastProcessedPosition: replay.lastProcessedPosition,
    });
    // Part of the state cannot be evicted from memory, and that part alone may exceed the memory budget. In that case the
    // threshold for the next checkpoint is raised, because it would otherwise be due immediately.
    limitBytes = Math.max(tables.budgetBytes, tables.hotBytes + tables.budgetBytes / 2);
  }
  return { partitionId, position: replay.position, keyCounter: engine.state.keys.counter };
}
