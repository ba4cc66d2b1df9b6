/** Three replicas of a partition in processes of their own, under virtual time. */
import {
  Membership,
  rebalance,
  ReplicaSet,
  ReplicatedPartition,
  type ClusterChannel,
  type FollowingState,
  type ReplicaRole,
} from '@grevy/cluster';
import { StreamLog, type PartitionLog } from '@grevy/log';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { initialConfiguration, KnownConfiguration, type ReplicaConfiguration } from '@grevy/scaling';
import { SimulatedNetwork } from '../src/simulated-channel.js';
import { SimulatedProcess } from '../src/simulated-process.js';
import { SimulatedStream } from '../src/simulated-stream.js';

const LONGEST_WAIT_MS = 30_000;

const BROKER = {
  version: '1.0.0',
  host: 'simulated',
  port: 26501,
  shape: { clusterSize: 3, partitionsCount: 1, replicationFactor: 3 },
};

export interface Replica<State> {
  readonly process: SimulatedProcess;
  readonly membership: Membership;
  readonly partition: ReplicatedPartition;
  readonly roles: readonly ReplicaRole[];
  /** What it follows or leads with today. */
  readonly state: State;
}

export interface ReplicasOptions {
  readonly seed?: number;
  /** By node id; 2,500 ms by default. */
  readonly electionTimeoutsMs?: readonly number[];
  /** Those that neither get alerts nor say that they are idle, like older versions. */
  readonly olderNodeIds?: readonly number[];
}

export class Replicas<State> {
  readonly runtime: VirtualRuntime;
  /** The subjects of all that the brokers have published. */
  readonly published: string[] = [];
  readonly failures: unknown[] = [];
  readonly all: Replica<State>[];
  readonly #stream: SimulatedStream;
  readonly #configuration = new KnownConfiguration(initialConfiguration('simulated', BROKER.shape));
  readonly #network: SimulatedNetwork;

  constructor(
    private readonly newState: (process: SimulatedProcess, log: PartitionLog) => State,
    private readonly load: (state: State) => Promise<FollowingState>,
    private readonly rebalanceDelayMs?: number,
    private readonly options: ReplicasOptions = {},
  ) {
    this.runtime = new VirtualRuntime({ seed: options.seed ?? 5, startMs: 1_700_000_000_000 });
    this.#stream = new SimulatedStream(this.runtime);
    this.#network = new SimulatedNetwork(this.runtime);
    this.all = [0, 1, 2].map((nodeId) => this.#start(nodeId));
  }

  /** Ends the process of a replica, and starts another one without data in its place. */
  restart(replica: Replica<State>): void {
    replica.process.kill();
    const nodeId = this.all.indexOf(replica);
    this.all[nodeId] = this.#start(nodeId);
  }

  /** Starts a broker that sends heartbeats, but has not opened its replica. */
  startWithoutReplica(nodeId: number): Membership {
    const runtime = new SimulatedProcess(this.runtime);
    const channel = this.#network.connect(runtime);
    return new Membership({ ...BROKER, nodeId, member: 'opening', channel, runtime });
  }

  delayAppendsOf({ process }: Replica<State>, delayMs: number): void {
    this.#stream.delaysMs.set(process, delayMs);
  }

  /** Stores a configuration in which the replicas of brokers 0, 1 and 2 differ like this from the present one. */
  configure(changes: readonly Partial<ReplicaConfiguration>[]): void {
    const { current } = this.#configuration;
    const partitions = current.partitions.map((partition) => ({
      ...partition,
      replicas: partition.replicas.map((replica) => ({ ...replica, ...changes[replica.brokerId] })),
    }));
    this.#configuration.update({ ...current, version: current.version + 1, partitions });
  }

  rebalance(): void {
    rebalance(this.#network.connect(new SimulatedProcess(this.runtime)));
  }

  /** Lets time pass until a replica leads, other than the one named. */
  async leader(other?: Replica<State>): Promise<Replica<State>> {
    const find = () =>
      this.all.find(
        (replica) => !replica.process.isKilled && replica.partition.role === 'leader' && replica !== other,
      );
    await this.until(() => find() !== undefined);
    const found = find();
    if (found === undefined) throw new Error('Nobody leads.');
    return found;
  }

  until(condition: () => boolean): Promise<void> {
    return this.drive(
      new Promise((resolve) => {
        const look = () => {
          if (condition()) resolve();
          else this.runtime.after(10, look);
        };
        look();
      }),
    );
  }

  pass(durationMs: number): Promise<void> {
    return this.drive(new Promise((resolve) => this.runtime.after(durationMs, resolve)));
  }

  /** Kills a replica's process without an alert reaching the others. */
  killUnnoticed({ process }: Replica<State>): void {
    for (const other of this.all) this.#network.cut(process, other.process);
    process.kill();
  }

  drive<T>(promise: Promise<T>): Promise<T> {
    return drive(this.runtime, promise, LONGEST_WAIT_MS);
  }

  #start(nodeId: number): Replica<State> {
    const process = new SimulatedProcess(this.runtime);
    const member = `${nodeId}-${this.runtime.random()}`;
    const connected = this.#network.connect(process);
    const channel: ClusterChannel = {
      ...connected,
      publish: (subject, ...rest) => {
        this.published.push(subject);
        connected.publish(subject, ...rest);
      },
    };
    const { electionTimeoutsMs = [], olderNodeIds = [] } = this.options;
    const electionTimeoutMs = electionTimeoutsMs[nodeId] ?? 2500;
    const hasAlerts = !olderNodeIds.includes(nodeId);
    const log = new StreamLog({ partitionId: 1, stream: this.#stream.connect(process), runtime: process });
    const roles: ReplicaRole[] = [];
    let state = this.newState(process, log);
    const membership = new Membership({
      ...BROKER,
      nodeId,
      member,
      channel,
      runtime: process,
      hasAlerts,
      electionTimeoutMs,
    });
    const partition = new ReplicatedPartition({
      log,
      membership,
      runtime: process,
      electionTimeoutMs,
      rebalanceDelayMs: this.rebalanceDelayMs,
      replicas: new ReplicaSet(this.#configuration, 1, nodeId),
      load: () => {
        state = this.newState(process, log);
        return this.load(state);
      },
      onRole: (role) => roles.push(role),
      onFailure: (error) => this.failures.push(error),
    });
    return {
      process,
      membership,
      partition,
      roles,
      get state() {
        return state;
      },
    };
  }
}
