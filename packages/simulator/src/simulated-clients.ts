/**
 * A gateway with a client and a worker in one simulated process. They record every confirmation, so that it can be checked
 * against the logs.
 */
import { GrevyClient, inProcess } from '@grevy/client';
import { clusteredGateway, type ClusteredGateway } from '@grevy/cluster';
import { openGateway, type GatewayServices } from '@grevy/gateway';
import type { Runtime } from '@grevy/protocol';
import type { ConfirmedEvents } from './confirmed-events.js';
import { LimitedJobs } from './limited-jobs.js';
import { LISTENER, SimulatedBroadcaster } from './simulated-broadcaster.js';
import type { SimulatedNetwork } from './simulated-channel.js';
import { PARKED, SimulatedOperator } from './simulated-operator.js';
import { SimulatedProcess } from './simulated-process.js';

/** A process with a job followed by a message catch event, whose subscription is usually on another partition. */
const ORDER = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
  <bpmn:message id="m" name="paid"><bpmn:extensionElements><zeebe:subscription correlationKey="=id" /></bpmn:extensionElements></bpmn:message>
  <bpmn:process id="order" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:sequenceFlow id="a" sourceRef="start" targetRef="charge" />
    <bpmn:serviceTask id="charge"><bpmn:extensionElements><zeebe:taskDefinition type="charge" /></bpmn:extensionElements></bpmn:serviceTask>
    <bpmn:sequenceFlow id="b" sourceRef="charge" targetRef="paid" />
    <bpmn:intermediateCatchEvent id="paid"><bpmn:messageEventDefinition messageRef="m" /></bpmn:intermediateCatchEvent>
    <bpmn:sequenceFlow id="c" sourceRef="paid" targetRef="end" />
    <bpmn:endEvent id="end" />
  </bpmn:process>
</bpmn:definitions>`;

/** A process with a timer followed by a job. The timer may become due while its partition has no leader. */
const REMINDER = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
  <bpmn:process id="reminder" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:sequenceFlow id="a" sourceRef="start" targetRef="wait" />
    <bpmn:intermediateCatchEvent id="wait"><bpmn:timerEventDefinition><bpmn:timeDuration>=wait</bpmn:timeDuration></bpmn:timerEventDefinition></bpmn:intermediateCatchEvent>
    <bpmn:sequenceFlow id="b" sourceRef="wait" targetRef="remind" />
    <bpmn:serviceTask id="remind"><bpmn:extensionElements><zeebe:taskDefinition type="charge" /></bpmn:extensionElements></bpmn:serviceTask>
    <bpmn:sequenceFlow id="c" sourceRef="remind" targetRef="end" />
    <bpmn:endEvent id="end" />
  </bpmn:process>
</bpmn:definitions>`;

const RESOURCES = [
  { name: 'order.bpmn', content: Buffer.from(ORDER) },
  { name: 'reminder.bpmn', content: Buffer.from(REMINDER) },
  LISTENER,
  PARKED,
];

/**
 * The most instances that a client creates at once. Bursts and pauses alternate, because batched commands fail differently from
 * single ones.
 */
const MOST_AT_ONCE = 5;
const LONGEST_PAUSE_MS = 12_000;
const LONGEST_TIMER_S = 5;
const DAY_MS = 86_400_000;
const JOB_TIMEOUT_MS = 10_000;
const POLL_MS = 5_000;

/** Returns a variable value that is long enough for the log to store repetitions of it as references (ADR 244). */
const noteOf = (id: string): string => `für ${id}, `.repeat(80);

interface KeyedStart {
  readonly bpmnProcessId: string;
  readonly variables: Record<string, string>;
  readonly idempotencyKey: string;
}

export class SimulatedClients {
  readonly process: SimulatedProcess;
  readonly gateway: ClusteredGateway;
  /** The keys of the instances whose creation was confirmed. An order is added only once its message was confirmed too. */
  readonly confirmed: string[] = [];
  /** Keys of jobs whose completion was confirmed. */
  readonly completedJobs: string[] = [];
  readonly broadcaster: SimulatedBroadcaster;
  readonly operator: SimulatedOperator;
  /** The clients of all gateways. A start with an idempotency key is sent through a random one. */
  peers: readonly SimulatedClients[] = [this];
  readonly #client: GrevyClient;
  readonly #services: GatewayServices;
  #orders = 0;
  #wrongJob: string | undefined;
  readonly #keyedStarts: { readonly request: KeyedStart; readonly response: string }[] = [];
  #wrongResponse: string | undefined;

  constructor(
    private readonly name: string,
    runtime: Runtime,
    network: Pick<SimulatedNetwork, 'connect'>,
  ) {
    const process = (this.process = new SimulatedProcess(runtime));
    const { bus } = (this.gateway = clusteredGateway({
      member: name,
      channel: network.connect(process),
      runtime: process,
      logger: { error: () => undefined, warn: () => undefined, info: () => undefined },
    }));
    const gateway = openGateway({ bus, runtime: process });
    const client = (this.#client = new GrevyClient({
      transport: inProcess(gateway, process),
      runtime: process,
      environment: {},
    }));
    this.#services = gateway.services;
    this.broadcaster = new SimulatedBroadcaster(name, client, process);
    this.operator = new SimulatedOperator(client, gateway.services, process);
    client.openWorker({
      type: 'charge',
      timeoutMs: JOB_TIMEOUT_MS,
      requestTimeoutMs: POLL_MS,
      autoComplete: false,
      onError: () => undefined,
      handler: async ({ key, variables }) => {
        const { id, note } = JSON.parse(variables) as Partial<Record<string, string>>;
        if (id !== undefined && note !== noteOf(id)) this.#wrongJob ??= key;
        await client.completeJob({ jobKey: key });
        this.completedJobs.push(key);
      },
    });
  }

  /**
   * Describes a wrong response, or a job completion or instance that was confirmed to a client but is not finished in the logs.
   * Returns undefined if there is no such fault.
   */
  lossIn({ ended, completed }: ConfirmedEvents): string | undefined {
    if (this.#wrongJob !== undefined) return `Job ${this.#wrongJob} came without the note of its order.`;
    if (this.#wrongResponse !== undefined) return this.#wrongResponse;
    const lostJob = this.completedJobs.find((key) => !completed.has(key));
    if (lostJob !== undefined) return `The completion of job ${lostJob} was confirmed and is lost.`;
    const open = this.confirmed.find((key) => !ended.has(key));
    return open && `Instance ${open} was confirmed and does not end.`;
  }

  async deploy(): Promise<void> {
    await this.#untilDone(() => this.#client.deployResource({ resources: RESOURCES }));
  }

  async startLimitedJobs({ records }: ConfirmedEvents): Promise<LimitedJobs> {
    const jobs = new LimitedJobs(this.#client, this.#services, this.process, records);
    await jobs.start();
    return jobs;
  }

  /** Creates instances in bursts with random pauses, until the given time. */
  async order(untilMs: number): Promise<void> {
    while (this.process.monotonicMs() < untilMs) {
      await this.orderOnce();
      await this.process.sleep(this.#upTo(LONGEST_PAUSE_MS));
    }
  }

  async orderOnce(): Promise<void> {
    const ids: string[] = [];
    while (ids.length <= this.#upTo(MOST_AT_ONCE)) ids.push(`${this.name}-order-${(this.#orders += 1)}`);
    await Promise.all(ids.map((id) => (this.process.random() < 0.3 ? this.#remind() : this.#order(id))));
  }

  /**
   * Repeats every start that had an idempotency key, as if its response had been lost. Most of the instances have ended by then.
   */
  async repeatStarts(): Promise<void> {
    await Promise.all(
      this.#keyedStarts.map(async ({ request, response }) => {
        const repeated = JSON.stringify(await this.#startThroughAnyGateway(request));
        if (repeated !== response)
          this.#wrongResponse ??= `A start got ${response}, and its repetition ${repeated}.`;
      }),
    );
  }

  /** Starts an order, and publishes its message until the publication is confirmed. */
  async #order(id: string): Promise<void> {
    const variables = { id, note: noteOf(id) };
    const key = await (this.process.random() < 0.5
      ? this.#createWithKey('order', variables, id)
      : this.#create('order', variables));
    if (key === undefined) return;
    const message = { name: 'paid', correlationKey: id, messageId: id, timeToLive: DAY_MS };
    await this.#untilDone(() => this.#client.publishMessage(message));
    this.confirmed.push(key);
  }

  async #remind(): Promise<void> {
    const key = await this.#create('reminder', { wait: `PT${Math.floor(this.#upTo(LONGEST_TIMER_S))}S` });
    if (key !== undefined) this.confirmed.push(key);
  }

  /** Starts an instance and returns its key, or undefined if the call failed and the outcome is unknown. */
  #create(bpmnProcessId: string, variables: Record<string, string>): Promise<string | undefined> {
    return this.#client.createProcessInstance({ bpmnProcessId, variables }).then(
      ({ processInstanceKey }) => processInstanceKey,
      () => undefined,
    );
  }

  /**
   * Starts a process instance with an idempotency key, and retries until it succeeds. If the retries start a second instance for
   * the same order, `ConfirmedEvents` detects the duplicate.
   */
  async #createWithKey(
    bpmnProcessId: string,
    variables: Record<string, string>,
    idempotencyKey: string,
  ): Promise<string> {
    const request = { bpmnProcessId, variables, idempotencyKey };
    const response = await this.#startThroughAnyGateway(request);
    this.#keyedStarts.push({ request, response: JSON.stringify(response) });
    return response.processInstanceKey;
  }

  async #startThroughAnyGateway(request: KeyedStart): Promise<{ readonly processInstanceKey: string }> {
    for (;;) {
      const peer = this.peers[Math.floor(this.#upTo(this.peers.length))] ?? this;
      const response = await peer.#client
        .createProcessInstance(request, { retry: { maxAttempts: 2 } })
        .catch(() => undefined);
      if (response !== undefined) return response;
      await this.process.sleep(200);
    }
  }

  /** Retries a call until it succeeds. ALREADY_EXISTS counts as success, because it means that an earlier attempt took effect. */
  async #untilDone(call: () => Promise<unknown>): Promise<void> {
    for (;;) {
      try {
        await call();
        return;
      } catch (error) {
        if (String(error).includes('ALREADY_EXISTS')) return;
        await this.process.sleep(200);
      }
    }
  }

  #upTo(limit: number): number {
    return this.process.random() * limit;
  }
}
