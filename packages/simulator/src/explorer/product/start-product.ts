/**
 * Runs the whole product in one thread, deterministically from one seed. docs/contributing/explorer.md says what is real and what
 * is simulated.
 */
import { inspect } from 'node:util';
import type { Partition, ReplayedBatch } from '@grevy/broker';
import type { EngineEnvironment, EngineState } from '@grevy/engine';
import type { AnyRecord } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { isChanging } from '@grevy/scaling';
import { COORDINATING_PARTITION_ID } from '@grevy/scaling/changes';
import {
  MAX_ADDED_PARTITIONS,
  MAX_RECORDS,
  MAX_RUNAWAY_RECORDS,
  RESPONSE_TIMEOUT_MS,
  REST_TIMEOUT_MS,
} from '../limits.js';
import { Violation } from '../oracle.js';
import {
  ADMINISTRATOR,
  type Disturbance,
  EndlessScenario,
  type Installation,
  type LoggedError,
  type Product,
  type Request,
  type Response,
} from '../product.js';
import { CommittedLogs } from './committed-logs.js';
import { InstalledBrokers, type RunningServer } from './installed-brokers.js';
import { ProductTime } from './product-time.js';
import { ReplayedStates } from './replayed-states.js';
import { pendingWork } from './resting-point.js';

/** After this long without a new record, no message between brokers is in flight any more. */
const SILENCE_MS = 8;
/**
 * The wait after a start, which is long enough for the gateway to poll the identity data and for a new leader to write its own
 * records.
 */
const SILENCE_AFTER_START_MS = 1200;

export async function startProduct(installation: Installation, seed: number): Promise<Product> {
  const product = new SimulatedProduct(installation, seed);
  await product.recover();
  return product;
}

class SimulatedProduct implements Product {
  readonly loggedErrors: LoggedError[] = [];
  readonly #time: ProductTime;
  readonly #brokers: InstalledBrokers;
  readonly #logs = new CommittedLogs((record) => this.#brokers.project(record));
  readonly #replayed = new ReplayedStates();
  /** The number of log records at the last time when the simulated system was idle. */
  #restingCount = 0;

  constructor(
    readonly installation: Installation,
    seed: number,
  ) {
    const time = (this.#time = new ProductTime(seed, () => {
      const { length } = this.records;
      if (length > MAX_RECORDS && installation.maxLoopSteps === undefined) throw new EndlessScenario();
      if (length > MAX_RUNAWAY_RECORDS)
        throw new Violation('runaways: every loop is stopped', `${length} records`);
    }));
    const onError = (error: unknown) => {
      this.loggedErrors.push({ message: messageOf(error), detail: inspect(error, { depth: 4 }) });
    };
    this.#brokers = new InstalledBrokers(installation, time, onError);
    const { simulated } = this.#brokers;
    simulated.streams.forEach(
      (_, index) => void this.#logs.follow(simulated.observe(index + 1)).catch(onError),
    );
  }

  get partitionIds(): readonly number[] {
    return this.#brokers.simulated.configuration.newest.partitions.map(({ id }) => id);
  }

  get records(): readonly AnyRecord[] {
    return this.#logs.records;
  }

  get nowMs(): number {
    return this.#time.now();
  }

  async call(caller: string, request: Request): Promise<Response> {
    const { frontend } = this.#brokers;
    if (frontend === undefined) throw new Error('The gateway is not running.');
    const { hasAuthorizations, hasTenants } = this.installation;
    const call = frontend.send(request, hasAuthorizations ? caller : hasTenants ? ADMINISTRATOR : undefined);
    const unanswered = () => new Violation(`${request.operation} is answered`, 'there is no response');
    const whole = await this.#time.await(call.ended, RESPONSE_TIMEOUT_MS, unanswered);
    if (whole === undefined) await this.#rest(SILENCE_MS);
    const response = whole ?? call.cancel();
    await this.#rest(whole === undefined ? SILENCE_MS : 0);
    return response;
  }

  async advance(durationMs: number): Promise<void> {
    this.#time.setForward(durationMs);
    // An empty write wakes each partition, which would otherwise take several seconds to notice that the wall clock has moved.
    for (const partitionId of this.partitionIds) this.#brokers.leaderOf(partitionId)?.write([]);
    await this.#rest(0);
  }

  async disturb(disturbance: Disturbance): Promise<void> {
    switch (disturbance.kind) {
      case 'restart':
        await this.#restart(this.#brokers.servers, disturbance.isKilled);
        break;
      case 'failover': {
        const leading = this.#brokers.serverLeading(disturbance.partitionId);
        if (leading !== undefined) await this.#restart([leading], true);
        break;
      }
      case 'add-partition':
        await this.#addPartition();
    }
    await this.recover();
  }

  /** Waits until every broker runs and the gateway knows the leaders. */
  async recover(): Promise<void> {
    const brokers = this.#brokers;
    const isServing = () =>
      brokers.servers.length === this.installation.brokers &&
      brokers.frontend !== undefined &&
      this.partitionIds.every((partitionId) => brokers.isRouted(partitionId));
    await this.#require('the brokers start', isServing);
    await this.#rest(SILENCE_AFTER_START_MS);
  }

  stateOf(partitionId: number): EngineState {
    return this.#leaderOf(partitionId).engine.state;
  }

  replayedStateOf(partitionId: number): EngineState {
    return this.#replayed.after(this.batchesOf(partitionId), this.environmentOf(partitionId));
  }

  environmentOf(partitionId: number): EngineEnvironment {
    return this.#leaderOf(partitionId).engine.environment;
  }

  batchesOf(partitionId: number): readonly ReplayedBatch[] {
    return this.#logs.batchesOf(partitionId);
  }

  async close(): Promise<void> {
    for (const readModel of this.#brokers.readModels) await readModel.close();
  }

  #leaderOf(partitionId: number): Partition {
    const leader = this.#brokers.leaderOf(partitionId);
    if (leader === undefined) throw new Error(`Partition ${partitionId} has no leader.`);
    return leader;
  }

  /** Restarts servers. Any brokers that keep running take over the partitions before the stopped ones start again. */
  async #restart(servers: readonly RunningServer[], isKilled: boolean): Promise<void> {
    const brokers = this.#brokers;
    const stopped = Promise.all(servers.map((server) => brokers.stop(server, isKilled)));
    await this.#time.await(stopped, REST_TIMEOUT_MS, () => new Violation('the brokers stop', 'they do not'));
    const isTakenOver = () => this.partitionIds.every((id) => brokers.leaderOf(id) !== undefined);
    if (brokers.servers.length > 0) await this.#require('another broker takes over', isTakenOver);
    for (const { nodeId } of servers) brokers.simulated.start(nodeId);
  }

  async #addPartition(): Promise<void> {
    const partitionCount = this.partitionIds.length + 1;
    if (partitionCount > this.installation.partitions + MAX_ADDED_PARTITIONS) return;
    const { configuration } = this.#brokers.simulated;
    const isAdded = () =>
      configuration.newest.partitions.length === partitionCount && !isChanging(configuration.newest);
    const deadlineMs = this.#time.monotonicMs() + REST_TIMEOUT_MS;
    let refusal: unknown;
    // The request is retried, because the coordinator refuses while a replica catches up, and the simulated configuration store
    // fails at random.
    while (!isAdded()) {
      if (this.#time.monotonicMs() > deadlineMs)
        throw new Violation('a partition is added', inspect(refusal));
      const coordinator = this.#brokers.serverLeading(COORDINATING_PARTITION_ID)?.coordinator;
      const remember = (outcome: unknown) => (refusal = outcome);
      if (isChanging(configuration.newest)) refusal = coordinator?.status().pendingChange;
      else coordinator?.change({ partitionCount }, false).then(remember, remember);
      await this.#time.runFor(500);
    }
  }

  async #require(rule: string, isMet: () => boolean): Promise<void> {
    if (!(await this.#time.runUntil(isMet, REST_TIMEOUT_MS))) throw new Violation(rule, 'not in time');
  }

  /** Waits until the product is idle. It waits for at least `silenceMs`, even if no record has been written. */
  async #rest(silenceMs: number): Promise<void> {
    const deadlineMs = this.#time.monotonicMs() + REST_TIMEOUT_MS;
    if (silenceMs > 0) await this.#time.runFor(silenceMs);
    for (;;) {
      const work = this.#pendingWork();
      if (work === undefined && this.records.length === this.#restingCount) return;
      if (this.#time.monotonicMs() > deadlineMs)
        throw new Violation(`the product comes to rest, but ${work}`, 'still');
      this.#restingCount = this.records.length;
      if (work === undefined) for (const readModel of this.#brokers.readModels) readModel.write();
      else this.#restingCount = -1;
      await this.#time.runFor(SILENCE_MS);
    }
  }

  #pendingWork(): string | undefined {
    const { partitionIds, nowMs } = this;
    for (const partitionId of partitionIds) {
      const leader = this.#brokers.leaderOf(partitionId);
      const work = pendingWork({
        leader,
        readPosition: this.#logs.positionOf(partitionId),
        partitionIds,
        lastSequenceAt: (receiver) =>
          this.#brokers.leaderOf(receiver)?.engine.state.inbox.lastSequenceFrom(partitionId),
        nowMs,
      });
      if (work !== undefined) return work;
      if (!this.#brokers.isRouted(partitionId)) return 'the gateway does not know a leader';
    }
    return undefined;
  }
}
