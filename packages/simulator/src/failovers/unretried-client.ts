/**
 * A client that never retries, with its workers, and the oracle of the law of failovers (ADR 120): no call fails, each request
 * takes effect once and gets its own response, and no job runs twice or waits for its timeout.
 */
import { GrevyClient, inProcess, type ActivatedJob } from '@grevy/client';
import { openGateway, type Caller, type GatewayServices } from '@grevy/gateway';
import { correlateMessage } from '@grevy/gateway/commands/correlate-message';
import { completeUserTask } from '@grevy/gateway/commands/user-tasks';
import { FULL_ACCESS, keyToText, NO_KEY, type AnyRecord, type Bus } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { definitions } from '../simulated-broadcaster.js';
import type { SimulatedProcess } from '../simulated-process.js';

const task = (id: string, type: string) =>
  `<bpmn:serviceTask id="${id}"><bpmn:extensionElements><zeebe:taskDefinition type="${type}" /></bpmn:extensionElements></bpmn:serviceTask>`;

/** A process with a polled job, a streamed job, a user task whose completion waits for a listener, and a message. */
const CLAIM = definitions(`
  <bpmn:message id="m" name="settled"><bpmn:extensionElements><zeebe:subscription correlationKey="=id" /></bpmn:extensionElements></bpmn:message>
  <bpmn:error id="e" errorCode="declined" />
  <bpmn:process id="claim" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:sequenceFlow id="a" sourceRef="start" targetRef="check" />
    ${task('check', 'claim-polled')}
    <bpmn:boundaryEvent id="declined" attachedToRef="check"><bpmn:errorEventDefinition errorRef="e" /></bpmn:boundaryEvent>
    <bpmn:sequenceFlow id="b" sourceRef="check" targetRef="pay" />
    <bpmn:sequenceFlow id="c" sourceRef="declined" targetRef="pay" />
    ${task('pay', 'claim-streamed')}
    <bpmn:sequenceFlow id="d" sourceRef="pay" targetRef="review" />
    <bpmn:userTask id="review"><bpmn:extensionElements><zeebe:userTask />
      <zeebe:taskListeners><zeebe:taskListener eventType="completing" type="claim-streamed" /></zeebe:taskListeners>
    </bpmn:extensionElements></bpmn:userTask>
    <bpmn:sequenceFlow id="f" sourceRef="review" targetRef="settle" />
    <bpmn:intermediateCatchEvent id="settle"><bpmn:messageEventDefinition messageRef="m" /></bpmn:intermediateCatchEvent>
  </bpmn:process>`);

/** What the worker of the first job does with it. */
const CHECKS = ['complete', 'fail', 'throw', 'incident'] as const;
/** The timeout of jobs. It is longer than any fault, so a job times out only if it has reached no worker. */
const JOB_TIMEOUT_MS = 40_000;
const LONGEST_WORK_MS = 1500;
/** The time that a claim may take, which lets its start wait through several failovers. */
const LONGEST_CLAIM_MS = 300_000;
const LOG_POLL_MS = 100;
const CALLER: Caller = { access: FULL_ACCESS, gone: false };

export class UnretriedClient {
  claims = 0;
  readonly #client: GrevyClient;
  readonly #services: GatewayServices;
  #signals = 0;

  /**
   * Opens a gateway on the bus, with a client and two workers.
   * @param records the records of all partitions, which grow during the simulation
   * @param runs the attempts of jobs that any worker of the simulation has begun
   * @param fail is called when the law is broken
   */
  constructor(
    private readonly name: string,
    bus: Bus,
    private readonly process: SimulatedProcess,
    private readonly records: readonly AnyRecord[],
    private readonly runs: Set<string>,
    private readonly fail: (error: Error) => void,
  ) {
    const gateway = openGateway({ bus, runtime: process });
    this.#services = gateway.services;
    this.#client = new GrevyClient({
      transport: inProcess(gateway, process),
      runtime: process,
      environment: {},
      retry: { maxAttempts: 1 },
    });
  }

  async deploy(): Promise<void> {
    await this.#client.deployResource({ resources: [{ name: 'claim.bpmn', content: CLAIM }] });
  }

  /** Runs claims one after the other in each of `lanes` lanes, and resolves when the last claim has ended. */
  async workWhile(goesOn: () => boolean, lanes: number): Promise<void> {
    for (const stream of [false, true]) {
      this.#client.openWorker({
        type: stream ? 'claim-streamed' : 'claim-polled',
        name: this.name,
        stream,
        timeoutMs: JOB_TIMEOUT_MS,
        autoComplete: false,
        warnIfUnreported: false,
        onError: (error) => this.fail(new Error(`A call of a worker has failed: ${messageOf(error)}`)),
        handler: (job) => this.#work(job),
      });
    }
    const lane = async (): Promise<void> => {
      while (goesOn()) await Promise.all([this.#claim(), this.#distribute()]);
    };
    await Promise.all(Array.from({ length: lanes }, lane)).catch((cause: unknown) => {
      throw new Error(`${this.name}: ${messageOf(cause)}`, { cause });
    });
  }

  async #work({ key: jobKey, retries, variables, elementId }: ActivatedJob): Promise<void> {
    const run = `Job ${jobKey} with ${retries} retries`;
    if (this.runs.has(run)) this.fail(new Error(`${run} runs twice.`));
    this.runs.add(run);
    const { check, id } = JSON.parse(variables) as Partial<Record<string, string>>;
    if (id === undefined) this.fail(new Error(`${run} came without its variables.`));
    if (this.process.random() < 0.5) await this.process.sleep(this.process.random() * LONGEST_WORK_MS);
    const action = elementId === 'check' && retries === 3 ? check : 'complete';
    if (action === 'throw') await this.#client.throwError({ jobKey, errorCode: 'declined' });
    else if (action === 'complete') await this.#client.completeJob({ jobKey });
    else await this.#client.failJob({ jobKey, retries: action === 'fail' ? 2 : 0 });
  }

  async #claim(): Promise<void> {
    const id = `claim-${this.name}-${(this.claims += 1)}`;
    const check = CHECKS[Math.floor(this.process.random() * CHECKS.length)];
    const start = { bpmnProcessId: 'claim', variables: { id, check } };
    const from = this.records.length;
    const awaitsResult = this.process.random() < 0.4;
    const started = awaitsResult
      ? this.#client.createProcessInstanceWithResult({ ...start, requestTimeout: LONGEST_CLAIM_MS })
      : this.#client.createProcessInstance(start);
    const [response, key] = await Promise.all([started, this.#accompany(id, from, check, awaitsResult)]);
    if (response.processInstanceKey !== key)
      throw new Error(`The start of ${id} got the key ${response.processInstanceKey}, and not ${key}.`);
    if ('variables' in response && !String(response.variables).includes(`"reviewOf":"${id}"`))
      throw new Error(`The start of ${id} got the wrong result ${String(response.variables)}.`);
  }

  /** Does what a claim needs from outside, and returns the key of its instance once that has ended. */
  async #accompany(
    id: string,
    from: number,
    check: string | undefined,
    mustComplete: boolean,
  ): Promise<string> {
    const client = this.#client;
    const instanceKey = await this.#logged(from, `the start of ${id}`, ({ valueType, intent, value }) =>
      valueType === 'PROCESS_INSTANCE_CREATION' && intent === 'CREATED' && value.variables.includes(`"${id}"`)
        ? value.processInstanceKey
        : undefined,
    );
    const processInstanceKey = keyToText(instanceKey);
    const event = (valueType: string, intent: string) =>
      this.#logged(from, `${valueType} ${intent} of ${id}`, (record) => {
        const isOwn = 'processInstanceKey' in record.value && record.value.processInstanceKey === instanceKey;
        return isOwn && record.valueType === valueType && record.intent === intent ? record : undefined;
      });
    if (check === 'incident') {
      const [job, incident] = [await event('JOB', 'FAILED'), await event('INCIDENT', 'CREATED')];
      await client.updateJobRetries({ jobKey: keyToText(job.key), retries: 1 });
      await client.resolveIncident({ incidentKey: keyToText(incident.key) });
    }
    const { key: userTaskKey } = await event('USER_TASK', 'CREATED');
    await client.setVariables({ elementInstanceKey: processInstanceKey, variables: { reviewOf: id } });
    if (!mustComplete && this.process.random() < 0.2) {
      await client.cancelProcessInstance({ processInstanceKey });
      await event('PROCESS_INSTANCE', 'ELEMENT_TERMINATED');
      return processInstanceKey;
    }
    await completeUserTask.execute({ userTaskKey, variables: '' }, CALLER, this.#services);
    await event('PROCESS_MESSAGE_SUBSCRIPTION', 'CREATED');
    const message = { name: 'settled', correlationKey: id };
    if (this.process.random() < 0.5) {
      await client.publishMessage(message);
    } else {
      const request = { ...message, variables: '', tenantId: '' };
      const correlated = await correlateMessage.execute(request, CALLER, this.#services);
      if (correlated.processInstanceKey !== instanceKey) throw new Error(`${id} was not correlated.`);
    }
    await event('PROCESS_MESSAGE_SUBSCRIPTION', 'CORRELATED');
    return processInstanceKey;
  }

  /** Sometimes sends a command that partitions pass on to each other. */
  async #distribute(): Promise<void> {
    const id = `claim-news-${this.name}-${(this.#signals += 1)}`;
    const choice = this.process.random();
    if (choice < 0.2) await this.#client.broadcastSignal({ signalName: id });
    if (choice < 0.9) return;
    const content = definitions(
      `<bpmn:process id="${id}" isExecutable="true"><bpmn:startEvent id="start" /></bpmn:process>`,
    );
    const { deployments } = await this.#client.deployResource({
      resources: [{ name: `${id}.bpmn`, content }],
    });
    if (deployments[0]?.process?.bpmnProcessId !== id)
      throw new Error(`${id} got another deployment's response.`);
  }

  /** Waits for the first record from the index `from` on of which `select` makes a value. */
  async #logged<T>(from: number, what: string, select: (record: AnyRecord) => T | undefined): Promise<T> {
    let index = from;
    for (let waitedMs = 0; waitedMs < LONGEST_CLAIM_MS; waitedMs += LOG_POLL_MS) {
      for (let record = this.records[index]; record !== undefined; record = this.records[(index += 1)]) {
        const selected = select(record);
        if (selected !== undefined) return selected;
      }
      await this.process.sleep(LOG_POLL_MS);
    }
    throw new Error(`The logs never get ${what}.`);
  }
}

/** The kinds of commands that a client of this file sends. No two of its requests have the same key and value. */
const SENT = new Set([
  ...['PROCESS_INSTANCE_CREATION CREATE', 'PROCESS_INSTANCE_CREATION CREATE_WITH_AWAITING_RESULT'],
  ...['JOB COMPLETE', 'JOB FAIL', 'JOB THROW_ERROR', 'JOB UPDATE_RETRIES', 'INCIDENT RESOLVE'],
  ...['VARIABLE_DOCUMENT UPDATE', 'PROCESS_INSTANCE CANCEL', 'USER_TASK COMPLETE'],
  ...['MESSAGE PUBLISH', 'MESSAGE_CORRELATION CORRELATE', 'SIGNAL BROADCAST', 'DEPLOYMENT CREATE'],
]);

/**
 * Checks the part of the law that only the logs show, for the requests and jobs of these clients.
 * @throws {Error} if a request is on the logs twice, or a job has timed out
 */
export function checkLogs(records: readonly AnyRecord[]): void {
  const seen = new Set<string>();
  /** The keys of the claims' entities, which tell their commands from those of other clients. */
  const keys = new Set<number>();
  for (const { recordType, sourceRecordPosition, partitionId, valueType, intent, key, value } of records) {
    if (recordType === 'EVENT' && 'bpmnProcessId' in value && value.bpmnProcessId === 'claim') keys.add(key);
    if (valueType === 'JOB' && intent === 'TIMED_OUT' && keys.has(key))
      throw new Error(`Job ${keyToText(key)} has waited for its timeout.`);
    const kind = `${valueType} ${intent}`;
    if (recordType !== 'COMMAND' || sourceRecordPosition >= 0 || !SENT.has(kind)) continue;
    // A distributed command has a key, and is on each partition once.
    const request = `${kind} ${key === NO_KEY ? '' : `${partitionId}/${key}`} ${JSON.stringify(value)}`;
    if (!keys.has(key) && !request.includes('claim-')) continue;
    if (seen.has(request)) throw new Error(`A request is on the logs twice: ${request.slice(0, 200)}`);
    seen.add(request);
  }
  if (seen.size === 0) throw new Error('The logs have no requests.');
}
