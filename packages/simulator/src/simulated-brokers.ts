/**
 * The brokers of a simulated cluster with their engines. Each runs in a simulated process that can be killed, while logs,
 * snapshots and disks survive.
 */
import { Broker, type BrokerOptions, type PartitionLinks } from '@grevy/broker';
import { clusteredBroker, type JoinedCluster, type PartitionMetadata } from '@grevy/cluster';
import { StreamLog } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import {
  initialConfiguration,
  replicaOf,
  type ClusterConfiguration,
  type ClusterDimensions,
  type ConfigurationStore,
} from '@grevy/scaling';
import { ReplicaStates } from './replica-states.js';
import { SimulatedConfiguration } from './scaling/simulated-configuration.js';
import type { SimulatedNetwork } from './simulated-channel.js';
import { SimulatedDisk } from './simulated-disk.js';
import { type ObservedLog, observedLog } from './observed-log.js';
import { SimulatedProcess } from './simulated-process.js';
import { SimulatedSnapshots } from './simulated-snapshots.js';
import { NO_FAULTS, SimulatedStream } from './simulated-stream.js';

export interface ClusterSize {
  readonly brokers: number;
  readonly partitions: number;
  /** The initial dimensions of a cluster that is going to be scaled. By default, every broker has every partition. */
  readonly first?: ClusterDimensions;
  /** Broker settings that override the simulation's defaults. */
  readonly settings?: Partial<Pick<BrokerOptions, 'version' | 'partitions' | 'exporters'>>;
}

export interface StartedBroker {
  readonly nodeId: number;
  readonly broker: Broker;
  readonly cluster: JoinedCluster;
  readonly store: ConfigurationStore;
  readonly process: SimulatedProcess;
}

const VERSION = '8.3.13';
const ELECTION_TIMEOUT_MS = 2500;
/** The partition settings. They compact the log so often that a restarted broker may find that the records it needs are gone. */
const PARTITION_SETTINGS = {
  engine: { zone: 'UTC' },
  checkpoints: { periodMs: 10_000 },
  log: { segmentBytes: 16 * 1024 },
};
/**
 * The settings of one broker, whose tiny cache makes it read most state back from checkpoints. It must still reach the same state
 * as the others.
 */
const LITTLE_MEMORY = { ...PARTITION_SETTINGS, state: { budgetBytes: 8 * 1024 } };

/** The share of commands between partitions that are delivered a second time, after a delay of up to `LATEST_REPETITION_MS`. */
const REPEATED_COMMANDS = 0.1;
const LATEST_REPETITION_MS = 60_000;

export class SimulatedBrokers {
  /** The log stream of each partition. Partition 1 has the index 0. */
  readonly streams: readonly SimulatedStream[];
  readonly configuration: SimulatedConfiguration;
  /** The process of each broker, by node ID. */
  readonly processes: SimulatedProcess[] = [];
  /** The latency of the disks that are slow, by node id. */
  readonly syncMs = new Map<number, number>();
  /** The brokers that have finished starting, by node ID. */
  readonly #brokers: (Broker | undefined)[] = [];
  readonly #snapshots: readonly SimulatedSnapshots[];
  /** The disk of each replica, by `<node ID>/<partition ID>`. */
  readonly #disks = new Map<string, SimulatedDisk>();
  /** The positions of the checkpoints that each disk has had. */
  readonly #checkpointPositions = new Map<SimulatedDisk, number[]>();
  readonly #metadata = new Map<string, Uint8Array>();
  readonly #states = new ReplicaStates();
  #starts = 0;
  /** The number of replicas that had to start from a snapshot. */
  restored = 0;

  /**
   * Creates the simulated brokers.
   * @param onError is called with each error that a broker logs or fails with
   */
  constructor(
    private readonly size: ClusterSize,
    private readonly runtime: Runtime,
    private readonly network: SimulatedNetwork,
    private readonly onError: (error: unknown) => void,
    private readonly onStarted?: (broker: StartedBroker) => void,
  ) {
    const { brokers, partitions: partitionsCount } = size;
    const { first = { clusterSize: brokers, partitionsCount, replicationFactor: brokers } } = size;
    this.configuration = new SimulatedConfiguration(initialConfiguration('simulated', first));
    this.configuration.onStored((stored) => this.#deleteMovedReplicas(stored));
    this.streams = Array.from(
      { length: size.partitions },
      () => new SimulatedStream(runtime, NO_FAULTS, this.syncMs),
    );
    this.#snapshots = this.streams.map(() => new SimulatedSnapshots());
    for (let nodeId = 0; nodeId < size.brokers; nodeId++) this.start(nodeId);
  }

  /** How often two replicas were found to have the same state at the same position. */
  get comparedStates(): number {
    return this.#states.compared;
  }

  /**
   * Looks for a partition whose replicas have their newest checkpoints at different positions. If there is one, this triggers new
   * checkpoints and returns a message about that partition. Otherwise it returns undefined.
   */
  difference(): string | undefined {
    const behind = this.configuration.newest.partitions.find(({ id, replicas }) => {
      const positions = new Set(replicas.map(({ brokerId }) => this.#diskOf(brokerId, id).newest.position));
      return positions.size > 1 || positions.has(0);
    });
    if (behind === undefined) return undefined;
    this.takeCheckpoints();
    return `The replicas of partition ${behind.id} do not come to the same position.`;
  }

  /**
   * Returns for each node ID the positions at which the partition's replica has taken checkpoints since its disk was last wiped.
   */
  checkpointPositionsOf(partitionId: number): readonly (readonly number[])[] {
    return this.processes.map(
      (_, nodeId) => this.#checkpointPositions.get(this.#diskOf(nodeId, partitionId)) ?? [],
    );
  }

  /** Makes all replicas take a checkpoint now, so that replicas at the same position can be compared. */
  takeCheckpoints(): void {
    this.processes.forEach((process, nodeId) => {
      process.defer(() => {
        for (const partition of this.#brokers[nodeId]?.partitions ?? []) {
          // The checkpoint fails if the broker is just giving up the partition, which is harmless.
          partition.checkpoint().catch(() => undefined);
        }
      });
    });
  }

  /** Makes every leader that is not the preferred one transfer its leadership. */
  rebalance(nodeId: number): void {
    this.processes[nodeId]?.defer(() => this.#brokers[nodeId]?.rebalance());
  }

  /**
   * Pauses or resumes a partition. While paused, it appends commands but does not process them. A restart of its broker resumes
   * it.
   */
  setPaused(partitionId: number, isPaused: boolean): void {
    const kind = isPaused ? 'pause-processing' : 'resume-processing';
    this.processes.forEach((process, nodeId) => {
      process.defer(() => {
        const replica = this.#brokers[nodeId]?.partitions.find((each) => each.partitionId === partitionId);
        replica?.operate({ kind }).catch(this.onError);
      });
    });
  }

  /** Returns the broker with this node ID, or undefined while it is starting or down. */
  broker(nodeId: number): Broker | undefined {
    return this.isUp(nodeId) ? this.#brokers[nodeId] : undefined;
  }

  isUp(nodeId: number): boolean {
    return this.processes[nodeId]?.isKilled === false;
  }

  /** Whether a broker believes that it leads a partition. */
  leads(nodeId: number, partitionId: number): boolean {
    const replica = this.#brokers[nodeId]?.partitions.find((each) => each.partitionId === partitionId);
    return replica?.epoch !== undefined;
  }

  leadsAll(nodeId: number): boolean {
    return this.#brokers[nodeId]?.partitions.every(({ epoch }) => epoch !== undefined) ?? false;
  }

  /** Erases the disks of a broker that was killed. */
  wipe(nodeId: number): void {
    this.streams.forEach((_, index) => this.#disks.delete(`${nodeId}/${index + 1}`));
  }

  /** Starts a broker with the data on its disks. Any earlier broker with this node ID must have been killed. */
  start(nodeId: number): void {
    const process = new SimulatedProcess(this.runtime);
    this.processes[nodeId] = process;
    this.#brokers[nodeId] = undefined;
    this.#starts += 1;
    const quiet = () => undefined;
    const error = (fields: object, message: string) => {
      if (!process.isKilled) this.onError(new Error(message, { cause: fields }));
    };
    const logger = { debug: quiet, info: quiet, warn: quiet, error };
    const { version = VERSION, partitions = nodeId === 0 ? LITTLE_MEMORY : PARTITION_SETTINGS } =
      this.size.settings ?? {};
    const joining = { version, host: 'simulated', port: 26501, logger, runtime: process };
    const store = this.configuration.connect(nodeId, process);
    const claimStreams = (partitionId: number) => void (this.#stream(partitionId).leaderId = nodeId);
    const writeAndSync = () => process.sleep(this.syncMs.get(nodeId) ?? 0);
    const cluster = clusteredBroker({
      member: `broker${this.#starts}`,
      settings: { nodeId },
      broker: { ...joining, leadership: { electionTimeoutMs: ELECTION_TIMEOUT_MS } },
      hasAlerts: true,
      openDisk: (partitionId) => this.#diskOf(nodeId, partitionId).connect(process),
      cluster: {
        channel: this.network.connect(process),
        configuration: store,
        log: (partitionId) => Promise.resolve(this.log(partitionId, process)),
        probeLog: (partitionId) => Promise.resolve(this.#stream(partitionId).respondsTo(process)),
        claimStreams,
        leadStreamHere: (partitionId) => Promise.resolve(claimStreams(partitionId)),
        logSize: (partitionId) => Promise.resolve(this.#stream(partitionId).size),
        snapshots: (partitionId) => Promise.resolve(this.#snapshotsOf(partitionId).connect(process)),
        metadata: (partitionId) => Promise.resolve(this.#metadataOf(partitionId)),
        close: () => Promise.resolve(),
      },
    });
    Broker.start({
      dataDirectory: undefined,
      threads: false,
      version,
      advertisedHost: joining.host,
      advertisedPort: joining.port,
      exporters: this.size.settings?.exporters ?? [],
      logger,
      runtime: process,
      partitions,
      cluster,
      openProbeFile: () => Promise.resolve({ writeAndSync, close: () => Promise.resolve() }),
      links: repeating(cluster.links, process),
    }).then(
      (broker) => {
        if (this.processes[nodeId] !== process) return;
        this.#brokers[nodeId] = broker;
        this.onStarted?.({ nodeId, broker, cluster, store, process });
      },
      (failure: unknown) => {
        if (!process.isKilled) this.onError(failure);
      },
    );
  }

  /** Connects a process to the log of a partition. */
  log(partitionId: number, process: SimulatedProcess): StreamLog {
    const stream = this.#stream(partitionId).connect(process);
    return new StreamLog({ partitionId, stream, runtime: process });
  }

  observe(partitionId: number): ObservedLog {
    return observedLog(partitionId, this.#stream(partitionId), this.runtime);
  }

  /**
   * Deletes the disks of replicas that have moved away. A real broker does that in its data directory, which simulated brokers
   * lack.
   */
  #deleteMovedReplicas(configuration: ClusterConfiguration): void {
    for (const name of this.#disks.keys()) {
      const [nodeId = 0, partitionId = 0] = name.split('/').map(Number);
      if (replicaOf(configuration, partitionId, nodeId) === undefined) this.#disks.delete(name);
    }
  }

  #stream(partitionId: number): SimulatedStream {
    return ofPartition(this.streams, partitionId);
  }

  #snapshotsOf(partitionId: number): SimulatedSnapshots {
    return ofPartition(this.#snapshots, partitionId);
  }

  #diskOf(nodeId: number, partitionId: number): SimulatedDisk {
    const name = `${nodeId}/${partitionId}`;
    const known = this.#disks.get(name);
    if (known !== undefined) return known;
    const positions: number[] = [];
    const disk: SimulatedDisk = new SimulatedDisk({
      committed: () => {
        positions.push(disk.newest.position);
        this.#compare(partitionId, disk);
      },
      restored: () => (this.restored += 1),
    });
    this.#disks.set(name, disk);
    this.#checkpointPositions.set(disk, positions);
    return disk;
  }

  #compare(partitionId: number, { newest }: SimulatedDisk): void {
    const all = this.processes.map((_, nodeId) => this.#diskOf(nodeId, partitionId).newest);
    try {
      this.#states.compare(partitionId, newest, all);
    } catch (difference) {
      this.onError(difference);
    }
  }

  #metadataOf(partitionId: number): PartitionMetadata {
    return {
      read: (name) => Promise.resolve(this.#metadata.get(`${partitionId}/${name}`)),
      write: (name, bytes) => {
        this.#metadata.set(`${partitionId}/${name}`, bytes);
        return Promise.resolve();
      },
    };
  }
}

function repeating(links: PartitionLinks, process: SimulatedProcess): PartitionLinks {
  return {
    carry(command, deliver) {
      links.carry(command, deliver);
      if (process.random() >= REPEATED_COMMANDS) return;
      process.after(process.random() * LATEST_REPETITION_MS, () => links.carry(command, deliver));
    },
  };
}

function ofPartition<T>(all: readonly T[], partitionId: number): T {
  const own = all[partitionId - 1];
  if (own === undefined) throw new Error(`There is no partition ${partitionId}.`);
  return own;
}
