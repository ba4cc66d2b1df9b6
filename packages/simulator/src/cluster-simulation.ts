/**
 * Simulates a whole cluster in one thread from one seed: three brokers, two gateways with clients and workers, the log streams
 * and the network, all of which fail at random.
 * It checks that every confirmed command takes effect exactly once, that no key is issued twice, that replicas have the same
 * state and history at the same position, and that readiness is reported correctly under a lasting fault (lasting-faults.ts).
 * A third of the seeds also has a job policy (limited-jobs.ts), and another third has long polls (waiting-polls.ts).
 */
import { drive, VirtualRuntime } from '@grevy/runtime';
import { BatchOperationEvents } from './batch-operation-events.js';
import { ConfirmedEvents } from './confirmed-events.js';
import { DeliveredCommands } from './delivered-commands.js';
import { endureFault, LASTING_FAULTS } from './lasting-faults.js';
import { compareHistories } from './replica-histories.js';
import { SimulatedBrokers } from './simulated-brokers.js';
import { SimulatedNetwork } from './simulated-channel.js';
import { SimulatedClients } from './simulated-clients.js';
import { SimulatedProcess } from './simulated-process.js';
import { NO_FAULTS, type StreamFaults } from './simulated-stream.js';
import { WaitingPolls } from './waiting-polls.js';

const SIZE = { brokers: 3, partitions: 3 };
const FAULTY_MS = 90_000;
const LONGEST_RECOVERY_MS = 120_000;
/**
 * The longest time for which the simulation pauses a partition. It is long enough that other partitions resend their unanswered
 * commands.
 */
const LONGEST_LATENESS_MS = 50_000;
/** Within this time, every broker that a fault has stopped or killed is running again. */
const LAST_FAULT_MS = 10_000;
const START_MS = 1_700_000_000_000;

/** The faults that are temporarily injected into the log stream of a partition. */
const SLOW_STREAM: StreamFaults = {
  maxDelayMs: 1000,
  lostRequests: 0.05,
  lostAnswers: 0.05,
  mostBehind: 3,
  mostMissing: 3,
};

/** At this interval, all replicas take a checkpoint at the same time, and their states are compared. */
const COMPARISON_MS = 10_000;

export interface ClusterSimulationResult {
  /** The number of instances that were confirmed to a client (see `SimulatedClients.confirmed`). */
  readonly instances: number;
  /** The number of commands in the logs. */
  readonly commands: number;
  /**
   * The total number of messages, signals, deployments and deletions that took effect. All but the messages count once for each
   * partition.
   */
  readonly deliveries: number;
  /** The number of batch operation items that were executed, skipped or failed. */
  readonly batchItems: number;
  /** The number of instances whose history was deleted, and is gone on every replica. */
  readonly deletedInstances: number;
  /** The number of jobs that were activated for a waiting poll in the same log append that created them. */
  readonly sharedAppends: number;
  readonly faults: number;
  /** The total number of leader epochs of all partitions. */
  readonly epochs: number;
  /** The number of replicas that started from a snapshot, because the log had been compacted. */
  readonly restored: number;
  /** How often two replicas were at the same position, and had the same state. */
  readonly compared: number;
}

/**
 * Runs the simulation. The same seed always gives the same run.
 * @throws {Error} if an invariant is violated
 */
export async function simulateCluster(seed: number): Promise<ClusterSimulationResult> {
  const cluster = new SimulatedCluster(new VirtualRuntime({ seed, startMs: START_MS }));
  await cluster.run({ hasJobPolicy: seed % 3 === 1, hasWaitingPolls: seed % 3 === 2 });
  return cluster.result;
}

class SimulatedCluster {
  #faults = 0;
  #deletedInstances = 0;
  #polls: WaitingPolls | undefined;
  readonly #network: SimulatedNetwork;
  readonly #brokers: SimulatedBrokers;
  readonly #clients: readonly SimulatedClients[];
  readonly #events = new ConfirmedEvents(
    new DeliveredCommands(SIZE.partitions),
    new BatchOperationEvents(SIZE.partitions),
  );
  readonly #failed: Promise<never>;

  constructor(private readonly runtime: VirtualRuntime) {
    this.#network = new SimulatedNetwork(runtime);
    let fail: (error: unknown) => void = () => undefined;
    this.#failed = new Promise((_, reject) => {
      fail = reject;
    });
    this.#failed.catch(() => undefined);
    this.#brokers = new SimulatedBrokers(SIZE, runtime, this.#network, (error) => fail(error));
    this.#clients = ['gateway1', 'gateway2'].map(
      (name) => new SimulatedClients(name, runtime, this.#network),
    );
    for (const clients of this.#clients) clients.peers = this.#clients;
    for (let partitionId = 1; partitionId <= SIZE.partitions; partitionId++) {
      this.#events.follow(this.#brokers.observe(partitionId)).catch(fail);
    }
  }

  get result(): ClusterSimulationResult {
    const { epochs, commands, deliveries } = this.#events;
    const { restored, comparedStates: compared } = this.#brokers;
    const instances = this.#clients.reduce((sum, { confirmed }) => sum + confirmed.length, 0);
    return {
      instances,
      commands,
      deliveries: deliveries.count,
      batchItems: this.#events.batchOperations.outcomes,
      deletedInstances: this.#deletedInstances,
      sharedAppends: this.#polls?.sharedAppends ?? 0,
      faults: this.#faults,
      epochs,
      restored,
      compared,
    };
  }

  async run({
    hasJobPolicy,
    hasWaitingPolls,
  }: Record<'hasJobPolicy' | 'hasWaitingPolls', boolean>): Promise<void> {
    const [first] = this.#clients;
    await this.#drive(first?.deploy() ?? Promise.resolve());
    await this.#until(() =>
      this.#events.deliveries.count === 0 ? 'Nothing was deployed.' : this.#problem(),
    );
    await this.#drive(Promise.all(this.#clients.map(({ broadcaster }) => broadcaster.startListeners())));
    const limited =
      hasJobPolicy && first ? await this.#drive(first.startLimitedJobs(this.#events)) : undefined;
    if (hasWaitingPolls) await this.#startPolls();
    const endMs = this.runtime.monotonicMs() + FAULTY_MS;
    this.#compareAgainAndAgain();
    const ordering = Promise.all(
      this.#clients.flatMap((clients) => [
        clients.order(endMs),
        clients.broadcaster.sendUntil(endMs),
        clients.operator.workUntil(endMs),
      ]),
    );
    const limiting = limited?.workWhile(() => this.runtime.monotonicMs() < endMs);
    const polling = this.#polls?.workWhile(() => this.runtime.monotonicMs() < endMs);
    await this.#drive(this.#disturb(endMs));
    this.#calmDown();
    await this.#drive(Promise.all([ordering, limiting, polling, this.#pause(LAST_FAULT_MS)]));
    // The job policy, which limits the number of active jobs, is checked before any further failover. A new leader would recover
    // a leaked permit, and so hide the bug.
    if (limited !== undefined) await this.#drive(limited.conclude());
    if (this.#polls !== undefined) await this.#drive(this.#polls.conclude());
    for (let nodeId = 0; nodeId < SIZE.brokers; nodeId++) await this.#leadAlone(nodeId);
    await this.#drive(Promise.all(this.#clients.map((clients) => clients.repeatStarts())));
    await this.#drive(this.#endureLastingFault());
    await this.#until(() => this.#problem() ?? this.#brokers.difference());
    for (let partitionId = 1; partitionId <= SIZE.partitions; partitionId++) {
      const records = this.#events.records.filter((record) => record.partitionId === partitionId);
      const interruptions = this.#brokers.checkpointPositionsOf(partitionId);
      this.#deletedInstances += compareHistories(partitionId, records, interruptions);
    }
  }

  #startPolls(): Promise<void> {
    const hosts = this.#clients.map(({ gateway, process }) => ({ bus: gateway.bus, process }));
    this.#polls = new WaitingPolls(hosts, new SimulatedProcess(this.runtime), this.#events, (partitionId) =>
      this.#brokers.checkpointPositionsOf(partitionId).flat(),
    );
    return this.#drive(this.#polls.start());
  }

  /** Makes one broker lead all partitions and process some work, because a bug in a follower's state shows only once it leads. */
  async #leadAlone(nodeId: number): Promise<void> {
    const others = this.#brokers.processes.filter((_, each) => each !== nodeId);
    for (const other of others) other.hang();
    await this.#until(() =>
      this.#brokers.leadsAll(nodeId) ? undefined : `Broker ${nodeId} does not take over.`,
    );
    await this.#drive(
      Promise.all(this.#clients.flatMap((clients) => [clients.orderOnce(), clients.broadcaster.sendBurst()])),
    );
    for (const other of others) other.wakeUp();
    // During this pause, the former leaders learn that they were deposed.
    await this.#drive(this.#pause(1000));
  }

  async #endureLastingFault(): Promise<void> {
    const nodeId = Math.floor(this.#upTo(SIZE.brokers));
    const fault = LASTING_FAULTS[Math.floor(this.#upTo(LASTING_FAULTS.length))] ?? 'cut link';
    this.#brokers.rebalance(nodeId);
    await this.#pause(LAST_FAULT_MS);
    const cluster = {
      brokers: this.#brokers,
      clients: this.#clients,
      network: this.#network,
      runtime: this.runtime,
    };
    await endureFault(cluster, fault, nodeId);
  }

  /** Advances virtual time until `problemOf` returns undefined, and throws the remaining problem if that takes too long. */
  async #until(problemOf: () => string | undefined): Promise<void> {
    for (let waitedMs = 0; ; waitedMs += 1000) {
      const problem = problemOf();
      if (problem === undefined) return;
      if (waitedMs >= LONGEST_RECOVERY_MS) throw new Error(problem);
      await this.#drive(this.#pause(1000));
    }
  }

  #drive<T>(promise: Promise<T>): Promise<T> {
    return drive(this.runtime, Promise.race([promise, this.#failed]), FAULTY_MS + LONGEST_RECOVERY_MS);
  }

  async #disturb(endMs: number): Promise<void> {
    while (this.runtime.monotonicMs() < endMs) {
      await this.#pause(this.#upTo(6000));
      this.#disturbOnce();
      this.#faults += 1;
    }
  }

  #disturbOnce(): void {
    const { processes, streams } = this.#brokers;
    const nodeId = Math.floor(this.#upTo(SIZE.brokers));
    const broker = processes[nodeId];
    const all = [...processes, ...this.#clients.map(({ process }) => process)];
    const other = all[Math.floor(this.#upTo(all.length))];
    const stream = streams[Math.floor(this.#upTo(streams.length))];
    if (broker === undefined || other === undefined || stream === undefined) return;
    const faults = [
      () => this.#restart(nodeId, this.#upTo(5000)),
      () => {
        if (this.#restart(nodeId, this.#upTo(5000))) this.#brokers.wipe(nodeId);
      },
      () => {
        broker.hang();
        this.runtime.after(this.#upTo(10_000), () => broker.wakeUp());
      },
      () => {
        this.#brokers.syncMs.set(nodeId, this.#upTo(3000));
        this.runtime.after(this.#upTo(30_000), () => this.#brokers.syncMs.delete(nodeId));
      },
      () => stream.elect(this.#upTo(3000)),
      () => {
        stream.faults = { ...SLOW_STREAM, maxDelayMs: this.#upTo(SLOW_STREAM.maxDelayMs) };
        this.runtime.after(this.#upTo(8000), () => {
          stream.faults = NO_FAULTS;
        });
      },
      () => {
        this.#network.cut(broker, other);
        if (this.runtime.random() < 0.5) this.#network.cut(other, broker);
        this.runtime.after(this.#upTo(8000), () => this.#network.heal());
      },
      () => {
        // Delay the broker's writes and then restart it, so that those writes may arrive when another broker already leads.
        for (const each of streams) each.delaysMs.set(broker, this.#upTo(3000));
        this.runtime.after(this.#upTo(2000), () => this.#restart(nodeId, this.#upTo(5000)));
      },
      () => processes.forEach((_, each) => this.#restart(each, this.#upTo(1000))),
      () => this.#brokers.rebalance(nodeId),
      () => {
        const partitionId = streams.indexOf(stream) + 1;
        this.#brokers.setPaused(partitionId, true);
        this.runtime.after(this.#upTo(LONGEST_LATENESS_MS), () =>
          this.#brokers.setPaused(partitionId, false),
        );
      },
    ];
    faults[Math.floor(this.#upTo(faults.length))]?.();
  }

  /** Kills a broker and starts it again after a delay. Returns false if the broker is already down. */
  #restart(nodeId: number, afterMs: number): boolean {
    const killed = this.#brokers.processes[nodeId];
    if (killed?.isKilled !== false) return false;
    killed.kill();
    this.runtime.after(afterMs, () => this.#brokers.start(nodeId));
    return true;
  }

  #calmDown(): void {
    this.#brokers.syncMs.clear();
    this.#network.heal();
    for (const process of this.#brokers.processes) process.wakeUp();
    for (const stream of this.#brokers.streams) stream.faults = NO_FAULTS;
    for (let partitionId = 1; partitionId <= SIZE.partitions; partitionId++)
      this.#brokers.setPaused(partitionId, false);
  }

  /**
   * Describes an expectation that the logs do not meet yet. Callers retry, because the log reader may lag behind the responses to
   * clients.
   */
  #problem(): string | undefined {
    for (const clients of this.#clients) {
      const loss = clients.lossIn(this.#events);
      if (loss !== undefined) return loss;
    }
    const { missing } = this.#events.deliveries;
    if (missing !== undefined) return `${missing} does not take effect.`;
    return this.#events.batchOperations.problem(
      this.#clients.flatMap(({ operator }) => [...operator.confirmedOperations]),
    );
  }

  #compareAgainAndAgain(): void {
    this.runtime.after(COMPARISON_MS, () => {
      this.#brokers.takeCheckpoints();
      this.#compareAgainAndAgain();
    });
  }

  #upTo(limit: number): number {
    return this.runtime.random() * limit;
  }

  #pause(durationMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.runtime.after(durationMs, resolve);
    });
  }
}
