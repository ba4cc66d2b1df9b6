/** Derives all user tasks from a test engine's records, in the form that the REST API returns (spec 31 §8). */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import type { UserTaskRow } from '@grevy/gateway';
import {
  type AnyRecord,
  epochMsOfTaskDate,
  type EventIntentOf,
  getOrCreate,
  type Key,
  keyToText,
  NO_KEY,
  type ProcessInstanceValue,
  type RecordOf,
  USER_TASK_STATE_AFTER,
  userTaskOfHeaders,
  type UserTaskValue,
  VALUE_TYPES,
} from '@grevy/protocol';
import { descendantsOf, parseXml } from '@grevy/xml';

type State = UserTaskRow['state'];

export interface RecordedUserTask {
  readonly row: UserTaskRow;
  /**
   * Returns the JSON values of the variables with this name, from the task's own scope if `isLocal`, and otherwise from all
   * current scopes of its process instance.
   */
  readonly variables: (name: string, isLocal: boolean) => readonly string[];
}

interface Task {
  readonly value: UserTaskValue;
  readonly state: State;
  readonly endedMs: number | undefined;
}

/** A user task's state after each event. Undefined means that the event leaves the state unchanged. */
const STATES: Readonly<Record<EventIntentOf<'USER_TASK'>, State | undefined>> = {
  ...USER_TASK_STATE_AFTER,
  CORRECTED: undefined,
  MIGRATED: undefined,
};

export function recordedUserTasks(records: readonly AnyRecord[]): readonly RecordedUserTask[] {
  const history = new TaskHistory();
  for (const record of records) if (record.recordType === 'EVENT') history.apply(record);
  return history.tasks;
}

class TaskHistory {
  readonly #tasks = new Map<Key, Task>();
  readonly #files = new Map<Key, Uint8Array>();
  readonly #names = new Map<Key, ReadonlyMap<string | undefined, string | undefined>>();
  readonly #elements = new Map<Key, ProcessInstanceValue>();
  readonly #endedScopes = new Set<Key>();
  readonly #businessIdAssignments = new Map<Key, RecordOf<'PROCESS_INSTANCE_BUSINESS_ID'>>();
  readonly #variables = new Map<Key, RecordOf<'VARIABLE'>['value']>();

  apply(record: AnyRecord): void {
    const { key, intent } = record;
    if (record.valueType === 'USER_TASK') this.#applyTask(record);
    else if (record.valueType === 'JOB') this.#applyJob(record);
    else if (record.valueType === 'PROCESS' && intent === 'CREATED')
      this.#files.set(key, record.value.resource);
    else if (record.valueType === 'VARIABLE' && intent === 'DELETED') this.#variables.delete(key);
    else if (record.valueType === 'VARIABLE' && intent !== 'MIGRATED') this.#variables.set(key, record.value);
    else if (record.valueType === 'PROCESS_INSTANCE_BUSINESS_ID')
      this.#businessIdAssignments.set(record.value.processInstanceKey, record);
    else if (record.valueType === 'PROCESS_INSTANCE') {
      if (intent === 'ELEMENT_ACTIVATING' || intent === 'ELEMENT_MIGRATED')
        this.#elements.set(key, record.value);
      if (intent === 'ELEMENT_COMPLETED' || intent === 'ELEMENT_TERMINATED') this.#endedScopes.add(key);
    }
  }

  get tasks(): readonly RecordedUserTask[] {
    return [...this.#tasks].map(([key, task]) => ({
      row: this.#rowOf(key, task),
      variables: (name, isLocal) => this.#valuesOf(task.value, name, isLocal),
    }));
  }

  #applyTask({ key, intent, value, timestamp }: RecordOf<'USER_TASK'>): void {
    const known = this.#tasks.get(key);
    const statesByIntent: Readonly<Partial<Record<string, State | undefined>>> = STATES;
    const state = statesByIntent[intent] ?? known?.state ?? 'CREATED';
    const isUnderWay = state.endsWith('ING');
    // A change becomes visible only after its listeners have ended, except for a migration, which is visible immediately.
    const current = known === undefined || intent === 'MIGRATED' ? value : known.value;
    // The model's assignee is not shown yet, because the task is assigned only after it is created.
    const shown = isUnderWay ? { ...current, assignee: known?.value.assignee ?? '' } : value;
    const { creationTimestamp } = known?.value ?? value;
    this.#tasks.set(key, { value: { ...shown, creationTimestamp }, state, endedMs: endOf(state, timestamp) });
  }

  #applyJob({ key, intent, value, timestamp }: RecordOf<'JOB'>): void {
    if (value.type !== USER_TASK_JOB_TYPE) return;
    const state = intent === 'COMPLETED' || intent === 'CANCELED' ? intent : 'CREATED';
    const task =
      this.#tasks.get(key)?.value ??
      VALUE_TYPES.USER_TASK.value.create({
        ...value,
        ...userTaskOfHeaders(value.customHeaders),
        creationTimestamp: timestamp,
      });
    // The form is read from the headers again after a migration, which may have replaced it.
    const { formKey, externalFormReference } = userTaskOfHeaders(value.customHeaders);
    const form = intent === 'MIGRATED' && { formKey, externalFormReference };
    this.#tasks.set(key, { value: { ...task, ...form }, state, endedMs: endOf(state, timestamp) });
  }

  #rowOf(key: Key, { value, state, endedMs }: Task): UserTaskRow {
    const {
      elementId,
      processDefinitionKey,
      bpmnProcessId,
      version = -1,
    } = { ...value, ...this.#elements.get(value.elementInstanceKey) };
    const instance = this.#elements.get(value.processInstanceKey);
    const names = this.#namesIn(processDefinitionKey);
    return {
      userTaskKey: keyToText(key),
      name: names.get(elementId) || null,
      state,
      assignee: value.assignee || null,
      candidateGroups: value.candidateGroupsList,
      candidateUsers: value.candidateUsersList,
      priority: value.priority,
      creationDate: new Date(value.creationTimestamp).toISOString(),
      completionDate: endedMs === undefined ? null : new Date(endedMs).toISOString(),
      dueDate: inUtc(value.dueDate),
      followUpDate: inUtc(value.followUpDate),
      formKey: value.formKey === NO_KEY ? null : keyToText(value.formKey),
      externalFormReference: value.externalFormReference || null,
      customHeaders: JSON.parse(value.customHeaders) as Record<string, string>,
      elementId,
      elementInstanceKey: keyToText(value.elementInstanceKey),
      processInstanceKey: keyToText(value.processInstanceKey),
      rootProcessInstanceKey: keyToText(this.#rootOf(value.processInstanceKey)),
      businessId: this.#businessIdAtCreation(key, value.processInstanceKey),
      processDefinitionKey: keyToText(processDefinitionKey),
      processDefinitionId: bpmnProcessId,
      processDefinitionVersion: version,
      processName: names.get(bpmnProcessId) || null,
      tenantId: value.tenantId,
      tags: instance?.tags ?? [],
    };
  }

  /**
   * Returns the business ID that the process instance had when the task was created. An ID that was assigned later does not apply
   * to the task (ADR 106).
   */
  #businessIdAtCreation(taskKey: Key, processInstanceKey: Key): string | null {
    const assignment = this.#businessIdAssignments.get(processInstanceKey);
    if (assignment === undefined) return this.#elements.get(processInstanceKey)?.businessId || null;
    return assignment.key < taskKey ? assignment.value.businessId : null;
  }

  #valuesOf(
    { elementInstanceKey, processInstanceKey }: UserTaskValue,
    name: string,
    isLocal: boolean,
  ): readonly string[] {
    const isWanted = (scopeKey: Key): boolean =>
      isLocal
        ? scopeKey === elementInstanceKey
        : scopeKey === processInstanceKey || !this.#endedScopes.has(scopeKey);
    return [...this.#variables.values()]
      .filter(
        (each) =>
          each.name === name && each.processInstanceKey === processInstanceKey && isWanted(each.scopeKey),
      )
      .map(({ value }) => value);
  }

  #rootOf(processInstanceKey: Key): Key {
    const parentKey = this.#elements.get(processInstanceKey)?.parentProcessInstanceKey ?? NO_KEY;
    return parentKey === NO_KEY ? processInstanceKey : this.#rootOf(parentKey);
  }

  /**
   * Returns the element names of a definition, keyed by id. They are read from the XML, because the executable model has no
   * names.
   */
  #namesIn(definitionKey: Key): ReadonlyMap<string | undefined, string | undefined> {
    return getOrCreate(this.#names, definitionKey, () => {
      const parsed = parseXml(this.#files.get(definitionKey) ?? new Uint8Array());
      const elements = parsed.ok ? [...descendantsOf(parsed.document.root)] : [];
      return new Map(elements.map((element) => [element.attribute('id'), element.attribute('name')]));
    });
  }
}

function endOf(state: State, timestamp: number): number | undefined {
  return state === 'COMPLETED' || state === 'CANCELED' ? timestamp : undefined;
}

function inUtc(date: string): string | null {
  const epochMs = epochMsOfTaskDate(date);
  return epochMs === null ? null : new Date(epochMs).toISOString();
}
