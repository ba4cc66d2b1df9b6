/**
 * A follower of a partition. It replays the log into its state, and continues with that state when this broker becomes the
 * leader.
 */
import type { FollowedBatch, LogCursor, LogWriter } from '@grevy/log';
import type { CheckpointStatus } from '@grevy/management';
import type { ClockSetting } from '@grevy/protocol';
import { FROM_THE_BEGINNING, Replay, type ReplayStart } from '../core/replay.js';
import { CheckpointSchedule } from './checkpoint-schedule.js';
import type { ColdEntities } from './cold-entities.js';
import { newPartitionEngine } from './partition-engine.js';
import { Partition, type PartitionOptions } from './partition.js';
import { firstCursor, loadCheckpoint } from './recovery.js';

export class PartitionFollower {
  #cursor: LogCursor;
  readonly #checkpoints: CheckpointSchedule | undefined;

  /**
   * Loads the state from the newest checkpoint.
   * @throws {LogError} CORRUPT if the log does not reach back to that checkpoint
   */
  static async load(options: PartitionOptions): Promise<PartitionFollower> {
    const { engine, coldEntities } = newPartitionEngine(options);
    const { checkpoints } = options;
    const checkpoint =
      checkpoints === undefined ? FROM_THE_BEGINNING : loadCheckpoint(engine.state, checkpoints);
    const cursor = await firstCursor(options, checkpoint.lastProcessedPosition);
    return new PartitionFollower(options, new Replay(engine, checkpoint), checkpoint, coldEntities, cursor);
  }

  private constructor(
    private readonly options: PartitionOptions,
    private readonly replay: Replay,
    private readonly start: ReplayStart,
    private readonly coldEntities: ColdEntities | undefined,
    cursor: LogCursor,
  ) {
    this.#cursor = cursor;
    const { checkpoints } = options;
    if (checkpoints === undefined) return;
    const core = {
      engine: replay.engine,
      get lastPosition() {
        return replay.position;
      },
      get lastProcessedPosition() {
        return replay.lastProcessedPosition;
      },
    };
    // A follower reads only records that are already durable, so a checkpoint need not wait for their confirmation.
    const whenConfirmed = () => Promise.resolve();
    this.#checkpoints = new CheckpointSchedule({ ...options, checkpoints, core, whenConfirmed }, start);
  }

  /** The log cursor after the last batch that was applied. */
  get cursor(): LogCursor {
    return this.#cursor;
  }

  /** Position of the last record that is in the state. */
  get position(): number {
    return this.replay.position;
  }

  /** The status of the newest checkpoint, or undefined before the first checkpoint. */
  get checkpointStatus(): CheckpointStatus | undefined {
    return this.#checkpoints?.newest;
  }

  get clock(): ClockSetting {
    return this.replay.engine.state.clock.value;
  }

  /**
   * Undefined normally. While the state changes faster than checkpoints are written, this is a promise that the caller must await
   * before it applies the next batch.
   */
  get backPressure(): Promise<void> | undefined {
    return this.#checkpoints?.isBehind === true ? this.#checkpoints.settled() : undefined;
  }

  apply(batch: FollowedBatch): void {
    this.replay.apply(batch);
    this.#cursor = batch.cursor;
    this.#checkpoints?.appended(batch);
  }

  /** Takes a checkpoint of the state as it is now. @throws when it could not be written */
  async checkpoint(): Promise<void> {
    await this.#checkpoints?.take();
  }

  /**
   * Becomes the leader and starts processing. All batches before the writer's initial entry must have been applied, and no more
   * may be applied afterwards.
   */
  lead(writer: LogWriter): Partition {
    const { options, replay, coldEntities } = this;
    const newest = this.#checkpoints?.newest;
    const checkpoint =
      newest === undefined
        ? this.start
        : { position: newest.position, lastProcessedPosition: newest.processedPosition };
    const checkpointTaken = this.abandon();
    const recovered = { replay, writer, checkpoint, checkpointTaken, batchDurationsMs: [] };
    return Partition.lead(options, coldEntities, recovered);
  }

  /** Takes a last checkpoint, so that the next start replays little. No batch may be applied afterwards. */
  async close(): Promise<void> {
    await this.#checkpoints?.takeUnasked();
    await this.abandon();
  }

  /** Stops taking checkpoints, and resolves when any running checkpoint has ended. */
  async abandon(): Promise<void> {
    await this.#checkpoints?.abandon();
  }
}
