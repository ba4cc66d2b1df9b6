/** A test's view of a process instance. Everything is read from the engine's records and state. */
import { readDeployedBpmn, type ExecutableProcess } from '@grevy/bpmn';
import { EXACT_JSON, type IfTyped, type JsonObject, type JsonValue, type ProcessTypes } from '@grevy/client';
import { keyToText, NO_KEY, type AnyRecord, type Key, type RecordOf } from '@grevy/protocol';
import type { MemoryPartition } from '../partition/memory-partition.js';
import { openUserTasks, type TestUserTask } from '../user-tasks/test-user-task.js';
import { activeElements } from './active-elements.js';
import { missedMessages } from './missed-messages.js';
import { openIncidents, type ProcessIncident } from './open-incidents.js';
import { storyOf } from './story.js';
import { waitingTokens, type WaitingToken } from './waiting-token.js';

export type ProcessInstanceState = 'active' | 'suspended' | 'completed' | 'terminated';

export interface PassedElement {
  readonly elementId: string;
  /** The BPMN element type as the engine names it, such as `SERVICE_TASK`. */
  readonly elementType: string;
}

export class ProcessInstance<P extends string = string> {
  readonly processId: IfTyped<P, string>;
  readonly #definitions = new Map<Key, ExecutableProcess>();

  /** @internal */
  constructor(
    private readonly partition: Pick<MemoryPartition, 'records' | 'state'>,
    private readonly instanceKey: Key,
    processId: string,
    private readonly allPartitions: Pick<MemoryPartition, 'records'> = partition,
  ) {
    this.processId = processId;
  }

  get key(): string {
    return keyToText(this.instanceKey);
  }

  get state(): ProcessInstanceState {
    const end = this.#elementRecords.find(
      ({ key, intent }) =>
        key === this.instanceKey && (intent === 'ELEMENT_COMPLETED' || intent === 'ELEMENT_TERMINATED'),
    );
    if (end === undefined)
      return this.partition.state.suspensions.has(this.instanceKey) ? 'suspended' : 'active';
    return end.intent === 'ELEMENT_COMPLETED' ? 'completed' : 'terminated';
  }

  /**
   * The completed elements in order, without the process itself. A multi-instance activity is listed once for each completed
   * item. If it had no items, its `MULTI_INSTANCE_BODY` is listed once.
   */
  get passed(): readonly PassedElement[] {
    return this.#countedRecords
      .filter(({ key, intent }) => intent === 'ELEMENT_COMPLETED' && key !== this.instanceKey)
      .filter(({ value }) => value.bpmnElementType !== 'AD_HOC_SUB_PROCESS_INNER_INSTANCE')
      .map(({ value }) => ({ elementId: value.elementId, elementType: value.bpmnElementType }));
  }

  /** The ids of the completed elements and the taken sequence flows, in order. */
  get trail(): readonly string[] {
    const trail: string[] = [];
    for (const { intent, value } of this.#countedRecords) {
      if (intent === 'ELEMENT_COMPLETED' || intent === 'SEQUENCE_FLOW_TAKEN') trail.push(value.elementId);
      // A flow is removed from the list if a migration has moved its waiting token to a flow of the new version.
      if (intent === 'SEQUENCE_FLOW_DELETED') trail.splice(trail.lastIndexOf(value.elementId), 1);
    }
    return trail;
  }

  /** The ids of the completed elements, in order. */
  get completedElements(): readonly string[] {
    return this.#countedRecords
      .filter(({ intent }) => intent === 'ELEMENT_COMPLETED')
      .map(({ value }) => value.elementId);
  }

  /** A readable trace of the instance, with one line for each event. */
  get story(): readonly string[] {
    return storyOf(this.partition.records, this.instanceKey);
  }

  /** The elements at which the instance waits, and what it waits for at each. */
  get waiting(): readonly WaitingToken[] {
    return waitingTokens(this.partition.state, this.instanceKey);
  }

  /** @internal The messages that were probably meant for this instance, each with the reason why it has not arrived. */
  get missedMessages(): readonly string[] {
    return missedMessages(this.allPartitions.records, this.instanceKey);
  }

  /** The instance's open user tasks, in the order of their creation. */
  get userTasks(): readonly TestUserTask[] {
    return openUserTasks(this.partition.state).filter(
      ({ processInstanceKey }) => processInstanceKey === this.key,
    );
  }

  /**
   * Returns the key of an active element, for client calls such as `setVariables`.
   * @param number selects one of several active instances, counted from 1 in the order of activation
   * @throws Error if the element is not active
   */
  keyOf(elementId: ProcessTypes<P>['elementId'], number = 1): string {
    const key = activeElements(this.partition.state, this.instanceKey, elementId)[number - 1];
    if (key === undefined) throw new Error(`'${elementId}' is not active.`);
    return keyToText(key);
  }

  /** The variables of the process instance, as they are now or were at its end; local ones of elements are left out. */
  get variables(): ProcessTypes<P>['variables'] {
    return this.#variables((scopeKey) => scopeKey === this.instanceKey);
  }

  /** All variables, including local ones. If several have the same name, the value that was written last is used. */
  get allVariables(): ProcessTypes<P>['variables'] {
    return this.#variables(() => true);
  }

  /** Incidents that are not resolved, including those of called process instances, in the order in which they came up. */
  get incidents(): readonly ProcessIncident[] {
    return openIncidents(this.partition.records, this.instanceKey).map(({ incident }) => incident);
  }

  /** @internal The open incidents at an element, or in the processes that a call activity has called. */
  incidentsAt(elementId: string): readonly ProcessIncident[] {
    return openIncidents(this.partition.records, this.instanceKey)
      .filter(({ incident, callActivityIds }) => [incident.elementId, ...callActivityIds].includes(elementId))
      .map(({ incident }) => incident);
  }

  /** Process instances that its call activities have started, in order. */
  get called(): readonly ProcessInstance[] {
    return this.partition.records
      .filter(isElementEvent)
      .filter(
        ({ value, intent }) =>
          intent === 'ELEMENT_ACTIVATING' &&
          value.bpmnElementType === 'PROCESS' &&
          value.parentProcessInstanceKey === this.instanceKey,
      )
      .map(
        ({ key, value }) => new ProcessInstance(this.partition, key, value.bpmnProcessId, this.allPartitions),
      );
  }

  /**
   * @internal The version of the process that the instance runs. It is read from the log records, so it is available even after
   * that version has been deleted.
   */
  get definition(): ExecutableProcess {
    const { processDefinitionKey = NO_KEY, bpmnProcessId = this.processId } =
      this.#elementRecords.findLast(({ key }) => key === this.instanceKey)?.value ?? {};
    const definition =
      this.#definitions.get(processDefinitionKey) ??
      this.#readDefinition(processDefinitionKey, bpmnProcessId);
    this.#definitions.set(processDefinitionKey, definition);
    return definition;
  }

  /** @internal */
  get deployedProcessIds(): readonly string[] {
    return this.#deployments.map(({ value }) => value.bpmnProcessId);
  }

  get #deployments(): readonly RecordOf<'PROCESS'>[] {
    return this.partition.records.filter(
      (record): record is RecordOf<'PROCESS'> =>
        record.valueType === 'PROCESS' && record.intent === 'CREATED',
    );
  }

  #readDefinition(key: Key, processId: string): ExecutableProcess {
    const file = this.#deployments.find(({ value }) => value.processDefinitionKey === key)?.value;
    const model = file && readDeployedBpmn({ name: file.resourceName, bytes: file.resource });
    const process = model?.ok === true ? model.processes.find(({ id }) => id === processId) : undefined;
    if (process === undefined) throw new Error(`The records do not hold the process '${processId}'.`);
    return process;
  }

  /** Events of the instance, in log order. */
  get #records(): readonly AnyRecord[] {
    return this.partition.records.filter(
      ({ recordType, value }) =>
        recordType === 'EVENT' &&
        'processInstanceKey' in value &&
        value.processInstanceKey === this.instanceKey,
    );
  }

  get #elementRecords(): readonly RecordOf<'PROCESS_INSTANCE'>[] {
    return this.#records.filter(isElementEvent);
  }

  /**
   * The element records from which completions are listed and counted. A multi-instance body with completed items is left out,
   * because it has the same id as its activity and would look like one more item.
   */
  get #countedRecords(): readonly RecordOf<'PROCESS_INSTANCE'>[] {
    const records = this.#elementRecords;
    const scopesWithCompletions = new Set(
      records.filter(({ intent }) => intent === 'ELEMENT_COMPLETED').map(({ value }) => value.flowScopeKey),
    );
    return records.filter(
      ({ key, value }) => value.bpmnElementType !== 'MULTI_INSTANCE_BODY' || !scopesWithCompletions.has(key),
    );
  }

  #variables(isWanted: (scopeKey: Key) => boolean): JsonObject {
    const variables = new Map<string, JsonValue>();
    for (const record of this.#records) {
      if (record.valueType !== 'VARIABLE' || !isWanted(record.value.scopeKey)) continue;
      if (record.intent === 'DELETED') variables.delete(record.value.name);
      // A MIGRATED event is skipped, because it does not contain the variable's value.
      else if (record.intent !== 'MIGRATED')
        variables.set(record.value.name, EXACT_JSON.parse(record.value.value) as JsonValue);
    }
    return Object.fromEntries(variables);
  }
}

function isElementEvent(record: AnyRecord): record is RecordOf<'PROCESS_INSTANCE'> {
  return record.recordType === 'EVENT' && record.valueType === 'PROCESS_INSTANCE';
}
