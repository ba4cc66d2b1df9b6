/** Decides when a partition takes checkpoints, and compacts its log after each checkpoint (ADR 4). */
import type { Engine } from '@grevy/engine';
import type { CheckpointStatus } from '@grevy/management';
import { LogError, type AppendRequest, type LeaderInfo, type PartitionLog } from '@grevy/log';
import { InvariantError, type Runtime, type Timer } from '@grevy/protocol';
import { staggerMs } from '@grevy/runtime';
import type { Checkpoints } from '@grevy/store';
import type { ReplayStart } from '../core/replay.js';
import {
  CHECKPOINT_PERIOD_MS,
  COMPACTION_POINT_DELAY_MS,
  MAX_GROWTH_DURING_CHECKPOINT_BYTES,
  MAX_GROWTH_DURING_REWRITE_BYTES,
  RECORDS_PER_CHECKPOINT,
} from '../limits.js';
import { Checkpointing } from './checkpointing.js';
import type { PartitionListener } from './partition-listener.js';

/** The checkpoint settings that users can configure. */
export interface CheckpointSettings {
  /** How often the state is written to disk. */
  readonly periodMs?: number;
}

/** The state of a leader or a follower, and the position that it has reached. */
export interface CheckpointedState {
  readonly engine: Engine;
  readonly lastPosition: number;
  readonly lastProcessedPosition: number;
}

export interface CheckpointScheduleOptions {
  readonly core: CheckpointedState;
  readonly log: PartitionLog;
  /** Identifies this broker, even while it is a follower. */
  readonly leader: Pick<LeaderInfo, 'nodeId'>;
  readonly checkpoints: Checkpoints;
  readonly runtime: Runtime;
  readonly listener: PartitionListener;
  readonly checkpointing?: CheckpointSettings | undefined;
  readonly bytesPerCheckpoint?: number | undefined;
  /** Resolves when the log holds the position durably, rejects when it never will. */
  whenConfirmed(position: number): Promise<void>;
  /** Appends the batch that a leader is still collecting, so that the checkpoint does not fall in the middle of a batch. */
  endBatch?(): void;
  /** Lowest position that an exporter still needs. */
  lowestExportedPosition(): number;
  /**
   * Called when an invariant is broken, so that a leader can stop at once. A follower stops later, when its next call of
   * `appended` throws the error.
   */
  onViolation?(error: InvariantError): void;
  /** Called when `isBehind` has become false. */
  onCaughtUp?(): void;
}

export class CheckpointSchedule {
  readonly #checkpointing: Checkpointing;
  #newest: CheckpointStatus | undefined;
  /** The position of the last checkpoint that was begun, even if that checkpoint has failed. */
  #begunPosition: number;
  #appendedBytes = 0;
  /**
   * The position of the last compaction point, a record that requests the deletion of the log before it. The leader can delete
   * that part only once every replica has a checkpoint after this position, so this replica takes a checkpoint soon.
   */
  #compactionPoint = 0;
  /** The lowest memory usage of the state's entities since the last checkpoint began, in bytes. */
  #leastHotBytes = 0;
  #timer: Timer | undefined;
  #isBehind = false;
  #isStopped = false;
  #isAbandoned = false;
  #violation: InvariantError | undefined;

  /**
   * Starts the schedule.
   * @param newest the positions of the newest checkpoint, or the start of the log if there is none
   * @param earlier resolves when the schedule that this one replaces has finished writing its last checkpoint
   */
  constructor(
    private readonly options: CheckpointScheduleOptions,
    newest: ReplayStart,
    private readonly earlier: Promise<void> = Promise.resolve(),
  ) {
    const { core, checkpoints, runtime, whenConfirmed } = options;
    this.#checkpointing = new Checkpointing(core.engine.state, checkpoints, runtime, {
      whenConfirmed,
      onCommitted: (checkpoint) => this.#releaseLog(checkpoint.position, checkpoint.lastProcessedPosition),
    });
    this.#begunPosition = newest.position;
    if (newest.position > 0) this.#show(newest.position, newest.lastProcessedPosition);
    const { hasUnstoredIndexes } = core.engine.state.tables;
    if (hasUnstoredIndexes) options.listener.indexesBuilt?.();
    if (hasUnstoredIndexes) this.#takeAfter(0);
    else this.#takeAfter(this.#staggered(this.#periodMs), this.#periodMs);
  }

  /** The newest checkpoint, undefined before the first one. */
  get newest(): CheckpointStatus | undefined {
    return this.#newest;
  }

  /**
   * Whether the state grows faster than the running checkpoint is written. Processing and replay then wait for that checkpoint,
   * because otherwise each checkpoint would be larger than the last, and memory usage would keep growing.
   */
  get isBehind(): boolean {
    return this.#isBehind;
  }

  /** Takes a checkpoint if the log or the state has grown enough since the last one. */
  appended({ payload }: Pick<AppendRequest, 'payload'>): void {
    if (this.#violation !== undefined) throw this.#violation;
    const { core, checkpoints, bytesPerCheckpoint = Infinity } = this.options;
    this.#appendedBytes += payload.length;
    const { recentPosition } = core.engine.state.compactionPoint;
    if (recentPosition > this.#compactionPoint && !this.#isStopped) {
      this.#compactionPoint = recentPosition;
      this.#timer?.cancel();
      this.#takeAfter(this.#staggered(COMPACTION_POINT_DELAY_MS));
    }
    const records = core.lastPosition - this.#begunPosition;
    if (
      this.#outgrowsBudget() ||
      checkpoints.wantsCheckpoint === true ||
      records >= RECORDS_PER_CHECKPOINT ||
      this.#appendedBytes >= bytesPerCheckpoint
    ) {
      this.#takeInBackground();
    }
    this.#isBehind ||= this.#checkpointing.isRunning && this.#hasGrownBy(MAX_GROWTH_DURING_CHECKPOINT_BYTES);
  }

  #hasGrownBy(bytes: number): boolean {
    const { hotBytes, budgetBytes } = this.options.core.engine.state.tables;
    return hotBytes - this.#leastHotBytes > Math.max(bytes, budgetBytes);
  }

  /**
   * Whether the state uses so much memory that a checkpoint is due. Entities can be evicted only once they are in a checkpoint.
   * If the last checkpoint failed or freed little memory, the state must first grow by half its memory budget, so that
   * checkpoints do not run back to back.
   */
  #outgrowsBudget(): boolean {
    const { hotBytes, budgetBytes } = this.options.core.engine.state.tables;
    this.#leastHotBytes = Math.min(this.#leastHotBytes, hotBytes);
    return hotBytes > Math.max(budgetBytes, this.#leastHotBytes + budgetBytes / 2);
  }

  /**
   * Takes a checkpoint of the current state, after any running checkpoint. If the state has not changed, this only compacts the
   * log, because the exporters may have advanced.
   * @throws if the checkpoint could not be written
   */
  async take(): Promise<void> {
    await this.settled();
    if (this.#isAbandoned) return;
    if (this.#violation !== undefined) throw this.#violation;
    const { core, runtime, checkpoints, listener } = this.options;
    this.options.endBatch?.();
    const position = core.lastPosition;
    const newest = this.#newest;
    const isCurrent = position <= (newest?.position ?? 0) && !core.engine.state.tables.hasUnstoredIndexes;
    if (isCurrent && checkpoints.isDamaged !== true) {
      if (newest !== undefined) await this.#releaseLog(newest.position, newest.processedPosition);
      return;
    }
    this.#begunPosition = position;
    this.#appendedBytes = 0;
    this.#leastHotBytes = core.engine.state.tables.hotBytes;
    const startedAt = runtime.monotonicMs();
    const persistMs = await this.#checkpointing
      .take({
        position,
        lastProcessedPosition: core.lastProcessedPosition,
      })
      .catch((error: unknown) => {
        if (error instanceof InvariantError) {
          this.#violation = error;
          this.options.onViolation?.(error);
        }
        throw error;
      })
      .finally(() => {
        if (!this.#isBehind) return;
        this.#isBehind = false;
        this.options.onCaughtUp?.();
      });
    listener.checkpointTaken({
      durationMs: runtime.monotonicMs() - startedAt,
      persistMs,
      sizeBytes: checkpoints.sizeBytes,
    });
  }

  /** Like `take`, but reports a failure to the listener instead of throwing it. */
  async takeUnasked(): Promise<void> {
    try {
      await this.take();
    } catch (error) {
      // This is not a failure: another broker leads, or this broker has stepped down and closed its log, so the state is
      // discarded anyway.
      if (error instanceof LogError && (error.code === 'FENCED' || error.code === 'CLOSED')) return;
      this.options.listener.checkpointFailed(error);
    }
  }

  /** Resolves when no checkpoint is being written. */
  async settled(): Promise<void> {
    await this.earlier;
    await this.#checkpointing.settled();
  }

  /** Ends the automatic checkpoints. */
  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  /** Ends all checkpoints, because the state is discarded or gets a new schedule. Resolves when the running one has ended. */
  abandon(): Promise<void> {
    this.stop();
    this.#isAbandoned = true;
    return this.settled();
  }

  get #periodMs(): number {
    return this.options.checkpointing?.periodMs ?? CHECKPOINT_PERIOD_MS;
  }

  #staggered(delayMs: number): number {
    const { leader, log } = this.options;
    return delayMs + staggerMs(delayMs, { nodeId: leader.nodeId, partitionId: log.partitionId });
  }

  /**
   * Schedules the next automatic checkpoint after `delayMs`.
   * @param nextDelayMs the delay between that checkpoint and the following one. Its default differs between replicas, so that
   * replicas which have just taken a checkpoint at the same time drift apart.
   */
  #takeAfter(delayMs: number, nextDelayMs = this.#staggered(this.#periodMs)): void {
    this.#timer = this.options.runtime.after(delayMs, () => {
      this.#takeInBackground();
      if (this.#compactionPoint > this.#begunPosition) this.#takeAfter(COMPACTION_POINT_DELAY_MS);
      else this.#takeAfter(nextDelayMs, this.#periodMs);
    });
  }

  #takeInBackground(): void {
    if (this.#isStopped || this.#checkpointing.isRunning) return;
    // While an erasure is rewriting the checkpoint store, a new checkpoint would cancel that work. The checkpoint is therefore
    // postponed until the state in memory has grown too much.
    if (this.options.checkpoints.isRewriting === true && !this.#hasGrownBy(MAX_GROWTH_DURING_REWRITE_BYTES))
      return;
    void this.takeUnasked();
  }

  /** Compacts the records that are both covered by a checkpoint and exported (spec 15 §5.3). */
  async #releaseLog(position: number, processedPosition: number): Promise<void> {
    const { log, lowestExportedPosition, runtime, listener } = this.options;
    this.#show(position, processedPosition);
    const neededPosition = Math.min(processedPosition + 1, lowestExportedPosition());
    if (neededPosition <= 1) return;
    const startedAt = runtime.monotonicMs();
    await log.compactBefore(neededPosition);
    listener.logTrimmed(runtime.monotonicMs() - startedAt);
  }

  #show(position: number, processedPosition: number): void {
    const exported = this.options.lowestExportedPosition() - 1;
    const exportedPosition = Number.isFinite(exported) ? exported : processedPosition;
    this.#newest = { position, processedPosition, exportedPosition };
  }
}
