/** A partition with everything that belongs to it alone: its log, its checkpoints and its exporters. */
import type { PartitionStatus } from '@grevy/operations';
import type { DueCommand, RequestId } from '@grevy/engine';
import { type LogBatch, SegmentLog, VolatileLog } from '@grevy/log';
import type { CommandRequest, ValueType } from '@grevy/protocol';
import { CheckpointStore, MemoryCheckpoints, type Checkpoints } from '@grevy/store';
import { BackupBarrier } from '../backup/backup-barrier.js';
import { readLocalLog } from '../backup/read-local-log.js';
import { PartitionMetrics } from '../metrics/partition-metrics.js';
import { ExporterDirector } from '../exporting/exporter-director.js';
import { exportedLog } from './exported-log.js';
import { watchExporters } from '../exporting/exporter-alarm.js';
import { commandsWait } from '../exporting/lag-policy.js';
import { isHealthy } from '@grevy/operations';
import type { Runtime } from '@grevy/protocol';
import { partitionOptions, type PartitionParts } from './partition-options.js';
import { Partition } from './partition.js';
import type { PartitionOperation } from '@grevy/operations';
import type { PartitionPort } from './partition-port.js';
import type { PartitionSettings } from './partition-settings.js';
import { statusOfLeader } from './partition-status.js';
import type { PartitionContext } from './partition-context.js';
import { isProcessingPaused, storeProcessingPaused } from './processing-pause-file.js';
import type { Respond } from './waiting-requests.js';

/** A log that no other broker writes. */
type OwnLog = SegmentLog | VolatileLog;

/** A backup reads the log: nothing of it may go. */
interface KeptLog {
  isKept: boolean;
}

interface Closable {
  close(): Promise<void>;
}

export class PartitionHost implements PartitionPort {
  readonly #backupBarrier: BackupBarrier;
  #hasDiskSpace = true;
  /** A write has found the disk full before the watermarks did, and waits. */
  #isLogWaiting = false;

  /**
   * Opens the log, recovers the state and starts the exporters and the loop.
   * @throws when the log or the checkpoint is damaged, or an exporter cannot be opened
   */
  static async open(
    this: void,
    settings: PartitionSettings,
    context: PartitionContext,
    runtime: Runtime,
  ): Promise<PartitionHost> {
    const opened: Closable[] = [];
    try {
      return await PartitionHost.#open(settings, context, runtime, opened);
    } catch (error) {
      // What stays open would keep the process alive, and with it the lock of the data directory.
      for (const part of opened.reverse()) await part.close();
      throw error;
    }
  }

  /** Adds what it has opened to `opened`, in the order in which it did. */
  static async #open(
    settings: PartitionSettings,
    context: PartitionContext,
    runtime: Runtime,
    opened: Closable[],
  ): Promise<PartitionHost> {
    const { partitionId, directories } = settings;
    const metrics = new PartitionMetrics(partitionId, settings.metrics);
    const checkpoints =
      directories === undefined ? new MemoryCheckpoints() : CheckpointStore.open(directories.state);
    opened.push(checkpoints);
    const log =
      directories === undefined
        ? openMemoryLog(settings, runtime)
        : await openLog(directories.log, settings, { checkpoints, metrics, runtime });
    opened.push(log);
    const exporters = await openExporters(settings, log, context, runtime);
    opened.push(exporters);
    watchExporters(exporters, partitionId, context.logger);
    const keptLog = { isKept: false };
    const partition = await openPartition(settings, keptLog, {
      log,
      checkpoints,
      exporters,
      metrics,
      context,
      runtime,
    });
    const host = new PartitionHost(
      settings,
      partition,
      log,
      checkpoints,
      exporters,
      metrics,
      runtime,
      keptLog,
    );
    exporters.onCommandsStopped((isStopped) => {
      host.#admitCommands();
      if (isStopped) return;
      // What the log has kept for the exporters goes now, and not with the next checkpoint.
      partition.checkpoint().catch((error: unknown) => {
        context.logger.error({ error, partitionId }, 'A checkpoint could not be written');
      });
    });
    metrics.observeStatus(
      () => host.status,
      () => partition.loopStatus,
    );
    if (log instanceof SegmentLog) {
      metrics.observeSegments(() => log.segmentCount);
      host.#waitWhenDiskIsFull(log, context);
    }
    metrics.observeCheckpoint(() => checkpoints.sizeBytes);
    return host;
  }

  private constructor(
    private readonly settings: PartitionSettings,
    readonly partition: Partition,
    private readonly log: OwnLog,
    private readonly checkpoints: Checkpoints,
    readonly exporters: ExporterDirector,
    private readonly counted: PartitionMetrics,
    runtime: Runtime,
    private readonly keptLog: KeptLog,
  ) {
    this.#backupBarrier = new BackupBarrier(runtime);
  }

  get partitionId(): number {
    return this.partition.partitionId;
  }

  get status(): PartitionStatus {
    const exporting = this.exporters.status();
    return { ...statusOfLeader(this.partition), exporting, exportersHealthy: isHealthy(exporting) };
  }

  submit<V extends ValueType>(request: CommandRequest<V>, respond: Respond): RequestId | undefined {
    if (this.exporters.stopsCommands && this.partition.health !== 'DEAD') {
      respond({ kind: 'failed', code: 'RESOURCE_EXHAUSTED', message: commandsWait(this.partitionId) });
      return undefined;
    }
    return this.partition.submit(request, respond);
  }

  forget(requestId: RequestId): void {
    this.partition.forget(requestId);
  }

  write(commands: readonly DueCommand[]): void {
    this.partition.write(commands);
  }

  checkpoint(): Promise<void> {
    return this.partition.checkpoint();
  }

  async operate(operation: PartitionOperation): Promise<void> {
    const { partition, exporters } = this;
    switch (operation.kind) {
      case 'pause-processing':
        partition.pause();
        return this.#storePaused(true);
      case 'resume-processing':
        partition.resume();
        return this.#storePaused(false);
      case 'pause-exporting':
        return exporters.pause();
      case 'soft-pause-exporting':
        return exporters.softPause();
      case 'resume-exporting':
        return exporters.resume();
      case 'retry-refused-records':
        return exporters.retryRefused(operation.exporterId, operation.lines);
      case 'suspend-replica-exporters':
      case 'resume-replica-exporters':
        throw new Error('A partition whose log is on this disk has no replicas.');
      case 'disk-space':
        this.#hasDiskSpace = operation.isEnough;
        return this.#admitCommands();
      case 'begin-backup':
        this.keptLog.isKept = true;
        if (this.checkpoints instanceof CheckpointStore) await this.checkpoints.backup(operation.directory);
        return;
      case 'hold-for-backup':
        return this.#backupBarrier.begin(partition);
      case 'release-from-backup':
        return this.#backupBarrier.release(partition);
      case 'end-backup':
        this.keptLog.isKept = false;
        return;
      case 'ban-instance':
        return partition.ban(operation.processInstanceKey);
    }
  }

  readLog(lastPosition: number): AsyncIterable<LogBatch> {
    return readLocalLog(this.settings.directories, lastPosition);
  }

  async metrics(): Promise<object[]> {
    return [...(await this.counted.registry.getMetricsAsJSON()), ...(await this.exporters.metrics())];
  }

  #waitWhenDiskIsFull(log: SegmentLog, context: PartitionContext): void {
    const { partitionId } = this;
    const setWaiting = (isWaiting: boolean): void => {
      this.#isLogWaiting = isWaiting;
      this.#admitCommands();
      context.statusChanged();
    };
    log.fullDiskRetry.enable({
      full(error) {
        const message = `Out of disk space: partition ${partitionId} rejects commands until its log can be written`;
        context.logger.error({ error, partitionId }, message);
        setWaiting(true);
      },
      recovered() {
        context.logger.info({ partitionId }, `The log of partition ${partitionId} can be written again`);
        setWaiting(false);
      },
    });
  }

  /** Nothing is written while the disk is full or an exporter is too far behind. */
  #admitCommands(): void {
    this.partition.diskSpace(this.#hasDiskSpace && !this.#isLogWaiting && !this.exporters.stopsCommands);
  }

  async #storePaused(isPaused: boolean): Promise<void> {
    const { directories } = this.settings;
    if (directories !== undefined) await storeProcessingPaused(directories.root, isPaused);
  }

  async close(): Promise<void> {
    // The partition waits for its appends, and a stop must not wait for free space.
    if (this.log instanceof SegmentLog) this.log.fullDiskRetry.disable();
    await this.partition.close();
    await this.exporters.close();
    await this.checkpoints.close();
    await this.log.close();
  }
}

function openMemoryLog({ partitionId, memoryLog }: PartitionSettings, runtime: Runtime): VolatileLog {
  return new VolatileLog({ ...memoryLog, partitionId, runtime });
}

async function openLog(
  directory: string,
  { partitionId, log: settings }: PartitionSettings,
  { checkpoints, metrics, runtime }: Pick<OwnParts, 'checkpoints' | 'metrics' | 'runtime'>,
): Promise<SegmentLog> {
  const openedAt = runtime.monotonicMs();
  const log = await SegmentLog.open({
    ...settings,
    directory,
    partitionId,
    durablePosition: checkpoints.position,
    observer: metrics.log,
  });
  metrics.log.opened(runtime.monotonicMs() - openedAt);
  return log;
}

interface OwnParts extends PartitionParts<ExporterDirector> {
  readonly log: OwnLog;
}

function openExporters(
  { partitionId, directories, exporters, exporting }: PartitionSettings,
  log: OwnLog,
  { logger, exporterThread }: PartitionContext,
  runtime: Runtime,
): Promise<ExporterDirector> {
  return ExporterDirector.open({
    partitionId,
    log:
      directories === undefined
        ? { kind: 'store', store: exportedLog(log) }
        : { kind: 'directory', logDirectory: directories.log, partitionDirectory: directories.root },
    exporters,
    sharedThread: exporterThread,
    settings: exporting,
    committedPosition: log.end.position,
    logger,
    extent: () => ({
      firstPosition: log.firstPosition,
      fill: log instanceof VolatileLog ? log.byteLength / log.maxBytes : 0,
    }),
    runtime,
  });
}

async function openPartition(
  settings: PartitionSettings,
  keptLog: KeptLog,
  parts: OwnParts,
): Promise<Partition> {
  const { log, context } = parts;
  const { partitionId, directories } = settings;
  const isPaused = directories !== undefined && (await isProcessingPaused(directories.root));
  if (isPaused) {
    context.logger.warn(
      { partitionId },
      'Processing of the partition is paused, as it was before the last shutdown',
    );
  }
  const options = partitionOptions(settings, parts);
  return Partition.open({
    ...options,
    lowestExportedPosition: () => (keptLog.isKept ? 0 : options.lowestExportedPosition()),
    logEnd: log.end,
    leader: { nodeId: 0, member: 'local', version: settings.brokerVersion },
    isPaused,
  });
}
