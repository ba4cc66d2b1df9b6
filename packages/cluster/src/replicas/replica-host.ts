/** A replica of a partition with everything that belongs to it: its state on this disk, its role, and its exporters. */
import {
  BackupBarrier,
  commandsWait,
  FilePositionStore,
  isProcessingPaused,
  MemoryPositionStore,
  neededPosition,
  partitionOptions,
  PartitionMetrics,
  type Partition,
  type PartitionPort,
  type PartitionSettings,
  type PartitionContext,
  type PositionStore,
  type Respond,
  statusOfLeader,
  storeProcessingPaused,
} from '@grevy/broker';
import type { DueCommand, RequestId } from '@grevy/engine';
import type { LogBatch, LogWriter, PartitionLog } from '@grevy/log';
import { isHealthy, type PartitionOperation, type PartitionStatus } from '@grevy/operations';
import type { CommandRequest, Runtime, ValueType } from '@grevy/protocol';
import { join } from 'node:path';
import { COMPACTION_LOG_BYTES, COMPACTION_PERIOD_MS, REPLICA_STOP_TIMEOUT_MS } from '../limits.js';
import { loadEngineState, type EngineState } from '../roles/engine-state.js';
import type { Membership } from '../roles/membership.js';
import type { ReplicaSet } from '../roles/replica-set.js';
import { ReplicatedPartition, type FollowingState } from '../roles/replicated-partition.js';
import { CompactionBound } from './compaction-bound.js';
import { LogCompaction, type LogCompactionOptions } from './log-compaction.js';
import { fillReadModelGap, type FillReadModel } from './read-model-gap.js';
import { LeaderLogMonitor, type LogStream } from './leader-log-monitor.js';
import { readLog } from './read-log.js';
import { ReplicaExporting } from './replica-exporting.js';
import type { ReplicaDisk } from './replica-disk.js';
import { ReplicaState } from './replica-state.js';
import { statusOfFollower } from './replica-status.js';
import { readHighWaterMark, HighWaterMarkFile } from './high-water-mark.js';

export interface ReplicaOptions {
  readonly settings: PartitionSettings;
  readonly context: PartitionContext;
  readonly runtime: Runtime;
  readonly log: PartitionLog;
  readonly disk: ReplicaDisk;
  readonly compaction: Pick<LogCompactionOptions, 'snapshots' | 'logSize'>;
  readonly stream: LogStream;
  readonly fillReadModel: FillReadModel | undefined;
  readonly membership: Membership;
  readonly sharedPositions: PositionStore;
  readonly replicas: ReplicaSet;
  readonly electionTimeoutMs: number;
}

export class ReplicaHost implements PartitionPort {
  readonly #options: ReplicaOptions;
  readonly #state: ReplicaState;
  readonly #metrics: PartitionMetrics;
  readonly #exporting: ReplicaExporting;
  readonly #role: ReplicatedPartition;
  readonly #compactionBound: CompactionBound;
  /** Undefined without a directory. */
  readonly #seen: HighWaterMarkFile | undefined;
  readonly #closed = new AbortController();
  /** While this broker leads. */
  #partition: Partition | undefined;
  #compaction: LogCompaction | undefined;
  #logMonitor: LeaderLogMonitor | undefined;
  #following: EngineState | undefined;
  readonly #hold: BackupBarrier;
  /** What the checkpoint of the newest backup needs of the log. */
  #backupPosition = 1;
  #hasDiskSpace = true;
  #isPaused = false;

  /**
   * @throws when an exporter of this machine cannot be opened, or the log is closed
   * @throws {ClusterError} LOST_LOG
   */
  static async open(options: ReplicaOptions): Promise<ReplicaHost> {
    const { settings, disk, log, compaction, runtime, context, membership } = options;
    const { partitionId, directories } = settings;
    const { snapshots } = compaction;
    const state = new ReplicaState({ disk, log, snapshots, runtime, logger: context.logger });
    const exporting = exportingOf(options);
    // From now on the leader keeps what is in the log.
    const leave = membership.add(partitionId, () => ({
      partitionId,
      role: 'follower',
      epoch: 0,
      entry: 0,
      neededPosition: 0,
    }));
    try {
      await exporting.validate();
      await state.catchUp(new AbortController().signal);
      await state.refuseLostLog(directories && (await readHighWaterMark(directories.root)));
      await exporting.open(() => fillGap(options, state));
      return new ReplicaHost(options, state, exporting);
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
    this.#hold = new BackupBarrier(options.runtime);
    this.#state = state;
    this.#exporting = exporting;
    const { settings, context } = options;
    const { partitionId, directories } = settings;
    this.#seen = directories && new HighWaterMarkFile(directories.root, options.runtime);
    exporting.onAdmission(() => this.#admitCommands());
    const statePosition = () => neededPosition(state.checkpoints);
    this.#compactionBound = new CompactionBound({ ...options, partitionId, exporting, statePosition });
    this.#metrics = new PartitionMetrics(partitionId, settings.metrics);
    this.#metrics.observeStatus(
      () => this.status,
      () => this.#partition?.loopStatus ?? NOT_LEADING,
    );
    this.#metrics.observeCheckpoint(() => state.checkpoints.sizeBytes);
    this.#role = new ReplicatedPartition({
      ...options,
      pausable: {
        pauses: () => ({ ...exporting.pauses, ...(this.#isPaused && { isProcessingPaused: true }) }),
        operate: (operation) => this.operate(operation),
      },
      load: () => this.#load(),
      neededPosition: () => this.#compactionBound.ownPosition,
      isUnhealthy: () => this.#isHeldUp || this.#partition?.health === 'UNHEALTHY',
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

  get epoch(): number | undefined {
    return this.#partition === undefined ? undefined : this.#role.epoch;
  }

  get status(): PartitionStatus {
    const exporting = this.#exporting.status();
    const status =
      this.#partition === undefined
        ? statusOfFollower(
            this.#following?.cursor.position ?? 0,
            this.#following?.checkpointStatus,
            this.#role.role === 'failed',
            this.#following?.clock,
          )
        : statusOfLeader(this.#partition);
    const health = this.#isHeldUp && status.health === 'HEALTHY' ? 'UNHEALTHY' : status.health;
    return { ...status, health, exporting, exportersHealthy: isHealthy(exporting) };
  }

  /** By a log that does not answer, or by a disk without room for it. */
  get #isHeldUp(): boolean {
    return this.#logMonitor?.isStalled === true || this.#options.membership.isIneligible;
  }

  submit<V extends ValueType>(request: CommandRequest<V>, respond: Respond): RequestId | undefined {
    if (this.#partition !== undefined && this.#exporting.stopsCommands) {
      respond({ kind: 'failed', code: 'RESOURCE_EXHAUSTED', message: commandsWait(this.partitionId) });
      return undefined;
    }
    if (this.#partition !== undefined) return this.#partition.submit(request, respond);
    const message = `Partition ${this.partitionId} is not led by this broker.`;
    respond({ kind: 'failed', code: 'PARTITION_LEADER_MISMATCH', message });
    return undefined;
  }

  forget(requestId: RequestId): void {
    this.#partition?.forget(requestId);
  }

  write(commands: readonly DueCommand[]): void {
    this.#partition?.write(commands);
  }

  /** Compacts the shared log as well, as far as nobody needs it. */
  async checkpoint(): Promise<void> {
    if (this.#compaction !== undefined) await this.#compaction.now();
    else await (this.#partition ?? this.#following)?.checkpoint();
  }

  async operate(operation: PartitionOperation): Promise<void> {
    switch (operation.kind) {
      case 'pause-processing':
        this.#isPaused = true;
        this.#partition?.pause();
        return this.#storePaused();
      case 'resume-processing':
        this.#isPaused = false;
        this.#partition?.resume();
        return this.#storePaused();
      case 'disk-space':
        this.#hasDiskSpace = operation.isEnough;
        return this.#admitCommands();
      case 'begin-backup':
        this.#compactionBound.isBackedUp = true;
        this.#backupPosition = neededPosition(this.#state.checkpoints);
        return this.#options.disk.copyInto(operation.directory);
      case 'end-backup':
        this.#compactionBound.isBackedUp = false;
        return;
      case 'hold-for-backup':
        return this.#hold.begin(this.#partition);
      case 'release-from-backup':
        return this.#hold.release(this.#partition);
      case 'retry-refused-records':
        return this.#exporting.retryRefused(operation.exporterId, operation.lines);
      case 'suspend-replica-exporters':
        return this.#exporting.suspend();
      case 'resume-replica-exporters':
        return this.#exporting.resume(() => fillGap(this.#options, this.#state));
      case 'ban-instance':
        this.#partition?.ban(operation.processInstanceKey);
        return;
      default:
        await this.#exporting.operate(operation.kind);
    }
  }

  /** All that the log has. @throws when that does not go back to the checkpoint of the backup */
  async *readLog(lastPosition: number): AsyncGenerator<LogBatch> {
    const { log } = this.#options;
    const start = await log.find('start');
    if (start.position >= this.#backupPosition) {
      throw new Error('The log was compacted during the backup, because the partition has a new leader.');
    }
    yield* readLog(log, start, lastPosition);
  }

  async metrics(): Promise<object[]> {
    return [...(await this.#metrics.registry.getMetricsAsJSON()), ...(await this.#exporting.metrics())];
  }

  /** Steps down, so that another broker leads at once. It ends without a majority as well. */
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
    await this.#seen?.close();
    await this.#exporting.close();
  }

  async #load(): Promise<FollowingState> {
    for (;;) {
      if (await this.#state.catchUp(this.#closed.signal)) {
        await this.#exporting.open(() => fillGap(this.#options, this.#state));
      }
      try {
        return await this.#loadCheckpoint();
      } catch (error) {
        // The log may have been compacted since.
        if (this.#closed.signal.aborted || (await this.#state.isWithinLog())) throw error;
      }
    }
  }

  async #loadCheckpoint(): Promise<FollowingState> {
    const { settings, context, runtime, log, membership } = this.#options;
    const { nodeId, member, version } = membership;
    const { directories } = settings;
    if (directories !== undefined) this.#isPaused = await isProcessingPaused(directories.root);
    const options = partitionOptions(settings, {
      log,
      checkpoints: this.#state.checkpoints,
      // Another replica may need what this one does not.
      exporters: {
        lowestPosition: () => -1,
        notifyCommitted: (position) => this.#exporting.notifyCommitted(position),
      },
      metrics: this.#metrics,
      context,
      runtime,
      clusterFeatureLevel: () => membership.clusterFeatureLevel,
    });
    const state = await loadEngineState({
      ...options,
      leader: { nodeId, member, version },
      listener: (ended) => ({ ...options.listener, failed: ended }),
      onPartition: (partition) => this.#leads(partition),
    });
    this.#following = state;
    return {
      get cursor() {
        return state.cursor;
      },
      apply: (batch) => {
        state.apply(batch);
        if (batch.payload.length > 0) this.#seen?.follows(batch.cursor);
        this.#exporting.notifyCommitted(batch.lastPosition);
      },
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

  /** Nothing is written while the disk is full or an exporter is too far behind. */
  #admitCommands(): void {
    this.#partition?.diskSpace(this.#hasDiskSpace && !this.#exporting.stopsCommands);
  }

  async #storePaused(): Promise<void> {
    const { directories } = this.#options.settings;
    if (directories !== undefined) await storeProcessingPaused(directories.root, this.#isPaused);
  }

  #leads(partition: Partition | undefined): void {
    this.#partition = partition;
    this.#logMonitor?.stop();
    this.#logMonitor = undefined;
    this.#admitCommands();
    if (this.#isPaused) partition?.pause();
    this.#exporting.leads(partition !== undefined);
    this.#compaction?.stop();
    this.#compaction = partition && this.#startCompaction(partition);
  }

  #monitorLog(writer: LogWriter): LeaderLogMonitor {
    const { context, runtime, stream } = this.#options;
    const { partitionId } = this;
    const onChange = () => context.statusChanged();
    return new LeaderLogMonitor({ partitionId, writer, runtime, stream, logger: context.logger, onChange });
  }

  #startCompaction(partition: Partition): LogCompaction {
    const { settings, disk, context, log, compaction, runtime } = this.#options;
    return new LogCompaction({
      ...compaction,
      log,
      disk,
      takeCheckpoint: () => partition.checkpoint(),
      neededPosition: () => this.#compactionBound.lowestPosition,
      periodMs: settings.checkpoints?.periodMs ?? COMPACTION_PERIOD_MS,
      compactionBytes: settings.log?.segmentBytes ?? COMPACTION_LOG_BYTES,
      runtime,
      logger: context.logger,
    });
  }
}

/** See `fillReadModelGap`. */
function fillGap(
  { log, fillReadModel }: ReplicaOptions,
  { checkpoints }: ReplicaState,
): Promise<number | undefined> {
  return fillReadModel === undefined ? Promise.resolve(0) : fillReadModelGap(log, checkpoints, fillReadModel);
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

const NOT_LEADING = {
  appendedPosition: 0,
  triedAppends: 0,
  deferredAppends: 0,
  appendsInFlight: 0,
  incomingCommands: 0,
  scheduledCommands: {},
};
