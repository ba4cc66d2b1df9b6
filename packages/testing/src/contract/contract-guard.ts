/** Checks the commands and jobs of a test engine against the contracts of its models. */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import type { Contract, Payload, SchemaObject } from '@grevy/bpmn/data-flow';
import { type EngineState, formOfStart, formOfTask, variablesOfJob } from '@grevy/engine';
import {
  type CommandRequest,
  type JobValue,
  type Key,
  userTaskOfHeaders,
  type ValueOf,
  type ValueType,
} from '@grevy/protocol';
import { CommandRefused } from '../partition/log-command.js';
import type { ReadResource } from '../resources.js';
import { loadContract, type LoadedContract } from './load-contract.js';

type AnyRequest = { [V in ValueType]: CommandRequest<V> }[ValueType];

export class ContractGuard {
  /** The loaded contracts, newest first. If several declare a name, the newest applies. */
  #contracts: readonly LoadedContract[] = [];
  readonly #checkedJobs = new Set<Key>();
  /** A pending contract violation. The test's next call throws it, because a worker may swallow the rejection. */
  #failure: string | undefined;

  /**
   * Creates the guard. By default, it uses the contract files that lie next to the deployed models.
   * @param named a contract to use instead of those files, or false to check no contract
   */
  constructor(private readonly named: LoadedContract | false | undefined) {
    if (named) this.#contracts = [named];
  }

  async addContractOf(resources: readonly ReadResource[]): Promise<void> {
    if (this.named !== undefined) return;
    const contract = await loadContract(resources.flatMap(({ path }) => path ?? []));
    if (contract !== undefined) this.#contracts = [contract, ...this.#contracts];
  }

  /** The reason for which a command is rejected; undefined if the contract allows it. */
  rejectionOf(
    request: Pick<CommandRequest, 'valueType' | 'key' | 'value'>,
    state: EngineState,
  ): string | undefined {
    if (this.#contracts.length === 0) return undefined;
    const { valueType, intent, key, value } = request as AnyRequest;
    if (valueType === 'PROCESS_INSTANCE_CREATION') return this.#ofStart(value, state);
    if (valueType === 'MESSAGE_CORRELATION' || (valueType === 'MESSAGE' && intent === 'PUBLISH'))
      return this.#violation(
        `The message '${value.name}'`,
        ({ messages }) => messages.get(value.name),
        value.variables,
      );
    if (valueType === 'SIGNAL')
      return this.#violation(
        `The signal '${value.signalName}'`,
        ({ signals }) => signals.get(value.signalName),
        value.variables,
      );
    if (valueType !== 'JOB' && valueType !== 'USER_TASK') return undefined;
    const job = state.jobs.get(key)?.value;
    if (valueType === 'USER_TASK' || job === undefined || job.type === USER_TASK_JOB_TYPE)
      return intent === 'COMPLETE' ? this.#ofUserTask(key, value.variables, state) : undefined;
    this.#checkInput(key, job, state);
    const rejection = this.#ofJobEnd(job, intent, value);
    this.#failure ??= rejection;
    return rejection;
  }

  /** Returns the first contract violation by a job or its worker since the last call, or undefined if there was none. */
  takeFailure(states: readonly EngineState[]): Error | undefined {
    if (this.#contracts.length === 0) return undefined;
    for (const state of states)
      for (const [key, { value }] of state.jobs.entries()) this.#checkInput(key as Key, value, state);
    const failure = this.#failure;
    this.#failure = undefined;
    return failure === undefined ? undefined : new CommandRefused(failure);
  }

  #ofStart(start: ValueOf<'PROCESS_INSTANCE_CREATION'>, state: EngineState): string | undefined {
    const definition = (
      state.processDefinitions.get(start.processDefinitionKey) ??
      state.latestProcess(start.bpmnProcessId, start.tenantId)
    )?.value;
    // The start variables are not checked if the instance begins in the middle, because it then needs different variables.
    if (definition === undefined || start.startInstructions.length > 0) return undefined;
    const id = definition.bpmnProcessId;
    const hasForm = formOfStart(state, definition) !== undefined;
    return this.#violation(
      `The start of '${id}'`,
      ({ processes }) => processes.get(id),
      start.variables,
      hasForm,
    );
  }

  #ofUserTask(key: Key, variables: string, state: EngineState): string | undefined {
    const job = state.jobs.get(key)?.value;
    const task =
      state.userTasks.native.get(key)?.value ?? (job && { ...job, ...userTaskOfHeaders(job.customHeaders) });
    if (task === undefined) return undefined;
    const subject = `The result of the user task '${task.elementId}'`;
    const hasForm = formOfTask(state, task) !== undefined;
    return this.#violation(subject, ({ userTasks }) => userTasks.get(task.elementId), variables, hasForm);
  }

  #ofJobEnd(job: JobValue, intent: string, { variables, errorCode }: JobValue): string | undefined {
    const contract = this.#contracts.find(({ jobs }) => jobs.has(job.type));
    const declared = contract?.jobs.get(job.type);
    if (contract === undefined || declared === undefined) return undefined;
    if (intent === 'COMPLETE')
      return this.#violation(
        `The result of ${nameOf(job)}`,
        ({ jobs }) => jobs.get(job.type)?.returns,
        variables,
      );
    if (intent !== 'THROW_ERROR') return undefined;
    const subject = `The error '${errorCode}' of ${nameOf(job)}`;
    return declared.throws.has(errorCode)
      ? this.#violation(subject, ({ jobs }) => jobs.get(job.type)?.throws.get(errorCode), variables)
      : formatViolation(subject, "its code is not listed under 'throws'", contract.file, declared.line);
  }

  #checkInput(key: Key, job: JobValue, state: EngineState): void {
    if (this.#checkedJobs.has(key)) return;
    this.#checkedJobs.add(key);
    const variables = variablesOfJob(state, job, []);
    this.#failure ??= this.#violation(
      `The input of ${nameOf(job)}`,
      ({ jobs }) => jobs.get(job.type)?.reads,
      variables,
      true,
    );
  }

  /**
   * Describes how the variables violate the contract, or returns undefined if they do not.
   * @param isPartial whether the schema describes only some of the variables, as for a task with a form, or for a job's input
   */
  #violation(
    subject: string,
    payloadOf: (contract: Contract) => Payload | undefined,
    variables: string,
    isPartial = false,
  ): string | undefined {
    const contract = this.#contracts.find(payloadOf);
    const payload = contract && payloadOf(contract);
    if (contract === undefined || payload === undefined) return undefined;
    const violation = contract.violationOf(
      isPartial ? withFurtherProperties(payload.schema) : payload.schema,
      JSON.parse(variables),
    );
    return violation && formatViolation(subject, violation, contract.file, payload.line);
  }
}

function nameOf({ type, elementId }: JobValue): string {
  return `the job '${type}' at '${elementId}'`;
}

function formatViolation(subject: string, violation: string, file: string, line: number): string {
  return `${subject} breaks the contract: ${violation} (${file}:${line})`;
}

/** Returns a copy of the schema that allows additional properties, which Zod's schemas forbid in every object. */
function withFurtherProperties(schema: SchemaObject): SchemaObject {
  return JSON.parse(JSON.stringify(schema), (key, value: unknown) =>
    value === false && (key === 'additionalProperties' || key === 'unevaluatedProperties')
      ? undefined
      : value,
  ) as SchemaObject;
}
