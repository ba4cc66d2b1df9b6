/** A synchronous engine that runs one step at a time. A step has had all its effects when `play` returns. */
import { OpenJobStreams } from '@grevy/broker/core';
import {
  DEFAULT_TENANT_ID,
  NO_KEY,
  VALUE_TYPES,
  type CommandOutcome,
  type CommandRequest,
  type Key,
  type Sender,
  type ValueType,
} from '@grevy/protocol';
import { resourceNameOfFile } from '@grevy/protocol/resource-name';
import { seededRandom } from '@grevy/runtime';
import { senderOf } from '../actor.js';
import { jobEndRequest } from '../jobs/job-end-request.js';
import { jobsAt } from '../jobs/waiting-job.js';
import { adHocSubProcessesAt } from '../process/active-elements.js';
import { ProcessInstance } from '../process/process-instance.js';
import type { JobEnd } from '../jobs/test-job.js';
import { activationRequest } from '../partition/ad-hoc-requests.js';
import { clusterVariableCommand } from '../partition/cluster-variable-command.js';
import { requestOfCommand, type LogCommand } from '../partition/log-command.js';
import { documentOf, requestOf } from '../partition/command-requests.js';
import { MemoryPartition } from '../partition/memory-partition.js';
import { passTime } from '../partition/pass-time.js';
import { VERSION } from '../version.js';
import { VirtualClock } from '../virtual-clock.js';
import type { JobPlace, SimulatedStep } from './step.js';

export interface ScenarioResource {
  readonly name: string;
  readonly content: Uint8Array;
}

export interface ScenarioClusterVariable {
  readonly name: string;
  readonly value: unknown;
  /** The variable's tenant, or undefined for a global variable. */
  readonly tenantId: string | undefined;
}

export interface ScenarioOptions {
  readonly startMs: number;
  /** IANA zone of timers and of `now()`. */
  readonly zone: string;
  readonly maxRecordsWithoutRest: number;
  readonly seed?: number;
  readonly runsUserTasksAsJobs?: boolean;
}

/** The engine has rejected a step. The message is the error that a client would get. */
export class RefusedStep extends Error {
  override readonly name = 'RefusedStep';
}

export class ScenarioEngine {
  readonly partition: MemoryPartition;
  readonly #clock: VirtualClock;

  /**
   * Creates an engine with a virtual clock.
   * @param origin an engine whose deployments are copied into this engine
   */
  constructor(
    private readonly options: ScenarioOptions,
    origin?: ScenarioEngine,
  ) {
    const { startMs, zone, maxRecordsWithoutRest, seed = 1, runsUserTasksAsJobs } = options;
    this.#clock = new VirtualClock(startMs, zone);
    const partition = {
      now: () => this.#clock.now(),
      // This is the same generator as a test engine's default, so that a generated test reproduces this run.
      random: seededRandom(seed),
      runsUserTasksAsJobs,
      version: VERSION,
      zone,
      jobStreams: new OpenJobStreams(),
      maxRecordsWithoutRest,
      jobsAvailable: () => undefined,
      engineFailed: (error: unknown) => {
        throw error;
      },
    };
    this.partition = new MemoryPartition(partition, origin?.partition);
  }

  /** Returns a fresh engine with the same options and deployments. */
  copy(): ScenarioEngine {
    return new ScenarioEngine(this.options, this);
  }

  get nowMs(): number {
    return this.#clock.now();
  }

  setClusterVariable({ name, value, tenantId }: ScenarioClusterVariable): void {
    const command = clusterVariableCommand([this.partition.state], name, value, tenantId);
    if (command !== undefined) this.#submit(requestOfCommand(command, [DEFAULT_TENANT_ID]));
  }

  /**
   * Deploys the files together.
   * @throws RefusedStep with the validation errors of a model
   */
  deploy(resources: readonly ScenarioResource[]): void {
    const files = resources.map(({ name, content }) => ({
      resourceName: resourceNameOfFile(name, content),
      resource: content,
    }));
    const value = VALUE_TYPES.DEPLOYMENT.value.create({ resources: files });
    this.#submit(requestOf('DEPLOYMENT', 'CREATE', NO_KEY, value));
  }

  /**
   * Performs one step, and runs the engine until it is idle.
   * @throws RefusedStep if the engine rejects the step
   * @throws EndlessProcess if the process never becomes idle
   */
  play(step: SimulatedStep): void {
    switch (step.kind) {
      case 'start': {
        const variables = documentOf(step.variables);
        const value = VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create({
          bpmnProcessId: step.processId,
          startInstructions: (step.at ?? []).map((elementId) => ({ elementId })),
          runtimeInstructions: (step.until ?? []).map((afterElementId) => ({
            type: 'TERMINATE_PROCESS_INSTANCE',
            afterElementId,
          })),
          businessId: step.businessId ?? '',
          variables,
        });
        return this.#submit({
          ...requestOf('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, value),
          sender: senderOf(step),
        });
      }
      case 'complete':
      case 'fail':
      case 'throwError':
        return this.#endJob(step, step);
      case 'activateElements': {
        const key = adHocSubProcessesAt(this.partition.state, step.elementId)[step.number - 1];
        if (key === undefined) throw new RefusedStep(`'${step.elementId}' is not active.`);
        return this.#submit(activationRequest(key, step.activateElements, step.isCancelRemainingInstances));
      }
      case 'publish': {
        const { name, correlationKey, timeToLiveMs: timeToLive, businessId = '' } = step;
        const variables = documentOf(step.variables);
        const value = VALUE_TYPES.MESSAGE.value.create({
          name,
          correlationKey,
          timeToLive,
          variables,
          businessId,
        });
        return this.#submit(requestOf('MESSAGE', 'PUBLISH', NO_KEY, value));
      }
      case 'broadcast': {
        const variables = documentOf(step.variables);
        const value = VALUE_TYPES.SIGNAL.value.create({ signalName: step.signalName, variables });
        return this.#submit(requestOf('SIGNAL', 'BROADCAST', NO_KEY, value));
      }
      case 'evaluateConditional': {
        const value = VALUE_TYPES.CONDITIONAL_EVALUATION.value.create({
          variables: documentOf(step.variables),
        });
        return this.#submit(requestOf('CONDITIONAL_EVALUATION', 'EVALUATE', NO_KEY, value));
      }
      case 'advance':
        for (const value of step.pausedSchedules ?? [])
          this.write({ valueType: 'SCHEDULE', intent: 'PAUSE', value }, undefined);
        passTime(this.partition, this.#clock, this.nowMs + step.durationMs);
        return this.#throwFailure();
      case 'setVariables': {
        const value = VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
          scopeKey: this.#scopeOf(step.elementId),
          updateSemantics: step.isLocal ? 'LOCAL' : 'PROPAGATE',
          variables: documentOf(step.variables),
        });
        return this.#submit(requestOf('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, value));
      }
    }
  }

  /**
   * Writes a command directly into the log.
   * @throws RefusedStep if the engine rejects the command
   */
  write(command: LogCommand, sender: Sender | undefined): void {
    this.#submit({ ...requestOfCommand(command, [DEFAULT_TENANT_ID]), sender });
  }

  #scopeOf(elementId: string): Key {
    const found = [...this.partition.state.elementInstances.entries()].find(
      ([, { value }]) => value.elementId === elementId,
    );
    return found === undefined ? NO_KEY : (found[0] as Key);
  }

  #jobAt({ elementId, number }: JobPlace): ReturnType<typeof jobsAt>[number] {
    const job = jobsAt(this.partition.state, elementId)[number - 1];
    if (job === undefined) throw new RefusedStep(`No job waits at '${elementId}'.`);
    return job;
  }

  /** The first instance of a process. */
  instance(processId: string): ProcessInstance | undefined {
    const start = this.partition.records.find(
      ({ valueType, intent, value }) =>
        valueType === 'PROCESS_INSTANCE' &&
        intent === 'ELEMENT_ACTIVATING' &&
        'bpmnElementType' in value &&
        value.bpmnElementType === 'PROCESS' &&
        value.bpmnProcessId === processId,
    );
    return start && new ProcessInstance(this.partition, start.key, processId);
  }

  #endJob(place: JobPlace, end: JobEnd): void {
    const job = this.#jobAt(place);
    const request = jobEndRequest(job.key, job.value.retries, end);
    if (request !== undefined) this.#submit(request);
  }

  #submit<V extends ValueType>(request: CommandRequest<V>): void {
    let outcome: CommandOutcome | undefined;
    this.partition.submit(request, (answer) => {
      outcome = answer;
    });
    this.#throwFailure();
    if (outcome?.kind === 'rejected') throw new RefusedStep(outcome.reason);
  }

  #throwFailure(): void {
    if (this.partition.failure !== undefined) throw this.partition.failure;
  }
}
