/**
 * Brings a partition's state back, the newest checkpoint and then the events of the log after it, and becomes the log's
 * writer.
 */
import type { EngineState, Engine } from '@grevy/engine';
import { LogError, type LeaderInfo, type LogCursor, type LogWriter, type PartitionLog } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import type { Checkpoints } from '@grevy/store';
import { FROM_THE_BEGINNING, Replay, type ReplayStart } from '../core/replay.js';
import { LEADERSHIP_TIMEOUT_MS } from '../limits.js';
import { readCheckpointMetadata } from './checkpoint-metadata.js';

export interface RecoveryOptions {
  readonly log: PartitionLog;
  /** Where the log ends, if it is known: spares reading it when the newest checkpoint has all of it. */
  readonly logEnd?: LogCursor | undefined;
  readonly checkpoints: Checkpoints | undefined;
  /** Who the log is told to be its writer. */
  readonly leader: LeaderInfo;
  readonly runtime: Pick<Runtime, 'monotonicMs'>;
}

export interface Recovered {
  /** Has applied the whole log, and may take over. */
  readonly replay: Replay;
  readonly writer: LogWriter;
  /** What the newest checkpoint had; from the beginning without one. */
  readonly checkpoint: ReplayStart;
  /** How long each batch of the log has taken. */
  readonly batchDurationsMs: readonly number[];
  /** Resolves when the checkpoint that a follower was taking has ended. */
  readonly checkpointTaken?: Promise<void> | undefined;
}

/**
 * @throws {LogError} CORRUPT when the log does not go back to the checkpoint, LOST when it ends before it, FENCED when
 * somebody else leads or the log cannot be reached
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

/** Lets an empty state continue from the newest checkpoint. It reads all entities only if it has to build the indexes. */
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

/** Position of the first record that a start with the newest checkpoint reads. */
export function neededPosition({ position, metadata }: Checkpoints): number {
  return position === 0 ? 1 : readCheckpointMetadata(metadata).lastProcessedPosition + 1;
}

/** Before the first command that was not yet processed when the checkpoint was taken; it may lie before the checkpoint. */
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

/** The log was compacted up to a checkpoint, and that one is gone: what remains would give another state. */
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
