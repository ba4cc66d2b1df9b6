/**
 * A replica whose log is a replicated stream. It manages the local state, the role and the exporters. The parts that all kinds of
 * replicas share are in `PartitionHost`.
 */
import {
  FilePositionStore,
  MemoryPositionStore,
  neededPosition,
  partitionOptions,
  type Partition,
  type PositionStore,
  type ProcessingStatus,
  type Replica,
  type ReplicaEnvironment,
  type SealedLog,
  type SealingSteps,
  type PartitionFollower,
} from '@grevy/broker';
import { type LogBatch, type LogWriter, type PartitionLog, readLog } from '@grevy/log';
import { CheckpointCorruptionError, type Checkpoints } from '@grevy/store';
import { join } from 'node:path';
import {
  COMPACTION_LOG_BYTES,
  COMPACTION_PERIOD_MS,
  JOB_TIMEOUT_GRACE_MS,
  REPLICA_STOP_TIMEOUT_MS,
  STREAM_BLOCK_BYTES,
} from '../limits.js';
import { loadEngineState } from '../roles/engine-state.js';
import type { LeadershipSettings } from '../roles/leadership-settings.js';
import type { Membership } from '../roles/membership.js';
import type { ReplicaSet } from '../roles/replica-set.js';
import { ReplicatedPartition } from '../roles/replicated-partition.js';
import type { FollowingState } from '../roles/role-states.js';
import { CompactionBound } from './compaction-bound.js';
import { LogCompaction, type LogCompactionOptions } from './log-compaction.js';
import { fillReadModelGap, type FillReadModel } from './read-model-gap.js';
import { LeaderLogMonitor, type LogStream } from './leader-log-monitor.js';
import { ReplicaExporting } from './replica-exporting.js';
import type { ReplicaDisk } from './replica-disk.js';
import { ReplicaState } from './replica-state.js';
import { statusOfFollower } from './replica-status.js';
import { SnapshotPeers } from './snapshot-peers.js';
import { readHighWaterMark, HighWaterMarkFile } from './high-water-mark.js';

export interface ReplicaOptions extends ReplicaEnvironment {
  readonly log: PartitionLog;
  readonly disk: ReplicaDisk;
  readonly compaction: Pick<LogCompactionOptions, 'snapshots' | 'logSize'>;
  readonly stream: LogStream;
  readonly fillReadModel: FillReadModel | undefined;
  readonly membership: Membership;
  readonly sharedPositions: PositionStore;
  readonly replicas: ReplicaSet;
  readonly leadership: LeadershipSettings;
}

export class StreamReplica implements Replica {
  readonly exporting: ReplicaExporting;
  readonly #options: ReplicaOptions;
  readonly #state: ReplicaState;
  readonly #role: ReplicatedPartition;
  readonly #compactionBound: CompactionBound;
  readonly #peers: SnapshotPeers;
  readonly #stopHearingPeers: () => void;
  /** The file with the replica's high-water mark; undefined if the replica has no directory. */
  readonly #seen: HighWaterMarkFile | undefined;
  readonly #closed = new AbortController();
  /** Compacts the log; set only while this replica leads. */
  #compaction: LogCompaction | undefined;
  #logMonitor: LeaderLogMonitor | undefined;
  /** The monitor's last verdict, which holds while the leader waits for its last appends before it steps down. */
  #wasLogStalled = false;
  #following: PartitionFollower | undefined;
  /** The position at which this replica began to step down. Gateways need a position to tag what they still send to it. */
  #lastLedPosition: number | undefined;
  /** The first position of the log that the newest backup's checkpoint needs. */
  #backupPosition = 1;

  /**
   * Opens the replica, after downloading a snapshot if its own checkpoint is older than the log.
   * @throws when an exporter of this machine cannot be opened, or the log is closed
   * @throws {ClusterError} LOST_LOG
   */
  static async open(options: ReplicaOptions, stopped: AbortSignal): Promise<StreamReplica> {
    const { settings, disk, log, compaction, runtime, context, membership } = options;
    const { partitionId, directories } = settings;
    const { snapshots } = compaction;
    const state = new ReplicaState({ disk, log, snapshots, runtime, logger: context.logger });
    const exporting = exportingOf(options);
    // The replica sends heartbeats even before it has loaded its state. They tell the leader not to compact records that the
    // replica may need.
    const leave = membership.add(partitionId, () => ({
      partitionId,
      role: 'follower',
      epoch: 0,
      entry: 0,
      neededPosition: 0,
      ...(state.isMissing && { isUnhealthy: true }),
      transfer: state.transfers.running[0],
    }));
    try {
      await exporting.validate();
      await state.catchUp(stopped);
      await state.refuseLostLog(directories && (await readHighWaterMark(directories.root)));
      // A replica that is joining the cluster does not start writing its read model yet. It first receives a copy of another
      // replica's read model, and continues from there.
      const awaitsCopy = options.fillReadModel !== undefined && options.replicas.ownState === 'JOINING';
      await state.despiteCompaction(stopped, () =>
        exporting.open(() => (awaitsCopy ? Promise.resolve(undefined) : fillGap(options, state))),
      );
      return new StreamReplica(options, state, exporting);
    } catch (error) {
      leave();
      await log.close();
      await exporting.close();
      await disk.close();
      throw error;
    }
  }

  private constructor(options: ReplicaOptions, state: ReplicaState, exporting: ReplicaExporting) {
    this.#options = options;
    this.#state = state;
    this.exporting = exporting;
    const { settings, context, processing } = options;
    const { partitionId, directories } = settings;
    this.#seen = directories && new HighWaterMarkFile(directories.root, options.runtime);
    exporting.onAdmission(() => processing.setBlocked('exporter-lag', exporting.stopsCommands));
    const statePosition = () => neededPosition(state.checkpoints);
    this.#compactionBound = new CompactionBound({ ...options, partitionId, exporting, statePosition });
    this.#peers = new SnapshotPeers(partitionId, options.runtime);
    this.#stopHearingPeers = options.membership.onHeartbeat((heartbeat) => this.#peers.heard(heartbeat));
    this.#role = new ReplicatedPartition({
      ...options,
      ...options.leadership,
      runtime: options.membership.runtime,
      pausable: {
        pauses: () => ({ ...exporting.pauses, ...(processing.isPaused && { isProcessingPaused: true }) }),
        operate: ({ kind }) =>
          kind === 'pause-processing' || kind === 'resume-processing'
            ? processing.setPaused(kind === 'pause-processing')
            : exporting.operate(kind),
      },
      load: () => this.#load(),
      neededPosition: () => this.#compactionBound.ownPosition,
      position: () => processing.leader?.confirmedPosition ?? this.#lastLedPosition,
      isUnhealthy: () => this.isHeldUp || processing.leader?.health === 'UNHEALTHY',
      transfer: () => state.transfers.running[0],
      featureLevel: () => processing.leader?.engine.state.featureLevel.current,
      isBlocked: () => processing.isBlocked,
      isHistoryFailing: () => exporting.isHistoryFailing,
      // A leader without a log monitor also counts as stalled, because it is stepping down and takes no commands.
      isStalled: () => this.#logMonitor?.isStalled !== false,
      claimStreams: options.stream.claim,
      onStepDown: (reason) =>
        context.logger.warn(
          { partitionId },
          `This broker steps down as the leader of partition ${partitionId}: ${reason}`,
        ),
      onRole: (role, epoch) => {
        context.logger.info(
          { partitionId, role, epoch },
          `Partition ${partitionId}: ${role} in epoch ${epoch}`,
        );
        context.statusChanged();
      },
      onFailure: (error) => {
        context.logger.error(
          { error, partitionId },
          `This replica of partition ${partitionId} has stopped: ${String(error)}`,
        );
        context.statusChanged();
      },
    });
  }

  get partitionId(): number {
    return this.#options.settings.partitionId;
  }

  get epoch(): number {
    return this.#role.epoch;
  }

  get followerStatus(): ProcessingStatus {
    return statusOfFollower(
      this.#following?.cursor.position ?? 0,
      this.#following?.checkpointStatus,
      this.#role.role === 'failed' ? 'DEAD' : this.#role.isLeaderless ? 'UNHEALTHY' : 'HEALTHY',
      this.#following?.clock,
    );
  }

  get nodeId(): number {
    return this.#options.membership.nodeId;
  }

  get checkpoints(): Checkpoints {
    return this.#state.checkpoints;
  }

  /** Whether the log does not respond, the disk is full, or the state is missing or damaged. */
  get isHeldUp(): boolean {
    return (
      (this.#logMonitor?.isStalled ?? (this.#wasLogStalled && this.#role.role === 'leader')) ||
      this.#options.membership.isIneligible ||
      this.#state.isMissing ||
      this.checkpoints.isDamaged === true
    );
  }

  /** Takes a checkpoint, and also compacts the records of the replicated log that no reader needs. */
  async checkpoint(): Promise<void> {
    if (this.#compaction !== undefined) await this.#compaction.now();
    else await this.checkpointLocally();
  }

  async checkpointLocally(): Promise<void> {
    await (this.#options.processing.leader ?? this.#following)?.checkpoint();
  }

  /**
   * Prepares to erase old data from the log's stream and the snapshots' stream, by filling their current storage blocks with
   * filler data. The checkpoint is cleaned of deleted values first. So any snapshot that is taken after the filler contains no
   * deleted values.
   */
  async sealLog({ mark, eraseCheckpoint }: SealingSteps): Promise<SealedLog> {
    const { erasure } = this.#options.compaction.snapshots;
    // This first compaction point is only a probe. If the partition accepts no commands, it fails before the costly steps begin.
    await mark();
    await eraseCheckpoint();
    const seal = (await erasure?.seal()) ?? 0;
    const paddedPosition = await mark(STREAM_BLOCK_BYTES);
    // Compaction must remove the filler records that were just written, but it always keeps the last processed batch and the
    // batch before it. So two more batches are written after the filler.
    await mark();
    return {
      position: await mark(),
      compact: async () => {
        const isCompacted = await this.#compaction?.upTo(paddedPosition);
        // Move the stream messages that must survive the erasure behind the seal, which marks the end of the old data. This is
        // postponed while a peer's snapshot download blocks compaction. The old snapshot is then still in the stream, and
        // scanning it for such messages would be slow.
        if (isCompacted === true || !this.#peers.areDownloading) await erasure?.moveBehind(seal);
        return isCompacted === true;
      },
    };
  }

  beginBackup(directory: string): Promise<void> {
    this.#compactionBound.isBackedUp = true;
    this.#backupPosition = neededPosition(this.#state.checkpoints);
    return this.#options.disk.copyInto(directory);
  }

  endBackup(): void {
    this.#compactionBound.isBackedUp = false;
  }

  keepLog(position: number): void {
    this.#compactionBound.keptPosition = position;
  }

  async confirmLeadership(position: number): Promise<void> {
    const { epoch } = this;
    // The cursor before the next record lies behind the initial entries of all leaders that have come in between.
    const next = await this.#options.log.find(position + 1);
    if (next.epoch !== epoch) throw new Error('The partition has another leader.');
  }

  async updateOwnExporters(): Promise<void> {
    if (!(await this.#role.catchUp())) throw new Error('The replica cannot fetch the log at present.');
    this.exporting.notifyOwn();
  }

  setOwnExportersSuspended(isSuspended: boolean, defersGap = false): Promise<void> {
    return isSuspended
      ? this.exporting.suspend()
      : this.exporting.resume(() => fillGap(this.#options, this.#state, defersGap));
  }

  /**
   * Reads the log from a position, or from its first retained record.
   * @throws if the whole log is read, and does not reach back to the backup's checkpoint
   */
  async *readLog(lastPosition: number, firstPosition?: number): AsyncGenerator<LogBatch> {
    const { log } = this.#options;
    const start = await log.find('start');
    if (firstPosition === undefined && start.position >= this.#backupPosition) {
      throw new Error('The log was compacted during the backup, because the partition has a new leader.');
    }
    const isKept = firstPosition !== undefined && firstPosition > start.position;
    yield* readLog(log, isKept ? await log.find(firstPosition) : start, lastPosition);
  }

  /** Steps down, so that another broker leads at once, and closes the replica. This completes even if the log has no majority. */
  async close(): Promise<void> {
    const { log, disk, runtime } = this.#options;
    this.#closed.abort();
    this.#compaction?.stop();
    const ended = this.#end();
    const timer = runtime.after(REPLICA_STOP_TIMEOUT_MS, () => void log.close());
    await ended;
    timer.cancel();
    await disk.close();
    await log.close();
  }

  async #end(): Promise<void> {
    await this.#role.close();
    this.#compactionBound.close();
    this.#stopHearingPeers();
    await this.#seen?.close();
    await this.exporting.close();
  }

  async #load(): Promise<FollowingState> {
    // The state is rebuilt only once, so that a damaged snapshot is not downloaded forever.
    let isRebuilt = false;
    for (;;) {
      if (await this.#state.catchUp(this.#closed.signal)) {
        await this.#state.despiteCompaction(this.#closed.signal, () =>
          this.exporting.open(() => fillGap(this.#options, this.#state)),
        );
      }
      try {
        return await this.#loadCheckpoint();
      } catch (error) {
        if (error instanceof CheckpointCorruptionError && !isRebuilt) {
          isRebuilt = true;
          await this.#options.disk.quarantine?.(error);
          continue;
        }
        // After any other failure, loading is retried only if the log was meanwhile compacted beyond this replica's checkpoint.
        if (this.#closed.signal.aborted || (await this.#state.isWithinLog())) throw error;
      }
    }
  }

  async #loadCheckpoint(): Promise<FollowingState> {
    const { settings, context, runtime, metrics, log, membership } = this.#options;
    const { nodeId, member, version } = membership;
    const options = partitionOptions(settings, {
      log,
      checkpoints: this.#state.checkpoints,
      // Report that nothing has been exported (-1), so that taking a checkpoint never compacts the log. All replicas share the
      // log, and another replica may still need its records.
      exporters: {
        lowestPosition: () => -1,
        historyPosition: () => this.exporting.historyPosition(),
        notifyCommitted: (position) => this.exporting.notifyCommitted(position),
      },
      metrics,
      context,
      runtime,
      clusterFeatureLevel: () => membership.clusterFeatureLevel,
    });
    const state = await loadEngineState({
      ...options,
      processing: { ...options.processing, jobTimeoutGraceMs: JOB_TIMEOUT_GRACE_MS },
      leader: { nodeId, member, version },
      listener: (ended) => ({ ...options.listener, failed: ended }),
      onPartition: (partition) => this.#leads(partition),
    });
    this.#following = state.follower;
    return {
      get cursor() {
        return state.cursor;
      },
      apply: (batch) => {
        state.apply(batch);
        if (batch.payload.length > 0) this.#seen?.follows(batch.cursor);
        this.exporting.notifyCommitted(batch.lastPosition);
      },
      backPressure: () => state.backPressure(),
      lead: (writer) => {
        const leading = state.lead(writer);
        this.#seen?.leads(writer);
        this.#logMonitor = this.#monitorLog(writer);
        return leading;
      },
      close: () => state.close(),
      abandon: () => state.abandon(),
    };
  }

  #leads(partition: Partition | undefined): void {
    this.#logMonitor?.stop();
    this.#wasLogStalled = this.#logMonitor?.isStalled ?? this.#wasLogStalled;
    this.#logMonitor = undefined;
    this.#lastLedPosition = this.#options.processing.leader?.confirmedPosition ?? this.#lastLedPosition;
    this.#options.processing.setLeader(partition);
    this.exporting.leads(partition !== undefined);
    this.#compaction?.stop();
    this.#compaction = partition && this.#startCompaction(partition);
  }

  #monitorLog(writer: LogWriter): LeaderLogMonitor {
    const { context, runtime, stream } = this.#options;
    const { partitionId } = this;
    const onChange = () => context.statusChanged();
    return new LeaderLogMonitor({
      partitionId,
      writer,
      runtime,
      stream,
      logger: context.logger,
      onChange,
      stepDown: (reason) => this.#role.stepDown(reason),
      mayLeadStream: () => this.#role.mayLeadStream,
    });
  }

  #startCompaction(partition: Partition): LogCompaction {
    const { settings, disk, context, log, compaction, runtime } = this.#options;
    return new LogCompaction({
      ...compaction,
      nodeId: this.nodeId,
      log,
      disk,
      peers: this.#peers,
      transfers: this.#state.transfers,
      takeCheckpoint: () => partition.checkpoint(),
      neededPosition: () => this.#compactionBound.lowestPosition,
      lastPosition: () => partition.confirmedPosition,
      periodMs: settings.checkpoints?.periodMs ?? COMPACTION_PERIOD_MS,
      compactionBytes: settings.log?.segmentBytes ?? COMPACTION_LOG_BYTES,
      runtime,
      logger: context.logger,
    });
  }
}

/** Fills the gap in the read model that compacted records have left, if the replica has a read model. See `fillReadModelGap`. */
function fillGap(
  { log, fillReadModel }: ReplicaOptions,
  { checkpoints }: ReplicaState,
  defersGap = true,
): Promise<number | undefined> {
  return fillReadModel === undefined
    ? Promise.resolve(0)
    : fillReadModelGap(log, checkpoints, (past) => fillReadModel(past, defersGap));
}

function exportingOf({ settings, context, log, runtime, sharedPositions }: ReplicaOptions): ReplicaExporting {
  const { directories, exporters, exporting } = settings;
  return new ReplicaExporting({
    log,
    exporters,
    settings: exporting,
    sharedPositions,
    ownPositions:
      directories === undefined
        ? new MemoryPositionStore()
        : new FilePositionStore(join(directories.root, 'exporters.json')),
    directory: directories?.root,
    logger: context.logger,
    runtime,
  });
}
