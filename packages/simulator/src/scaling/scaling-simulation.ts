/**
 * Simulates one configuration change of a running cluster from a seed, during which the coordinator or a step's source or target
 * broker is killed. Everything is real code except NATS.
 * It checks that the change ends as planned, that every intermediate configuration is valid, that NATS voters and streams match
 * the configuration, that all confirmed work ends once, that a client without retries notices nothing (unretried-client.ts),
 * that every partition gets new instances, and that replicas converge.
 */
import { clusteredGateway } from '@grevy/cluster';
import { messageOf } from '@grevy/protocol/message-of';
import { drive, VirtualRuntime } from '@grevy/runtime';
import {
  brokerOf,
  isChanging,
  isRefusal,
  partitionOf,
  type BrokerJson,
  type ChangeRequest,
  type ChangeResponse,
  type ChangeStep,
} from '@grevy/scaling';
import { clusterResponse, type Coordinator, COORDINATING_PARTITION_ID } from '@grevy/scaling/changes';
import { BatchOperationEvents } from '../batch-operation-events.js';
import { ConfirmedEvents } from '../confirmed-events.js';
import { DeliveredCommands } from '../delivered-commands.js';
import { checkLogs, UnretriedClient } from '../failovers/unretried-client.js';
import { SimulatedBrokers } from '../simulated-brokers.js';
import { SimulatedNetwork } from '../simulated-channel.js';
import { SimulatedClients } from '../simulated-clients.js';
import { SimulatedProcess } from '../simulated-process.js';
import { ChangesUnderRequests, type ChangeCounts } from './changes-under-requests.js';
import { brokenInvariant } from './configuration-invariants.js';
import { busyScenarioOf, crashOf, scenarioOf, type Crash, type Scenario } from './scenarios.js';
import { simulatedCoordinator } from './simulated-coordinator.js';
import { SimulatedPlacement } from './simulated-placement.js';

const START_MS = 1_700_000_000_000;
const LONGEST_WAIT_MS = 120_000;
const POLL_MS = 250;
const LONGEST_ORDER_PAUSE_MS = 5000;
/**
 * The longest downtime of a broker. Random downtimes up to this are sometimes shorter and sometimes longer than failure detection
 * takes.
 */
const LONGEST_DOWNTIME_MS = 6000;
/** The share of runs in which the coordinator also hangs for a while, and then continues with an outdated view. */
const HANGING_COORDINATORS = 0.25;
/** The longest delays of messages and syncs from which a busy run draws. */
const BUSY_DELAYS_MS = [2, 20, 60];
const BUSY_GATEWAYS = ['busy1', 'busy2'];
const BUSY_LANES = 3;
/** How long a busy run works before and after its change. Leaders still move after the end, because the last step rebalances. */
const BUSY_MARGIN_MS = 3000;
const QUIET = { error: () => undefined, warn: () => undefined, info: () => undefined };

export interface ScalingSimulationResult {
  readonly steps: number;
  readonly versions: number;
  readonly crashes: number;
  /** The number of instances that were confirmed to a client (see `SimulatedClients.confirmed`). */
  readonly instances: number;
  /** How many times two replicas reached the same position, so that their states were compared and found equal. */
  readonly compared: number;
}

/**
 * Runs the simulation. The same seed always gives the same run.
 * @throws {Error} if an invariant is violated
 */
export function simulateScaling(seed: number): Promise<ScalingSimulationResult> {
  return new SimulatedChange(seed, scenarioOf(seed)).run();
}

/**
 * Runs the simulation under so many open requests that it tests the law of failovers (ADR 120) wherever a leader moves.
 * @throws {Error} if the law is broken, or an invariant is violated
 */
export async function simulateBusyScaling(seed: number): Promise<ScalingSimulationResult & ChangeCounts> {
  const change = new SimulatedChange(seed, busyScenarioOf(seed));
  return { ...(await change.run()), ...change.underRequests.counts };
}

class SimulatedChange {
  readonly underRequests: ChangesUnderRequests;
  readonly #runtime: VirtualRuntime;
  readonly #network: SimulatedNetwork;
  readonly #outside: SimulatedProcess;
  readonly #brokers: SimulatedBrokers;
  readonly #placement: SimulatedPlacement;
  readonly #clients: SimulatedClients;
  readonly #events: ConfirmedEvents;
  /** The coordinator of each broker, by node ID. */
  readonly #coordinators = new Map<number, Coordinator>();
  readonly #failed: Promise<never>;
  #fail: (error: unknown) => void = () => undefined;
  #crashed: number | undefined;
  #isOrdering = true;

  constructor(
    private readonly seed: number,
    private readonly scenario: Scenario,
  ) {
    const { dimensions, request, started } = scenario;
    const runtime = (this.#runtime = new VirtualRuntime({ seed, startMs: START_MS }));
    const network = (this.#network = new SimulatedNetwork(runtime));
    this.#outside = new SimulatedProcess(runtime);
    this.#failed = new Promise((_, reject) => {
      this.#fail = reject;
    });
    this.#failed.catch(() => undefined);
    const partitions = request.partitionCount ?? dimensions.partitionsCount;
    const size = { brokers: started, partitions, first: dimensions };
    this.#brokers = new SimulatedBrokers(size, runtime, network, this.#fail, (broker) =>
      this.#coordinators.set(broker.nodeId, simulatedCoordinator(broker, this.#brokers, this.#placement)),
    );
    this.underRequests = new ChangesUnderRequests(this.#brokers, dimensions.clusterSize);
    this.#placement = new SimulatedPlacement(this.#brokers, runtime, this.#fail);
    this.#clients = new SimulatedClients('gateway', runtime, network);
    this.#events = new ConfirmedEvents(
      new DeliveredCommands(dimensions.partitionsCount),
      new BatchOperationEvents(partitions),
    );
    for (let partitionId = 1; partitionId <= partitions; partitionId++) {
      this.#events.follow(this.#brokers.observe(partitionId)).catch(this.#fail);
    }
    this.#checkEveryVersion();
  }

  async run(): Promise<ScalingSimulationResult> {
    const steps = await drive(
      this.#runtime,
      Promise.race([this.#change(), this.#failed]),
      10 * LONGEST_WAIT_MS,
    ).catch((cause: unknown) => {
      throw new Error(`${this.scenario.name}: ${messageOf(cause)}`, { cause });
    });
    return {
      steps,
      versions: this.#brokers.configuration.newest.version - 1,
      crashes: this.#crashed === undefined ? 0 : 1,
      instances: this.#clients.confirmed.length,
      compared: this.#brokers.comparedStates,
    };
  }

  /** Runs the change under load with its crash, checks the result, and returns the number of planned steps. */
  async #change(): Promise<number> {
    const { request, lostBrokerId, isBusy = false, isUndisturbed = false } = this.scenario;
    await this.#clients.deploy();
    const limited =
      request.partitionCount === undefined ? undefined : await this.#clients.startLimitedJobs(this.#events);
    const { gateway, process } = this.#clients;
    const { records } = this.#events;
    const runs = new Set<string>();
    const unretried = new UnretriedClient('once', gateway.bus, process, records, runs, this.#fail);
    await unretried.deploy();
    const ordering = Promise.all([
      this.#keepOrdering(),
      unretried.workWhile(() => this.#isOrdering, 1),
      limited?.workWhile(() => this.#isOrdering),
      isBusy ? this.#keepBusy(runs) : undefined,
    ]);
    // A failed call must end the run at once, because nothing awaits this promise until the change has ended.
    ordering.catch(this.#fail);
    if (isBusy) await this.#outside.sleep(BUSY_MARGIN_MS);
    if (lostBrokerId !== undefined) this.#kill(lostBrokerId);
    const plan = await this.#plan(request);
    await (isUndisturbed ? this.#start(request, plan) : this.#startWithCrash(plan));
    await this.#until(() => this.#openStep() ?? this.#placement.difference);
    if (this.#brokers.configuration.newest.lastChange?.id === plan.changeId) this.#checkLayout(plan);
    await this.#until(() => this.#idlePartition());
    if (isBusy) await this.#stopRemovedBrokers();
    this.#isOrdering = false;
    await ordering;
    checkLogs(records);
    await this.#clients.repeatStarts();
    await limited?.conclude();
    await this.#until(() => this.#clients.lossIn(this.#events) ?? this.#brokers.difference());
    return plan.plannedChanges.length;
  }

  async #startWithCrash(plan: ChangeResponse): Promise<void> {
    const { request, after } = this.scenario;
    const crashed = this.#crashAt(crashOf(this.seed, plan.plannedChanges), plan.plannedChanges);
    await this.#start(request, plan);
    if (this.#runtime.random() < HANGING_COORDINATORS) this.#hangCoordinator();
    const victim = await crashed;
    if (after !== 'loss')
      this.#runtime.after(this.#upTo(LONGEST_DOWNTIME_MS), () => this.#brokers.start(victim));
    if (after === 'loss') await this.#removeByForce(victim, plan.changeId + 1);
    if (after === 'cancel') await this.#cancel(plan.changeId);
  }

  /** Slows messages and syncs down and adds clients, so that a change finds requests at each point of their way. */
  async #keepBusy(runs: Set<string>): Promise<void> {
    const delayMs = (): number => BUSY_DELAYS_MS[Math.floor(this.#upTo(BUSY_DELAYS_MS.length))] ?? 0;
    this.#network.maxDelayMs = delayMs();
    for (const stream of this.#brokers.streams) stream.syncJitterMs = delayMs();
    const work = async (member: string): Promise<void> => {
      const process = new SimulatedProcess(this.#runtime);
      const channel = this.#network.connect(process);
      const { bus } = clusteredGateway({ member, channel, runtime: process, logger: QUIET });
      await this.#until(() => (bus.topology() === undefined ? `${member} finds no cluster.` : undefined));
      const observed = this.underRequests.observe(bus);
      const client = new UnretriedClient(member, observed, process, this.#events.records, runs, this.#fail);
      await client.workWhile(() => this.#isOrdering, BUSY_LANES);
    };
    await Promise.all(BUSY_GATEWAYS.map(work));
  }

  /** Stops the brokers that have left the cluster, as their operator would, while the clients go on. */
  async #stopRemovedBrokers(): Promise<void> {
    const { configuration, processes } = this.#brokers;
    for (const nodeId of processes.keys()) {
      if (brokerOf(configuration.newest, nodeId) === undefined) this.#kill(nodeId);
    }
    await this.#outside.sleep(BUSY_MARGIN_MS);
  }

  #kill(nodeId: number): void {
    this.underRequests.disturbed.add(nodeId);
    this.#brokers.processes[nodeId]?.kill();
  }

  get #coordinatorId(): number | undefined {
    const brokers = this.#brokers;
    return [...this.#coordinators.keys()].find(
      (nodeId) => brokers.isUp(nodeId) && brokers.leads(nodeId, COORDINATING_PARTITION_ID),
    );
  }

  /** Repeats a request as an operator would, until it is accepted or no longer needed. */
  async #request<Response extends object>(
    send: (coordinator: Coordinator) => Promise<Response>,
    isNeeded: () => boolean,
  ): Promise<Response | undefined> {
    let response: Response | undefined;
    await this.#until(async () => {
      if (!isNeeded()) return undefined;
      const coordinator = this.#coordinators.get(this.#coordinatorId ?? -1);
      // The request has a timeout, because a killed coordinator never responds.
      const outcome = coordinator && (await Promise.race([send(coordinator), this.#outside.sleep(1000)]));
      if (outcome === undefined) return 'No coordinator responds.';
      if (isRefusal(outcome)) return outcome.message;
      response = outcome;
      return undefined;
    });
    return response;
  }

  async #plan(request: ChangeRequest): Promise<ChangeResponse> {
    const plan = await this.#request(
      (coordinator) => coordinator.change(request, true),
      () => true,
    );
    if (plan === undefined || isRefusal(plan)) throw new Error('There is no plan.');
    return plan;
  }

  async #start(request: ChangeRequest, { changeId }: ChangeResponse): Promise<void> {
    const isNeeded = () => {
      const { pendingChange, lastChange } = this.#brokers.configuration.newest;
      return ((pendingChange ?? lastChange)?.id ?? 0) < changeId;
    };
    await this.#request((coordinator) => coordinator.change(request, false), isNeeded);
  }

  /** Tries to cancel the change. The addition of partitions cannot be cancelled, so the change may complete instead. */
  async #cancel(changeId: number): Promise<void> {
    const isPending = () => this.#brokers.configuration.newest.pendingChange !== undefined;
    await this.#request((coordinator) => coordinator.cancel(changeId), isPending);
  }

  /**
   * Removes a lost broker by force. That only works while it is a member, so this first waits until it has joined or the change
   * has ended.
   */
  async #removeByForce(lost: number, changeId: number): Promise<void> {
    const { configuration } = this.#brokers;
    const stateOfLost = () => configuration.newest.brokers.find(({ id }) => id === lost)?.state;
    await this.#until(() => (stateOfLost() !== undefined ? undefined : this.#openStep()));
    const request = { brokers: { add: [], remove: [lost] }, isForced: true };
    const isNeeded = () => stateOfLost() !== undefined && configuration.newest.pendingChange?.id !== changeId;
    await this.#request((coordinator) => coordinator.change(request, false), isNeeded);
  }

  /** Kills a broker at the given point of the change, and resolves with its ID. */
  #crashAt({ victim, stepIndex, writes }: Crash, steps: readonly ChangeStep[]): Promise<number> {
    const { configuration } = this.#brokers;
    let versionsInStep = 0;
    return new Promise((resolve) => {
      configuration.onStored(({ pendingChange }) => {
        const completed = pendingChange?.completed.length ?? steps.length;
        if (completed === stepIndex) versionsInStep += 1;
        if (this.#crashed !== undefined || (completed <= stepIndex && versionsInStep <= writes)) return;
        const nodeId = (this.#crashed = this.#brokerInRole(victim, steps[stepIndex]));
        // The victim is killed either at once, before any broker learns of the new configuration, or a little later, while the
        // brokers act on it.
        this.#runtime.after(this.#runtime.random() < 0.5 ? 0 : this.#upTo(2 * POLL_MS), () => {
          this.#kill(nodeId);
          resolve(nodeId);
        });
      });
    });
  }

  /**
   * Returns the broker to kill: the coordinator, or the source or target broker of a step of the cluster change. If the step
   * moves nothing away from a broker, the partition's leader or another member counts as its source.
   */
  #brokerInRole(role: Crash['victim'], step: ChangeStep | undefined): number {
    const brokers = this.#brokers;
    const { newest } = brokers.configuration;
    const partition = step && 'partitionId' in step ? partitionOf(newest, step.partitionId) : undefined;
    const holders = partition?.replicas.map(({ brokerId }) => brokerId) ?? [];
    const others = [...holders, ...newest.brokers.map(({ id }) => id)].filter((id) => id !== step?.brokerId);
    const replaced = step?.operation === 'PARTITION_JOIN' ? step.replaces : undefined;
    const leader = holders.find((id) => partition !== undefined && brokers.leads(id, partition.id));
    const preferred = {
      coordinator: this.#coordinatorId,
      source: replaced ?? leader,
      target: step?.brokerId,
    }[role];
    return [preferred, ...others].find((id) => id !== undefined && brokers.isUp(id)) ?? 0;
  }

  #hangCoordinator(): void {
    this.#runtime.after(this.#upTo(3000), () => {
      const nodeId = this.#coordinatorId ?? -1;
      const process = this.#brokers.processes[nodeId];
      this.underRequests.disturbed.add(nodeId);
      process?.hang();
      this.#runtime.after(this.#upTo(LONGEST_DOWNTIME_MS), () => process?.wakeUp());
    });
  }

  #checkEveryVersion(): void {
    const { dimensions, request, lostBrokerId, after } = this.scenario;
    const lost = lostBrokerId !== undefined || after === 'loss' ? 1 : 0;
    const fewest = Math.min(dimensions.replicationFactor, request.replicationFactor ?? Infinity) - lost;
    let before = this.#brokers.configuration.newest;
    this.#brokers.configuration.onStored((stored) => {
      const broken = brokenInvariant(before, stored, fewest);
      if (broken !== undefined)
        this.#fail(new Error(`In version ${stored.version} it is not true that ${broken}.`));
      before = stored;
    });
  }

  #checkLayout({ expectedTopology }: ChangeResponse): void {
    const { newest } = this.#brokers.configuration;
    if (newest.lastChange?.status !== 'COMPLETED') return;
    const layoutOf = (brokers: readonly BrokerJson[]) =>
      JSON.stringify(brokers.map(({ id, state, partitions }) => [id, state, partitions]));
    const layout = layoutOf(clusterResponse(newest, undefined).brokers);
    if (layout !== layoutOf(expectedTopology))
      throw new Error(`The change has not ended as planned: ${layout}`);
  }

  #openStep(): string | undefined {
    const { newest } = this.#brokers.configuration;
    if (!isChanging(newest)) return undefined;
    const waitingFor = this.#coordinators.get(this.#coordinatorId ?? -1)?.status().pendingChange?.waitingFor;
    return `The change does not end: ${JSON.stringify(newest.pendingChange?.pending[0])} waits for ${waitingFor}.`;
  }

  #idlePartition(): string | undefined {
    const { records } = this.#events;
    const idle = this.#brokers.configuration.newest.partitions.find(
      ({ id }) => !records.some((each) => each.partitionId === id && each.valueType === 'JOB'),
    );
    return idle && `Partition ${idle.id} gets no instances.`;
  }

  async #keepOrdering(): Promise<void> {
    while (this.#isOrdering) {
      await this.#clients.orderOnce();
      await this.#outside.sleep(this.#upTo(LONGEST_ORDER_PAUSE_MS));
    }
  }

  /** Polls until `problemOf` returns undefined, and throws the remaining problem if that takes too long. */
  async #until(problemOf: () => string | undefined | Promise<string | undefined>): Promise<void> {
    const deadlineMs = this.#runtime.monotonicMs() + LONGEST_WAIT_MS;
    for (;;) {
      const problem = await problemOf();
      if (problem === undefined) return;
      if (this.#runtime.monotonicMs() > deadlineMs) throw new Error(problem);
      await this.#outside.sleep(POLL_MS);
    }
  }

  #upTo(limit: number): number {
    return this.#runtime.random() * limit;
  }
}
