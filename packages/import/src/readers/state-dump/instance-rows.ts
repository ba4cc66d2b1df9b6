/**
 * Parses the rows of the instances and messages of one partition. The formats for elements, variables, jobs, incidents and
 * messages are known from recorded dumps of Zeebe 8.3 to 8.8. Other rows are recognized by the fields of their records, and
 * anything unexpected stops the reader.
 */
import {
  EMPTY_DOCUMENT,
  type EntryOf,
  INSTANCE_ENTRIES,
  type Key,
  NO_KEY,
  VALUE_TYPES,
  VARIABLE_UPDATE_SEMANTICS,
} from '@grevy/protocol';
import type { DeployedResources } from '../deployed-resources.js';
import { NO_PATHS, type OwnedEntry, RunningInstances } from '../running-instances.js';
import { type DumpRow, Fields, keyOfText } from './dump-row.js';

/** The data in an element instance's row of the state dump that is not copied into the element's entry in the bundle. */
export interface ElementCounters {
  readonly activeFlowIds: readonly string[];
  readonly taskListenerIndices: Fields | undefined;
}

/** Collects the rows of one partition. They may come in any order, so rows that refer to other rows are joined at the end. */
export class DumpedInstances {
  readonly instances = new RunningInstances();
  readonly owned: { readonly ownerKey: Key; readonly entry: OwnedEntry }[] = [];
  readonly counters = new Map<Key, ElementCounters>();
  readonly jobStates = new Map<Key, EntryOf<'JOB'>['state']>();
  readonly taskStates = new Map<Key, EntryOf<'USER_TASK'>['state']>();
  readonly taskChanges = new Map<Key, Partial<EntryOf<'USER_TASK'>>>();
  /** The pending variable updates of user tasks, by the key of the task's element instance. */
  readonly variableUpdates = new Map<Key, Partial<EntryOf<'USER_TASK'>>>();
  readonly tasksWithInitialAssignee = new Set<Key>();
  readonly runtimeInstructions = new Map<Key, readonly string[]>();
  readonly bannedKeys = new Set<Key>();
  readonly messages = new Map<Key, EntryOf<'BUFFERED_MESSAGE'>>();
  readonly receipts: { readonly messageKey: Key; readonly bpmnProcessId: string }[] = [];
  readonly locks: { readonly bpmnProcessId: string; readonly correlationKey: string }[] = [];
  /**
   * The instances that hold a message correlation key lock. The value is the correlation key, or undefined if the dump of the
   * tool `zdb` does not show it.
   */
  readonly lockHolders = new Map<Key, string | undefined>();

  constructor(readonly resources: DeployedResources) {}

  own(ownerKey: Key, entry: OwnedEntry): void {
    this.owned.push({ ownerKey, entry });
  }
}

type Reader = (row: DumpRow, dumped: DumpedInstances) => void;

const ELEMENT_STATES = [
  'ELEMENT_ACTIVATING',
  'ELEMENT_ACTIVATED',
  'ELEMENT_COMPLETING',
  'ELEMENT_TERMINATING',
] as const;
const TASK_STATES = [
  'CREATING',
  'CREATED',
  'ASSIGNING',
  'CLAIMING',
  'UPDATING',
  'COMPLETING',
  'CANCELING',
] as const;
const USER_TASK_FIELDS = ['userTaskKey', 'elementInstanceKey', 'assignee'];

function elementInstance(row: DumpRow, { instances, counters }: DumpedInstances): void {
  const wrapper = row.find(
    'childCount',
    'multiInstanceLoopCounter',
    'interruptingElementId',
    'activeSequenceFlows',
  );
  const record = row.find('key', 'state');
  const value = {
    ...row.find('bpmnElementType', 'flowScopeKey').as(VALUE_TYPES.PROCESS_INSTANCE.value),
    ...NO_PATHS,
  };
  const [key, state] = [row.checkedKey(record.key('key')), record.oneOf('state', ELEMENT_STATES)];
  const isBody = value.bpmnElementType === 'MULTI_INSTANCE_BODY';
  instances.ensureElement(key, value.processInstanceKey).instance = INSTANCE_ENTRIES.ELEMENT_INSTANCE.create({
    key,
    value,
    state,
    interruptingElementId: wrapper.text('interruptingElementId'),
    loopCounter: wrapper.integer('multiInstanceLoopCounter'),
    completedChildren: isBody ? wrapper.integer('childCompletedCount') : 0,
    terminatedChildren: isBody ? wrapper.integer('childTerminatedCount') : 0,
    startedListeners: state === 'ELEMENT_ACTIVATED' ? 0 : wrapper.integer('executionListenerIndex', 0),
    completionConditionFulfilled: wrapper.isSet('completionConditionFulfilled'),
    isInterruptedByInstruction: wrapper.isSet('interruptedByRuntimeInstruction'),
    childCount: wrapper.integer('childCount'),
    activeSequenceFlows: wrapper.integer('activeSequenceFlows'),
  });
  const activeFlowIds = wrapper.items('activeSequenceFlowIds').map((json) => String(JSON.parse(json)));
  const hasTask = value.bpmnElementType === 'USER_TASK' && wrapper.has('taskListenerIndicesRecord');
  if (hasTask || activeFlowIds.length > 0)
    counters.set(key, {
      activeFlowIds,
      taskListenerIndices: hasTask ? row.find('creatingTaskListenerIndex') : undefined,
    });
}

function taskStateOf(row: DumpRow): EntryOf<'USER_TASK'>['state'] {
  const state = row.find('lifecycleState').oneOf('lifecycleState', TASK_STATES);
  return state === 'CLAIMING' ? 'ASSIGNING' : state;
}

export const INSTANCE_ROWS: Readonly<Partial<Record<string, Reader>>> = {
  ELEMENT_INSTANCE_KEY: elementInstance,
  NUMBER_OF_TAKEN_SEQUENCE_FLOWS(row, dumped) {
    const [scope, , sequenceFlowId = ''] = row.keyParts('long', 'text', 'text');
    const [scopeKey, count] = [keyOfText(scope), Number(row.json)];
    if (!Number.isInteger(count)) throw new TypeError('Expected a number of tokens');
    dumped.own(scopeKey, { type: 'WAITING_TOKENS', value: { scopeKey, sequenceFlowId, count } });
  },
  VARIABLES(row, dumped) {
    const [scope, name = ''] = row.keyParts('long', 'text');
    const fields = row.find('key', 'value');
    const value = { ...fields.as(VALUE_TYPES.VARIABLE.value), name, scopeKey: keyOfText(scope) };
    dumped.own(value.scopeKey, { type: 'VARIABLE', value: { key: fields.key('key'), createdMs: 0, value } });
  },
  MULTI_INSTANCE_INPUT_COLLECTION(row, dumped) {
    const { inputCollection: items } = row.find('inputCollection').as(VALUE_TYPES.MULTI_INSTANCE.value);
    const scopeKey = row.entityKey;
    dumped.own(scopeKey, {
      type: 'INPUT_COLLECTION',
      value: INSTANCE_ENTRIES.INPUT_COLLECTION.create({ scopeKey, items }),
    });
  },
  EVENT_TRIGGER(row, dumped) {
    const [scope, event] = row.keyParts('long', 'long');
    const fields = row.find('elementId', 'variables');
    const { variables, processInstanceKey } = fields.as(VALUE_TYPES.PROCESS_EVENT.value);
    const scopeKey =
      dumped.resources.definition(keyOfText(scope)) === undefined ? keyOfText(scope) : processInstanceKey;
    const value = { key: keyOfText(event), scopeKey, targetElementId: fields.text('elementId'), variables };
    dumped.own(scopeKey, { type: 'EVENT_TRIGGER', value: INSTANCE_ENTRIES.EVENT_TRIGGER.create(value) });
  },
  RUNTIME_INSTRUCTIONS(row, { runtimeInstructions }) {
    const instructions = row
      .find('runtimeInstructions')
      .items('runtimeInstructions')
      .map((json) => new Fields(json));
    for (const instruction of instructions) instruction.oneOf('type', ['TERMINATE_PROCESS_INSTANCE']);
    runtimeInstructions.set(
      row.entityKey,
      instructions.map((each) => each.text('afterElementId')),
    );
  },
  BANNED_INSTANCE: (row, { bannedKeys }) => void bannedKeys.add(row.entityKey),

  JOBS(row, dumped) {
    const value = {
      ...row.find('type', 'retries', 'elementInstanceKey').as(VALUE_TYPES.JOB.value),
      variables: EMPTY_DOCUMENT,
      changedAttributes: [],
    };
    dumped.own(value.elementInstanceKey, {
      type: 'JOB',
      value: INSTANCE_ENTRIES.JOB.create({ key: row.entityKey, value }),
    });
  },
  JOB_STATES(row, { jobStates }) {
    jobStates.set(
      row.entityKey,
      row.find('jobState').oneOf('jobState', ['ACTIVATABLE', 'ACTIVATED', 'FAILED', 'ERROR_THROWN']),
    );
  },
  INCIDENTS(row, dumped) {
    const value = {
      ...row.find('errorType', 'elementInstanceKey').as(VALUE_TYPES.INCIDENT.value),
      ...NO_PATHS,
    };
    dumped.own(value.elementInstanceKey, {
      type: 'INCIDENT',
      value: { key: row.entityKey, createdMs: 0, value },
    });
  },

  USER_TASKS(row, dumped) {
    const value = row.find(...USER_TASK_FIELDS).as(VALUE_TYPES.USER_TASK.value);
    const entry = { key: value.userTaskKey, createdMs: Math.max(0, value.creationTimestamp), value };
    dumped.own(value.elementInstanceKey, {
      type: 'USER_TASK',
      value: INSTANCE_ENTRIES.USER_TASK.create(entry),
    });
  },
  USER_TASK_STATES: (row, { taskStates }) => void taskStates.set(row.entityKey, taskStateOf(row)),
  USER_TASK_INTERMEDIATE_STATES(row, { taskChanges }) {
    const changedValue = row.find(...USER_TASK_FIELDS).as(VALUE_TYPES.USER_TASK.value);
    taskChanges.set(row.entityKey, { state: taskStateOf(row), changedValue });
  },
  USER_TASK_INITIAL_ASSIGNEE: (row, dumped) => void dumped.tasksWithInitialAssignee.add(row.entityKey),
  VARIABLE_DOCUMENT_STATE_BY_SCOPE_KEY(row, { variableUpdates }) {
    const updateSemantics = row.find('updateSemantics').oneOf('updateSemantics', VARIABLE_UPDATE_SEMANTICS);
    variableUpdates.set(row.entityKey, { variableDocumentKey: row.find('key').key('key'), updateSemantics });
  },

  TIMERS(row, dumped) {
    const fields = row.find('dueDate', 'repetitions', 'elementInstanceKey', 'processDefinitionKey');
    const targetElementId = fields.text(fields.has('handlerNodeId') ? 'handlerNodeId' : 'targetElementId');
    const timer = {
      key: row.find('key').key('key'),
      createdMs: 0,
      value: { ...fields.as(VALUE_TYPES.TIMER.value), targetElementId },
    };
    if (timer.value.elementInstanceKey !== NO_KEY)
      dumped.own(timer.value.elementInstanceKey, { type: 'TIMER', value: timer });
    else dumped.resources.data.startTimers.set(timer.key, timer);
  },
  PROCESS_SUBSCRIPTION_BY_KEY(row, dumped) {
    const wrapper = row.find('key', 'state');
    const value = row
      .find('elementInstanceKey', 'messageName', 'correlationKey', 'elementId')
      .as(VALUE_TYPES.PROCESS_MESSAGE_SUBSCRIPTION.value);
    const state = wrapper.oneOf('state', ['STATE_OPENING', 'STATE_OPENED', 'STATE_CLOSING']);
    if (state === 'STATE_CLOSING') return;
    if (state === 'STATE_OPENING')
      dumped.instances.report(
        value.processInstanceKey,
        'not-at-rest',
        `The subscription to the message '${value.messageName}' is still being opened.`,
      );
    const entry = INSTANCE_ENTRIES.MESSAGE_SUBSCRIPTION.create({ key: wrapper.key('key'), value });
    dumped.own(value.elementInstanceKey, { type: 'MESSAGE_SUBSCRIPTION', value: entry });
  },
  SIGNAL_SUBSCRIPTION_BY_NAME_AND_KEY(row, dumped) {
    // Some patch releases have written the outcomes of their data migrations into this column family.
    if (row.json === '{"state":"FINISHED"}') return;
    const value = row
      .find('signalName', 'catchEventId', 'catchEventInstanceKey')
      .as(VALUE_TYPES.SIGNAL_SUBSCRIPTION.value);
    if (value.catchEventInstanceKey !== NO_KEY)
      dumped.own(value.catchEventInstanceKey, {
        type: 'SIGNAL_SUBSCRIPTION',
        value: { key: row.find('key').key('key'), createdMs: 0, value },
      });
  },
  COMPENSATION_SUBSCRIPTION(row, dumped) {
    const fields = row.find(
      'processInstanceKey',
      'compensableActivityId',
      'compensableActivityScopeKey',
      'compensableActivityInstanceKey',
    );
    const value = fields.as(VALUE_TYPES.COMPENSATION_SUBSCRIPTION.value);
    dumped.own(value.processInstanceKey, {
      type: 'COMPENSATION_SUBSCRIPTION',
      value: { key: row.find('key').key('key'), createdMs: 0, value },
    });
  },

  MESSAGE_KEY(row, { messages }) {
    const value = row.find('name', 'correlationKey', 'timeToLive', 'deadline').as(VALUE_TYPES.MESSAGE.value);
    const key = row.checkedKey(row.find('messageKey').key('messageKey'));
    messages.set(key, {
      key,
      createdMs: Math.max(0, value.deadline - value.timeToLive),
      value,
      correlatedProcessIds: [],
    });
  },
  MESSAGE_CORRELATED(row, { receipts }) {
    const [message, bpmnProcessId = ''] = row.keyParts('long', 'text');
    receipts.push({ messageKey: keyOfText(message), bpmnProcessId });
  },
  MESSAGE_PROCESSES_ACTIVE_BY_CORRELATION_KEY(row, { locks }) {
    const [bpmnProcessId = '', correlationKey = ''] = row.keyParts('text', 'text');
    locks.push({ bpmnProcessId, correlationKey });
  },
  MESSAGE_PROCESS_INSTANCE_CORRELATION_KEYS(row, { lockHolders }) {
    lockHolders.set(row.entityKey, row.json.startsWith('"') ? String(JSON.parse(row.json)) : undefined);
  },
};
