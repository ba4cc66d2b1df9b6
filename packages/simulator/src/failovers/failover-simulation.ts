/**
 * Simulates a cluster that loses its leaders again and again, under clients that never retry (unretried-client.ts). The gateways
 * stay up, and every fault ends well within the deadline of a request, so the law of failovers applies to every request.
 * Messages and syncs are slow, so that a fault finds requests at each point between their arrival and their response.
 */
import { clusteredGateway } from '@grevy/cluster';
import type { Bus } from '@grevy/protocol';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { BatchOperationEvents } from '../batch-operation-events.js';
import { ConfirmedEvents } from '../confirmed-events.js';
import { DeliveredCommands } from '../delivered-commands.js';
import { SimulatedBrokers } from '../simulated-brokers.js';
import { SimulatedNetwork } from '../simulated-channel.js';
import { SimulatedClients } from '../simulated-clients.js';
import { SimulatedProcess } from '../simulated-process.js';
import { checkLogs, UnretriedClient } from './unretried-client.js';

const SIZE = { brokers: 3, partitions: 3 };
const START_MS = 1_700_000_000_000;
const FAULTS = 6;
/** The longest time that a fault lasts. With the failover after it, a partition has no leader for less than a deadline. */
const LONGEST_FAULT_MS = 5000;
/** A cut that outlasts the silence after which a broker closes a gateway's channel, and still ends before a deadline. */
const LONG_CUT_MS = 12_000;
/** The time between two faults, in which the cluster recovers. */
const CALM_MS = 6000;
const LONGEST_RUN_MS = 600_000;
const LANES = 3;
/** This broker is never killed or frozen in the runs in which clients use its own gateway. */
const BROKER_WITH_CLIENTS = 2;
const QUIET = { error: () => undefined, warn: () => undefined, info: () => undefined };

export interface FailoverSimulationResult {
  readonly claims: number;
  readonly jobs: number;
  /** The total number of leader epochs of all partitions. */
  readonly epochs: number;
  /** The number of partitions whose log was compacted. */
  readonly compacted: number;
}

/**
 * Runs the simulation. The same seed always gives the same run.
 * @throws {Error} if the law is broken
 */
export function simulateFailovers(seed: number): Promise<FailoverSimulationResult> {
  return new SimulatedFailovers(seed).run();
}

class SimulatedFailovers {
  readonly #runtime: VirtualRuntime;
  readonly #outside: SimulatedProcess;
  readonly #network: SimulatedNetwork;
  readonly #brokers: SimulatedBrokers;
  readonly #events = new ConfirmedEvents(
    new DeliveredCommands(SIZE.partitions),
    new BatchOperationEvents(SIZE.partitions),
  );
  readonly #gateways: { readonly bus: Bus; readonly process: SimulatedProcess }[] = [];
  /** Clients that retry, whose messages and timers cause commands between partitions. */
  readonly #retryingClients: SimulatedClients;
  /** The node IDs of the brokers that may be killed or frozen. */
  readonly #victims: readonly number[];
  readonly #failed: Promise<never>;
  #fail: (error: unknown) => void = () => undefined;
  #lastFault = 'the start';

  constructor(seed: number) {
    const runtime = (this.#runtime = new VirtualRuntime({ seed, startMs: START_MS }));
    this.#outside = new SimulatedProcess(runtime);
    this.#network = new SimulatedNetwork(runtime);
    this.#network.maxDelayMs = this.#any([2, 20, 60]);
    this.#failed = new Promise((_, reject) => (this.#fail = reject));
    this.#failed.catch(() => undefined);
    const hasClientsInBroker = seed % 2 === 0;
    this.#victims = [0, 1, 2].filter((nodeId) => !hasClientsInBroker || nodeId !== BROKER_WITH_CLIENTS);
    // In a third of the runs, the limit of commands in flight is so low that the partitions apply back-pressure.
    const limit = seed % 3 === 0 ? 3 : 100;
    const flowControl = {
      algorithm: 'aimd',
      windowed: true,
      requestTimeoutMs: 200,
      backoffRatio: 0.9,
      initialLimit: limit,
      minLimit: 1,
      maxLimit: limit,
    } as const;
    const partitions = {
      engine: { zone: 'UTC' },
      processing: { flowControl },
      checkpoints: { periodMs: 15_000 },
      log: { segmentBytes: 16 * 1024 },
    };
    const size = { ...SIZE, settings: { partitions } };
    this.#brokers = new SimulatedBrokers(size, runtime, this.#network, this.#fail, (started) => {
      if (hasClientsInBroker && started.nodeId === BROKER_WITH_CLIENTS)
        this.#gateways.push({ bus: started.cluster.bus, process: started.process });
    });
    for (const stream of this.#brokers.streams) stream.syncJitterMs = this.#any([1, 20, 60]);
    for (const member of ['gateway1', 'gateway2']) {
      const process = new SimulatedProcess(runtime);
      const channel = this.#network.connect(process);
      this.#gateways.push({
        process,
        ...clusteredGateway({ member, channel, runtime: process, logger: QUIET }),
      });
    }
    this.#retryingClients = new SimulatedClients('retrying', runtime, this.#network);
    for (let partitionId = 1; partitionId <= SIZE.partitions; partitionId++)
      this.#events.follow(this.#brokers.observe(partitionId)).catch(this.#fail);
  }

  run(): Promise<FailoverSimulationResult> {
    return drive(this.#runtime, Promise.race([this.#work(), this.#failed]), LONGEST_RUN_MS).catch(
      (cause: unknown) => {
        throw new Error(`${String(cause)} (last fault: ${this.#lastFault})`, { cause });
      },
    );
  }

  async #work(): Promise<FailoverSimulationResult> {
    const { records } = this.#events;
    await this.#outside.sleep(CALM_MS);
    const runs = new Set<string>();
    const clients = this.#gateways.map(
      ({ bus, process }, index) => new UnretriedClient(`c${index}`, bus, process, records, runs, this.#fail),
    );
    await Promise.all([clients[0]?.deploy(), this.#retryingClients.deploy()]);
    const ordering = this.#retryingClients.order(this.#runtime.monotonicMs() + FAULTS * CALM_MS);
    let isDisturbed = true;
    const disturbing = this.#disturb().then(() => (isDisturbed = false));
    await Promise.all([
      disturbing,
      ordering,
      ...clients.map((client) => client.workWhile(() => isDisturbed, LANES)),
    ]);
    checkLogs(records);
    return {
      claims: clients.reduce((sum, { claims }) => sum + claims, 0),
      jobs: runs.size,
      epochs: this.#events.epochs,
      compacted: this.#brokers.streams.filter(({ size }) => size.firstEntry > 1).length,
    };
  }

  async #disturb(): Promise<void> {
    for (let count = 0; count < FAULTS; count += 1) {
      await this.#pause(2000);
      const [name, fault] = this.#any(Object.entries(this.#faults()));
      this.#lastFault = name;
      await fault();
      await this.#outside.sleep(CALM_MS);
    }
  }

  #faults(): Record<string, () => Promise<unknown>> {
    const brokers = this.#brokers;
    const network = this.#network;
    const partitionId = this.#any([1, 2, 3]);
    const nodeId = this.#leaderOf(partitionId) ?? this.#any(this.#victims);
    const broker = this.#any(brokers.processes.slice(nodeId, nodeId + 1));
    const { process: gateway } = this.#any(this.#gateways.filter(({ process }) => process !== broker));
    const { process: standalone } = this.#any(
      this.#gateways.filter(({ process }) => !brokers.processes.includes(process)),
    );
    const cut = async (durationMs: number, from = gateway) => {
      const [isForward, isBackward] = this.#any([
        [true, false],
        [false, true],
        [true, true],
      ]);
      if (isForward) network.cut(from, broker);
      if (isBackward) network.cut(broker, from);
      await this.#outside.sleep(durationMs);
      network.heal();
    };
    return {
      kill: () => this.#restart(nodeId),
      'a lost machine': async () => {
        for (const stream of brokers.streams) stream.faults = { ...stream.faults, lostReads: 1 / 3 };
        this.#any(brokers.streams).elect(this.#upTo(3000));
        broker.hang();
        await this.#outside.sleep(LONGEST_FAULT_MS);
        await this.#restart(nodeId);
        for (const stream of brokers.streams) stream.faults = { ...stream.faults, lostReads: 0 };
      },
      'kill of all': () => Promise.all(this.#victims.map((each) => this.#restart(each))),
      'two failovers in a row': async () => {
        const first = this.#restart(nodeId);
        for (let waitedMs = 0; waitedMs < 3000 && this.#leaderOf(partitionId) === undefined; waitedMs += 10)
          await this.#outside.sleep(10);
        await this.#pause(200);
        await Promise.all([first, this.#restart(this.#leaderOf(partitionId))]);
      },
      'a frozen leader that comes back': async () => {
        broker.hang();
        await this.#pause(LONGEST_FAULT_MS);
        broker.wakeUp();
      },
      'a leader that is cut off from the others': async () => {
        for (const stream of brokers.streams) stream.unreachableFrom.add(broker);
        for (const other of brokers.processes) if (other !== broker) network.cut(broker, other);
        await this.#pause(LONGEST_FAULT_MS);
        for (const stream of brokers.streams) stream.unreachableFrom.clear();
        network.heal();
      },
      'appends that arrive after the kill': async () => {
        for (const stream of brokers.streams) stream.delaysMs.set(broker, this.#upTo(1000));
        await this.#pause(1000);
        await this.#restart(nodeId);
      },
      'kill with unprocessed commands': async () => {
        brokers.setPaused(partitionId, true);
        await this.#pause(1500);
        const restarted = this.#restart(nodeId);
        brokers.setPaused(partitionId, false);
        await restarted;
      },
      'kill behind a cut': () =>
        Promise.all([cut(this.#upTo(1500)), this.#pause(1000).then(() => this.#restart(nodeId))]),
      'a cut between a gateway and a leader': () => cut(this.#upTo(LONGEST_FAULT_MS)),
      'a gateway that is cut off for long': () => cut(LONG_CUT_MS, standalone),
      'lost messages': async () => {
        for (let count = 0; count < 8; count += 1) await cut(this.#upTo(60)).then(() => this.#pause(500));
      },
      'a transfer': async () => {
        await this.#restart(nodeId);
        await this.#pause(LONGEST_FAULT_MS);
        brokers.rebalance(this.#any([0, 1, 2]));
      },
      'an election in the stream': async () => this.#any(brokers.streams).elect(this.#upTo(3000)),
    };
  }

  /** Returns the partition's leader, if it may be killed. */
  #leaderOf(partitionId: number): number | undefined {
    return this.#victims.find((each) => this.#brokers.isUp(each) && this.#brokers.leads(each, partitionId));
  }

  async #restart(nodeId: number | undefined): Promise<void> {
    if (nodeId === undefined) return;
    this.#brokers.processes[nodeId]?.kill();
    await this.#pause(LONGEST_FAULT_MS);
    this.#brokers.start(nodeId);
  }

  #pause(longestMs: number): Promise<void> {
    return this.#outside.sleep(this.#upTo(longestMs));
  }

  #upTo(longestMs: number): number {
    return this.#runtime.random() * longestMs;
  }

  #any<T>(choices: readonly T[]): T {
    const choice = choices[Math.floor(this.#runtime.random() * choices.length)];
    if (choice === undefined) throw new Error('There is nothing to choose from.');
    return choice;
  }
}
