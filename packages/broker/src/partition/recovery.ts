/** Recovers a partition's state from the newest checkpoint and the events after it, and becomes the log's writer. */
import type { EngineState, Engine } from '@grevy/engine';
import { LogError, type LeaderInfo, type LogCursor, type LogWriter, type PartitionLog } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import type { Checkpoints } from '@grevy/store';
import { FROM_THE_BEGINNING, Replay, type ReplayStart } from '../core/replay.js';
import { LEADERSHIP_TIMEOUT_MS } from '../limits.js';
import { readCheckpointMetadata } from './checkpoint-metadata.js';

export interface RecoveryOptions {
  readonly log: PartitionLog;
  /** The end of the log, if it is known. The log is then not read if the newest checkpoint covers all of it. */
  readonly logEnd?: LogCursor | undefined;
  readonly checkpoints: Checkpoints | undefined;
  /** The identity under which this broker becomes the log's writer. */
  readonly leader: LeaderInfo;
  readonly runtime: Pick<Runtime, 'monotonicMs'>;
}

export interface Recovered {
  /** The replay, which has applied the whole log and can become the leader. */
  readonly replay: Replay;
  readonly writer: LogWriter;
  /** The positions of the newest checkpoint, or the start of the log if there is none. */
  readonly checkpoint: ReplayStart;
  /** The replay time of each batch of the log. */
  readonly batchDurationsMs: readonly number[];
  /** Resolves when the checkpoint that a follower was taking has ended. */
  readonly checkpointTaken?: Promise<void> | undefined;
}

/**
 * Loads the newest checkpoint, replays the log and becomes the log's writer.
 * @throws {LogError} CORRUPT if the log does not reach back to the checkpoint, LOST if the log ends before the checkpoint, FENCED
 * if another broker leads or the log cannot be reached
 */
export async function recover(engine: Engine, options: RecoveryOptions): Promise<Recovered> {
  const { log, checkpoints, leader, runtime } = options;
  const checkpoint =
    checkpoints === undefined ? FROM_THE_BEGINNING : loadCheckpoint(engine.state, checkpoints);
  const replay = new Replay(engine, checkpoint);
  const batchDurationsMs: number[] = [];
  let at = await firstCursor(options, checkpoint.lastProcessedPosition);
  for (;;) {
    const leadership = await log.lead(at, leader, LEADERSHIP_TIMEOUT_MS);
    if (leadership.kind === 'leading') {
      if (leadership.at.position < replay.position)
        throw lostTail(log.partitionId, leadership.at, checkpoint);
      return { replay, writer: leadership.writer, checkpoint, batchDurationsMs };
    }
    if (leadership.kind !== 'behind') {
      const reason = leadership.kind === 'fenced' ? 'another broker leads it' : leadership.reason;
      throw new LogError('FENCED', `Partition ${log.partitionId} cannot write its log: ${reason}.`);
    }
    for await (const batch of log.follow(at, new AbortController().signal)) {
      const startedAt = runtime.monotonicMs();
      replay.apply(batch);
      batchDurationsMs.push(runtime.monotonicMs() - startedAt);
      at = batch.cursor;
      if (at.entry >= leadership.lastEntry) break;
    }
  }
}

/** Loads the newest checkpoint into an empty state. All entities are read only if the indexes have to be built. */
export function loadCheckpoint(state: EngineState, checkpoints: Checkpoints): ReplayStart {
  const { position } = checkpoints;
  if (position === 0) return FROM_THE_BEGINNING;
  for (const table of state.tables.restore(checkpoints.tables)) {
    for (const [key, bytes] of checkpoints.scan(table)) state.tables.load(table, key, bytes);
  }
  if (!state.tables.hasUnstoredIndexes) checkpoints.verifyIfSmall?.();
  const { keyCounter, lastProcessedPosition } = readCheckpointMetadata(checkpoints.metadata);
  state.keys.restore(keyCounter);
  return { position, lastProcessedPosition };
}

/** Returns the first log position that a recovery from the newest checkpoint needs to read. */
export function neededPosition({ position, metadata }: Checkpoints): number {
  return position === 0 ? 1 : readCheckpointMetadata(metadata).lastProcessedPosition + 1;
}

/**
 * Returns the log cursor from which recovery reads: just before the first command that was still unprocessed at the checkpoint.
 * That may be earlier than the checkpoint's own position.
 */
export async function firstCursor(
  { log, logEnd }: Pick<RecoveryOptions, 'log' | 'logEnd'>,
  lastProcessedPosition: number,
): Promise<LogCursor> {
  if (logEnd?.position === lastProcessedPosition) return logEnd;
  try {
    return await log.find(lastProcessedPosition + 1);
  } catch (error) {
    if (!(error instanceof LogError) || error.code !== 'TRIMMED') throw error;
    const { position } = await log.find('start');
    throw gap(log.partitionId, position + 1, lastProcessedPosition);
  }
}

/**
 * Builds the error for a log that was compacted up to a checkpoint that no longer exists. Replaying the remaining records would
 * give a wrong state.
 */
function gap(partitionId: number, firstPosition: number, lastProcessedPosition: number): LogError {
  const checkpoint =
    lastProcessedPosition === 0
      ? 'there is no checkpoint'
      : `the checkpoint ends at ${lastProcessedPosition}`;
  return new LogError(
    'CORRUPT',
    `The log of partition ${partitionId} begins at position ${firstPosition}, but ${checkpoint}: the state cannot be ` +
      'rebuilt. Restore the data directory from a backup.',
  );
}

function lostTail(partitionId: number, { position }: LogCursor, checkpoint: ReplayStart): LogError {
  return new LogError(
    'LOST',
    `The log of partition ${partitionId} ends at position ${position}, but the checkpoint has everything up to ` +
      `${checkpoint.position}: acknowledged records are missing. Restore the data directory from a backup.`,
  );
}
