/**
 * A workload of long polls for jobs, at three gateways (ADR 28). The polls differ in tenants,
 * permissions and capacity, and some disconnect early.
 * Even under faults, a poll must get only permitted jobs, and no more than it asked for. A locked job must reach its poll or be
 * yielded, unless a request has failed.
 * Without faults, a new job must go to the oldest of a gateway's waiting polls with the same tenants and permissions. At a
 * current gateway, it must be activated in the log append that creates it, unless a checkpoint ends that append (spec 01 §4.1).
 */
import { openGateway, type GatewayServices, type PolledJob } from '@grevy/gateway';
import {
  DEFAULT_TENANT_ID,
  keyToText,
  NO_KEY,
  partitionOfKey,
  VALUE_TYPES,
  type AnyRecord,
  type Bus,
  type Key,
  type Sender,
} from '@grevy/protocol';
import type { ConfirmedEvents } from './confirmed-events.js';
import { oneTask } from './simulated-broadcaster.js';
import type { SimulatedProcess } from './simulated-process.js';

const TYPE = 'polled';
const TENANT_IDS = [DEFAULT_TENANT_ID, 'other'];
const PROCESS_IDS = ['polled-a', 'polled-b'];
const PARTITION_IDS = [1, 2, 3];
const TIMEOUT_MS = 10_000;
const LONGEST_PAUSE_MS = 1500;
/** The time after which an action of the simulated clients must have taken full effect, if no faults are injected. */
const STEP_MS = 200;
/**
 * The wait after the faults end. By then the gateways have reconnected, and the leaders no longer avoid gateways that were slow.
 */
const SETTLING_MS = 5000;
const LONGEST_WAIT_MS = 150_000;
const CALM_ROUNDS = 10;

/** Decides which jobs a poll may get. */
interface Scope {
  readonly tenantIds: readonly string[];
  readonly processIds?: readonly string[];
}

const EVERYTHING: Scope = { tenantIds: TENANT_IDS };
const SCOPES: readonly Scope[] = [
  EVERYTHING,
  { tenantIds: [DEFAULT_TENANT_ID] },
  { tenantIds: ['other'] },
  { tenantIds: TENANT_IDS, processIds: ['polled-a'] },
];

interface Gateway {
  readonly bus: Bus;
  readonly services: GatewayServices;
}

interface Poll {
  /** The poll's worker name, which identifies it in the logs. */
  readonly name: string;
  readonly gateway: Gateway;
  readonly scope: Scope;
  readonly maxJobs: number;
  readonly jobKeys: Key[];
  isOpen: boolean;
  leave(): void;
}

const modelOf = (id: string) => ({
  resourceName: `${id}.bpmn`,
  resource: oneTask(id, TYPE),
});

export class WaitingPolls {
  /** The number of jobs that were activated in the append that created them, counted while no faults are injected. */
  sharedAppends = 0;
  readonly #gateways: readonly Gateway[];
  readonly #polls = new Map<string, Poll>();
  /**
   * The polls whose activation request failed, and the jobs whose yield request failed. They are exempt from the checks, because
   * a gateway cannot know whether a failed request took effect.
   */
  readonly #unknown = new Set<string | Key>();

  /** @param process the simulated process in which the clients run. No faults are injected into it. */
  constructor(
    hosts: readonly { readonly bus: Bus; readonly process: SimulatedProcess }[],
    private readonly process: SimulatedProcess,
    private readonly events: ConfirmedEvents,
    private readonly checkpointPositionsOf: (partitionId: number) => readonly number[],
  ) {
    this.#gateways = [...hosts, ...hosts.slice(0, 1)].map(({ bus, process: runtime }) => {
      const { services } = openGateway({ bus: this.#observed(bus), runtime });
      return { bus, services };
    });
  }

  /** Deploys the models. It must be called while no faults are injected. */
  async start(): Promise<void> {
    for (const tenantId of TENANT_IDS) {
      const value = VALUE_TYPES.DEPLOYMENT.value.create({ resources: PROCESS_IDS.map(modelOf), tenantId });
      const request = { valueType: 'DEPLOYMENT', intent: 'CREATE', key: NO_KEY, value } as const;
      await this.#any(this.#gateways).bus.send(
        { ...request, partitionId: 1, authorizedTenants: TENANT_IDS },
        TIMEOUT_MS,
      );
    }
  }

  async workWhile(goesOn: () => boolean): Promise<void> {
    const { process } = this;
    while (goesOn()) {
      const poll = this.#open(this.#any(SCOPES));
      await process.sleep(process.random() * LONGEST_PAUSE_MS);
      for (let count = this.#any([0, 1, 1, 3]); count > 0; count--) void this.#createJob();
      // Some polls disconnect almost at once, possibly while a job is on its way to them.
      if (process.random() < 0.3) process.after(process.random() * 10, () => poll.leave());
    }
  }

  /**
   * Runs the final checks. It must be called after the faults have ended.
   * @throws {Error} if a check fails
   */
  async conclude(): Promise<void> {
    await this.process.sleep(SETTLING_MS);
    for (let round = 0; round < CALM_ROUNDS; round++) {
      await this.#finishAllJobs();
      await this.#checkCalmRound();
    }
    await this.#finishAllJobs();
    this.#checkLocks();
  }

  async #checkCalmRound(): Promise<void> {
    const { epochs } = this.events;
    const polls: Poll[] = [];
    for (let count = this.#any([1, 3, 6]); count > 0; count--) {
      polls.push(this.#open(this.#any(SCOPES)));
      await this.process.sleep(STEP_MS);
    }
    for (const poll of polls) if (this.process.random() < 0.2) poll.leave();
    await this.process.sleep(STEP_MS);
    // This poll disconnects so late that the leaders do not know about it yet when the job is created.
    if (this.process.random() < 0.5) this.#any(polls).leave();
    const open = polls.filter(({ isOpen }) => isOpen);
    const known = this.events.records.length;
    await this.#createJob();
    await this.process.sleep(STEP_MS);
    const records = this.events.records.slice(known).filter(isAboutPolledJobs);
    const created = records.find((record) => record.valueType === 'JOB' && record.intent === 'CREATED');
    // The round is not checked if a leader has changed, which can still happen while leadership returns to the preferred brokers.
    if (created?.valueType !== 'JOB' || this.events.epochs !== epochs) return;
    const job = `Job ${keyToText(created.key)}`;
    const waiting = open.filter(({ scope }) => mayGet(scope, created.value));
    const batch = records.find((each) => each.valueType === 'JOB_BATCH' && each.value.jobKeys.length > 0);
    if (batch?.valueType !== 'JOB_BATCH') {
      if (waiting.length > 0) throw new Error(`${job} does not reach a waiting poll.`);
      return;
    }
    const taker = waiting.find(({ name }) => name === batch.value.worker);
    if (taker === undefined) throw new Error(`${job} was locked for a poll that does not wait for it.`);
    if (waiting.find(({ gateway, scope }) => gateway === taker.gateway && scope === taker.scope) !== taker)
      throw new Error(`${job} has passed over an older poll.`);
    const isBetween = (position: number) => position >= created.position && position < batch.position;
    if (this.events.shareAppend(created, batch)) this.sharedAppends += 1;
    else if (!this.checkpointPositionsOf(created.partitionId).some(isBetween))
      throw new Error(`${job} was not activated in the append that created it.`);
  }

  #checkLocks(): void {
    const lockedCounts = new Map<Poll, number>();
    const undelivered = new Set<Key>();
    for (const { valueType, intent, key, value } of this.events.records.filter(isAboutPolledJobs)) {
      if (intent === 'FAILED') undelivered.delete(key);
      if (intent === 'TIMED_OUT' && undelivered.delete(key) && !this.#unknown.has(key))
        throw new Error(`Job ${keyToText(key)} was locked for a poll that has never got it.`);
      const poll = valueType === 'JOB_BATCH' ? this.#polls.get(value.worker) : undefined;
      if (valueType !== 'JOB_BATCH' || poll === undefined) continue;
      if (!value.jobs.every((job) => mayGet(poll.scope, job)))
        throw new Error(`A job of another tenant or process was locked for ${poll.name}.`);
      const count = (lockedCounts.get(poll) ?? 0) + value.jobKeys.length;
      lockedCounts.set(poll, count);
      const isKnown = !this.#unknown.has(poll.name);
      if ((isKnown ? count : poll.jobKeys.length) > poll.maxJobs)
        throw new Error(`More jobs were locked for ${poll.name} than it has asked for.`);
      for (const jobKey of value.jobKeys)
        if (isKnown && !poll.jobKeys.includes(jobKey)) undelivered.add(jobKey);
    }
  }

  async #finishAllJobs(): Promise<void> {
    for (let waitedMs = 0; waitedMs < LONGEST_WAIT_MS; waitedMs += LONGEST_PAUSE_MS) {
      for (const poll of this.#polls.values()) poll.leave();
      await this.process.sleep(STEP_MS);
      const isUnfinished = (record: AnyRecord) =>
        record.intent === 'CREATED' && !this.events.completed.has(keyToText(record.key));
      if (!this.events.records.some((record) => isAboutPolledJobs(record) && isUnfinished(record))) return;
      this.#open(EVERYTHING, 100);
      await this.process.sleep(LONGEST_PAUSE_MS);
    }
    throw new Error('A polled job does not end.');
  }

  #open(scope: Scope, maxJobs = this.#any([1, 1, 2, 32])): Poll {
    const gateway = this.#any(this.#gateways);
    const name = `poll ${this.#polls.size + 1}`;
    const end = () => void (poll.isOpen = false);
    const leave = (): void => {
      if (!poll.isOpen) return;
      end();
      onGone();
    };
    const poll: Poll = { name, gateway, scope, maxJobs, jobKeys: [], isOpen: true, leave };
    this.#polls.set(name, poll);
    const { tenantIds, processIds } = scope;
    const onGone = gateway.services.longPolling.serve({
      request: {
        ...{ jobType: TYPE, worker: name, maxJobs, timeoutMs: TIMEOUT_MS, waitMs: TIMEOUT_MS },
        ...{ fetchVariables: [], tenantIds, authorizedTenants: tenantIds },
        restriction: processIds && { processIds, sender: workerOf(processIds) },
      },
      client: {
        get gone() {
          return !poll.isOpen;
        },
        send: (jobs) => jobs.forEach((job) => this.#complete(poll, job)),
        complete: end,
        fail: end,
      },
    });
    return poll;
  }

  #complete({ gateway, jobKeys, isOpen }: Poll, { key }: PolledJob): void {
    // If the poll has already ended, its job is not completed and stays activated. `#checkLocks` reports that as a fault.
    if (!isOpen) return;
    jobKeys.push(key);
    const request = {
      valueType: 'JOB',
      intent: 'COMPLETE',
      key,
      value: VALUE_TYPES.JOB.value.create({}),
    } as const;
    void gateway.bus.send(
      { ...request, partitionId: partitionOfKey(key), authorizedTenants: TENANT_IDS },
      TIMEOUT_MS,
    );
  }

  async #createJob(): Promise<void> {
    const value = VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create({
      bpmnProcessId: this.#any(PROCESS_IDS),
      tenantId: this.#any(TENANT_IDS),
    });
    const request = { valueType: 'PROCESS_INSTANCE_CREATION', intent: 'CREATE', key: NO_KEY, value } as const;
    await this.#any(this.#gateways).bus.send(
      { ...request, partitionId: this.#any(PARTITION_IDS), authorizedTenants: TENANT_IDS },
      TIMEOUT_MS,
    );
  }

  /** Wraps a bus to record failed requests. */
  #observed(bus: Bus): Bus {
    return {
      topology: () => bus.topology(),
      onTopologyChange: (listener) => bus.onTopologyChange(listener),
      onJobsAvailable: (listener) => bus.onJobsAvailable(listener),
      onReconnect: (listener) => bus.onReconnect?.(listener) ?? (() => undefined),
      openJobStream: (spec, push) => bus.openJobStream(spec, push),
      send: async (request, timeoutMs) => {
        const outcome = await bus.send(request, timeoutMs);
        if (outcome.kind !== 'failed') return outcome;
        if (request.intent === 'FAIL') this.#unknown.add(request.key);
        else if ('worker' in request.value) this.#unknown.add(request.value.worker);
        return outcome;
      },
    };
  }

  #any<T>(choices: readonly T[]): T {
    const choice = choices[Math.floor(this.process.random() * choices.length)];
    if (choice === undefined) throw new Error('There is nothing to choose from.');
    return choice;
  }
}

function isAboutPolledJobs({ recordType, value }: AnyRecord): boolean {
  return recordType === 'EVENT' && 'type' in value && value.type === TYPE;
}

function mayGet({ tenantIds, processIds }: Scope, job: PolledJob['job']): boolean {
  return tenantIds.includes(job.tenantId) && processIds?.includes(job.bpmnProcessId) !== false;
}

function workerOf(resourceIds: readonly string[]): Sender {
  const grants = { PROCESS_DEFINITION: { UPDATE_PROCESS_INSTANCE: { resourceIds, properties: [] } } };
  return {
    kind: 'client',
    name: 'worker',
    permissions: { kind: 'granted', grants, username: undefined, groups: [] },
  };
}
