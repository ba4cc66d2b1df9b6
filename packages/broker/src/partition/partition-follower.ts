/**
 * A partition that another broker leads: its state follows the log, and goes on from there when this broker is to lead.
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
   * Begins with the newest checkpoint.
   * @throws {LogError} CORRUPT when the log does not go back to it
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
    // What is followed is durable.
    const whenConfirmed = () => Promise.resolve();
    this.#checkpoints = new CheckpointSchedule({ ...options, checkpoints, core, whenConfirmed }, start);
  }

  /** Behind the last batch that was applied. */
  get cursor(): LogCursor {
    return this.#cursor;
  }

  /** Position of the last record that is in the state. */
  get position(): number {
    return this.replay.position;
  }

  /** The newest checkpoint, undefined before the first one. */
  get checkpointStatus(): CheckpointStatus | undefined {
    return this.#checkpoints?.newest;
  }

  get clock(): ClockSetting {
    return this.replay.engine.state.clock.setting;
  }

  /** While a checkpoint is behind, a promise that the next batch has to wait for. */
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

  /** Starts processing. Everything before the writer's mark must have been applied; nothing more can be. */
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

  /** Takes a last checkpoint, so that the next start reads little. Nothing more can be applied. */
  async close(): Promise<void> {
    await this.#checkpoints?.takeUnasked();
    await this.abandon();
  }

  /** Takes no checkpoint of the state any more. Resolves when none is being written. */
  async abandon(): Promise<void> {
    await this.#checkpoints?.abandon();
  }
}
