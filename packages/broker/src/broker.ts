/** A broker: it owns a data directory and the partitions in it, and offers them on the bus. */
import type { DueCommand } from '@grevy/engine';
import { ProgressMonitor, type PartitionOperation } from '@grevy/management';
import type { Bus, Channel, ClusterTopology, CommandRequest, CommandTarget, Runtime } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { type ConfigurationSource, type ConfigurationStore, isCopy } from '@grevy/scaling';
import { AdjustableClock } from './adjustable-clock.js';
import { ANY_SEQUENCE, probeTo } from './core/command-exchange.js';
import type { BrokerLogger } from './broker-logger.js';
import { DataDirectory } from './data-directory/data-directory.js';
import { networkFileSystemOf } from './data-directory/network-file-system.js';
import { DiskSpaceMonitor } from './disk/disk-space-monitor.js';
import { freeBytesOf, type DiskWatermarks } from './disk/disk-watermarks.js';
import { openProbeFile, SyncProbe, type ProbeFile } from './disk/sync-probe.js';
import type { ExporterSpec } from './exporting/exporter-spec.js';
import { HostedPartitions } from './hosting/hosted-partitions.js';
import { localStalls } from './hosting/local-stalls.js';
import { localTopology } from './hosting/local-topology.js';
import { openOwnConfiguration } from './hosting/own-configuration.js';
import type { StartCompanion } from './hosting/partition-companion.js';
import { PartitionOpener } from './hosting/partition-opener.js';
import { LocalBus } from './local-bus.js';
import { registerBrokerGauges } from './metrics/broker-gauges.js';
import { BrokerMetrics } from './metrics/broker-metrics.js';
import { OpenJobStreams } from './open-job-streams.js';
import { DIRECT_LINKS, type PartitionLinks } from './partition-links.js';
import type { PartitionContext } from './partition/partition-context.js';
import type { PartitionPort } from './partition/partition-port.js';
import type { CommonPartitionSettings } from './partition/partition-settings.js';
import type { BrokerCluster } from './replicas/broker-cluster.js';

export interface BrokerOptions {
  /** The directory for logs and checkpoints. If it is undefined, everything is kept in memory. */
  readonly dataDirectory: string | undefined;
  /**
   * The initial number of partitions of a broker that stores its own configuration; 1 by default. The value is ignored once that
   * configuration has been changed.
   */
  readonly partitionCount?: number | undefined;
  /**
   * The initial cluster ID of a broker that stores its own configuration. The value is ignored once that configuration has been
   * changed.
   */
  readonly clusterId?: string | undefined;
  /** A random ID that identifies a broker outside a cluster while it runs. See `ClusterTopology`. */
  readonly singleBrokerId?: string | undefined;
  /** Whether partitions run on worker threads. By default they do if there is more than one partition. */
  readonly threads?: boolean;
  /**
   * The maximum number of partition threads; 0 disables them. The default is one thread per core, leaving one core for the
   * gateway.
   */
  readonly maxThreads?: number | undefined;
  /** The version that is written into records and shown in the topology, as `major.minor.patch`. */
  readonly version: string;
  /** Address that the topology shows to clients. */
  readonly advertisedHost: string;
  readonly advertisedPort: number;
  readonly exporters: readonly ExporterSpec[];
  readonly startCompanion?: StartCompanion | undefined;
  readonly logger: BrokerLogger;
  readonly partitions?: CommonPartitionSettings;
  /** Replaces the system's clock and timers. It can be used only if the partitions run on the broker's own thread. */
  readonly runtime?: Runtime;
  readonly links?: PartitionLinks;
  /** Other brokers and gateways; undefined when there are none. */
  readonly cluster?: BrokerCluster | undefined;
  /** The free space that the disk must have. If it is undefined, the disk is not monitored. */
  readonly diskWatermarks?: DiskWatermarks | undefined;
  /** Returns the free space of the data directory. By default, the file system is queried. */
  readonly freeBytes?: (directory: string) => Promise<number>;
  /** Opens the file that is synced to measure the disk's latency. By default, that file is in the data directory. */
  readonly openProbeFile?: () => Promise<ProbeFile>;
  /** Whether CLOCK commands may move the time. */
  readonly isClockAdjustable?: boolean;
}

export class Broker {
  readonly metrics = new BrokerMetrics(() => this.partitions);
  readonly jobStreams = new OpenJobStreams();
  /** The clock that operators can move; undefined unless `isClockAdjustable` is set. */
  readonly adjustableClock: AdjustableClock | undefined;
  readonly #bus: LocalBus;
  #directory: DataDirectory | undefined;
  #configuration: ConfigurationSource | undefined;
  /**
   * Whether the installation was marked as a restored copy of another installation when this broker started. The mark is read
   * only once, so removing it takes effect at the next start.
   */
  #isCopy = false;
  #configurationStore: ConfigurationStore | undefined;
  #unsubscribe: (() => void) | undefined;
  #hosted: HostedPartitions | undefined;
  #diskSpace: DiskSpaceMonitor | undefined;
  #syncProbe: SyncProbe | undefined;
  #progress: ProgressMonitor | undefined;

  /**
   * Opens the data directory and recovers its partitions.
   * @throws when the directory is in use by another process, of a newer format or another number of partitions, or
   * damaged
   */
  static async start(options: BrokerOptions): Promise<Broker> {
    const broker = new Broker(options);
    try {
      await broker.#open();
    } catch (error) {
      await broker.close();
      throw error;
    }
    return broker;
  }

  private constructor(private readonly options: BrokerOptions) {
    registerBrokerGauges(this.metrics.registry, () => this);
    this.adjustableClock =
      options.isClockAdjustable === true ? new AdjustableClock(this, this.#runtime) : undefined;
    this.#bus = new LocalBus({
      runtime: this.#runtime,
      jobStreams: this.jobStreams,
      topology: () => this.#topology(),
      post: (command) => this.#deliver(command),
    });
    options.cluster?.links.onReconnect?.((partitionId) => this.#retransmitTo(partitionId));
  }

  get bus(): Bus & CommandTarget {
    return this.options.cluster?.bus ?? this.#bus;
  }

  /** Serves the bus to a gateway at the other end of a channel (`RemoteBus`), until the channel closes. */
  serve(channel: Channel): void {
    this.#bus.serve(channel);
  }

  /** The open partitions, ordered by ID. */
  get partitions(): readonly PartitionPort[] {
    return this.#hosted?.all ?? [];
  }

  /** The cluster configuration, which determines the partitions of this broker. */
  get configuration(): ConfigurationSource {
    if (this.#configuration === undefined)
      throw new Error('The broker has not opened its data directory yet.');
    return this.#configuration;
  }

  /** Where a single broker keeps its configuration; undefined when its cluster keeps it. */
  get configurationStore(): ConfigurationStore | undefined {
    return this.#configurationStore;
  }

  /**
   * Whether the active partitions work and, in a cluster, this broker has caught up, so that another broker may be stopped. A
   * partition that rejects commands because of a full disk still counts as ready.
   */
  get isReady(): boolean {
    return (
      this.options.cluster?.hasCaughtUp?.() !== false &&
      this.#progress?.isReady !== false &&
      this.#hosted?.active.every(
        ({ status }) => status.health === 'HEALTHY' || status.health === 'UNHEALTHY',
      ) === true
    );
  }

  /** Whether all partitions are open and accept commands, and no exporter is blocked or has failed. */
  get isHealthy(): boolean {
    return (
      this.isReady &&
      this.stalls.length === 0 &&
      this.#hosted?.hasFailures === false &&
      this.partitions.every(({ status }) => status.health === 'HEALTHY' && status.exportersHealthy)
    );
  }

  /** One sentence for each piece of work that has made no progress for longer than a failover takes. */
  get stalls(): readonly string[] {
    return this.#progress?.stalls ?? [];
  }

  get exporterIds(): readonly string[] {
    return this.options.exporters.map(({ id }) => id);
  }

  /** Free bytes of the disk with the data, as of the last check; undefined if the disk is not monitored. */
  get freeDiskBytes(): number | undefined {
    return this.#diskSpace?.freeBytes;
  }

  /** Applies an operation to every partition, and resolves when all partitions have finished it. */
  async operateAll(operation: PartitionOperation): Promise<void> {
    await this.#hosted?.operateAll(operation);
  }

  /** Asks all leaders of the cluster that are not the preferred replica to step down. Does not wait for the transfers. */
  rebalance(): void {
    this.options.cluster?.rebalance?.();
  }

  /**
   * Stops accepting commands, lets the commands in flight finish, takes the final checkpoints and releases the data directory.
   */
  async close(): Promise<void> {
    this.#bus.close();
    this.#diskSpace?.close();
    this.#syncProbe?.close();
    this.#progress?.close();
    this.#unsubscribe?.();
    await this.#hosted?.close();
    await this.options.cluster?.close();
    await this.#directory?.close();
  }

  get #runtime(): Runtime {
    return this.options.runtime ?? SYSTEM_RUNTIME;
  }

  async #open(): Promise<void> {
    const { dataDirectory, partitionCount = 1, cluster, startCompanion } = this.options;
    if (dataDirectory !== undefined) {
      const firstCount = cluster?.configuration?.current.routing.messagePartitionCount ?? partitionCount;
      this.#directory = await DataDirectory.open(dataDirectory, firstCount);
      await this.#warnOfNetwork(dataDirectory);
    }
    const configuration = (this.#configuration =
      cluster?.configuration ??
      (this.#configurationStore = await openOwnConfiguration(this.#directory, this.options)));
    this.#isCopy = isCopy(configuration.current);
    this.#unsubscribe = configuration.onChange(() => this.#bus.topologyChanged());
    this.#hosted = this.#hostedPartitions(configuration);
    await this.#hosted.start(startCompanion, () =>
      cluster?.joined({
        bus: this.#bus,
        configuration,
        serve: (channel) => this.serve(channel),
        partitions: () => this.partitions,
        syncMs: () => this.#syncProbe?.latencyMs ?? 0,
        disk: () => {
          const [freeBytes, reservedBytes = 0] = [
            this.freeDiskBytes,
            this.options.diskWatermarks?.processingBytes,
          ];
          return freeBytes === undefined ? undefined : { freeBytes, reservedBytes };
        },
      }),
    );
    await this.#watchDisk();
    this.#monitorProgress();
  }

  #monitorProgress(): void {
    const { dataDirectory, cluster, logger } = this.options;
    const openFile =
      this.options.openProbeFile ??
      (dataDirectory === undefined ? undefined : () => openProbeFile(dataDirectory));
    // An in-memory broker is not monitored: it has no disk or network that could stall, and its virtual clock may skip years.
    if (openFile === undefined) return;
    const runtime = this.#runtime;
    const probe = (this.#syncProbe = new SyncProbe(openFile, runtime, logger));
    const check = () => [...localStalls(this.partitions, probe.latencyMs), ...(cluster?.stalls?.() ?? [])];
    this.#progress = new ProgressMonitor({ check, runtime, logger });
  }

  #hostedPartitions(configuration: ConfigurationSource): HostedPartitions {
    const { cluster, threads, maxThreads, partitions, version, exporters, diskWatermarks, logger } =
      this.options;
    const runtime = this.#runtime;
    const isClockAdjustable = this.adjustableClock !== undefined;
    return new HostedPartitions({
      nodeId: cluster?.nodeId ?? 0,
      configuration,
      directory: this.#directory,
      isReplicated: cluster?.openPartition !== undefined,
      settings: { ...partitions, brokerVersion: version, exporters, isClockAdjustable, diskWatermarks },
      opener: new PartitionOpener({
        threads,
        maxThreads,
        cluster,
        runtime,
        logger,
        jobStreams: this.jobStreams,
        contextOf: (partitionId) => this.#contextOf(partitionId),
        sendCommand: (command) => this.#send(command),
      }),
      runtime,
      logger,
      onOpened: (partition) => this.#bus.addPartition(partition),
      onClosed: (partitionId) => {
        this.#bus.removePartition(partitionId);
        cluster?.partitionClosed?.(partitionId);
      },
    });
  }

  async #warnOfNetwork(directory: string): Promise<void> {
    const fileSystem = await networkFileSystemOf(directory);
    if (fileSystem === undefined) return;
    this.options.logger.warn(
      { directory, fileSystem },
      `The data directory is on a network file system (${fileSystem}): use a local disk, or data may be corrupted when the network fails`,
    );
  }

  async #watchDisk(): Promise<void> {
    const { diskWatermarks, dataDirectory, freeBytes, logger, cluster } = this.options;
    if (diskWatermarks === undefined || dataDirectory === undefined) return;
    this.#diskSpace = await DiskSpaceMonitor.start({
      watermarks: diskWatermarks,
      directory: dataDirectory,
      freeBytes: freeBytes ?? freeBytesOf,
      logger,
      onLogCapacity: cluster?.setLogCapacity,
      onChange: (isEnough) => {
        void this.operateAll({ kind: 'disk-space', isEnough })
          .then(() => this.#bus.topologyChanged())
          .catch((error: unknown) =>
            logger.error({ error }, 'A partition could not be notified of the free disk space'),
          );
      },
    });
  }

  #contextOf(partitionId: number): PartitionContext {
    return {
      logger: this.options.logger,
      jobStreams: this.jobStreams,
      jobsAvailable: (jobType) => this.#bus.jobsAvailable(jobType, partitionId),
      pushJob: (push) => {
        void this.jobStreams.pushOrYield(push, (commands) =>
          this.#bus.partition(partitionId)?.write(commands),
        );
      },
      sendCommand: (command) => this.#send(command),
      statusChanged: () => this.#bus.topologyChanged(),
    };
  }

  #send(command: CommandRequest): void {
    const links = this.options.links ?? this.options.cluster?.links ?? DIRECT_LINKS;
    links.carry(command, (arrived) => this.#deliver(arrived));
  }

  /** Commands that were lost with a partition's leader must not wait for their backoff, because a response may wait for them. */
  #retransmitTo(receiverId: number): void {
    for (const { partitionId } of this.partitions)
      if (partitionId !== receiverId) this.#deliver(probeTo(partitionId, receiverId, ANY_SEQUENCE));
  }

  #deliver(command: CommandRequest): void {
    const partition = this.#bus.partition(command.partitionId);
    // Without disk space, the command is dropped. Its sender retransmits it until it is acknowledged (spec 15 §6).
    if (partition?.status.health === 'UNHEALTHY') return;
    partition?.write([command as DueCommand]);
  }

  #topology(): ClusterTopology | undefined {
    const { version, advertisedHost: host, advertisedPort: port, singleBrokerId } = this.options;
    const topology = localTopology(
      this.configuration.current,
      { nodeId: 0, host, port, version },
      this.partitions,
    );
    return (
      topology && {
        ...topology,
        ...(singleBrokerId && { singleBrokerId }),
        ...(this.#isCopy && { isCopy: true }),
      }
    );
  }
}
