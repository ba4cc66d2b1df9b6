/**
 * The life cycle of a native user task (spec 31 §3). Every change has the same three steps: an event such as ASSIGNING, the
 * listeners, and either the final event or a denial. The client that has asked for the change is answered by the last step.
 */
import {
  EMPTY_DOCUMENT,
  GROUP_ASSIGNMENT_ACTION,
  keyToText,
  MIGRATION_ACTION,
  NO_KEY,
  VALUE_TYPES,
  type EventIntentOf,
  type Key,
  type UserTaskValue,
  type ValueOf,
} from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import type { ElementContext } from '../../elements/element.js';
import { requestCompletion } from '../../elements/transitions.js';
import { invariant } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { isActive } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';
import type { ChangingState, UserTask } from '../../state/user-tasks.js';
import { NO_ACTOR, writeActor, type Actor } from './actors.js';
import { storeResult } from '../events/event-triggers.js';
import { startNextTaskListener } from './task-listeners.js';
import { differingAttributes, withRestoredAttributes } from './user-task-attributes.js';
import type { UserTaskProperties } from './user-task-properties.js';
import { mergeDocument } from '../variables/variables.js';

/** The changes that a client can ask for, and that a listener can therefore deny. */
const REQUESTED_CHANGES = {
  ASSIGNING: { name: 'Assignment', command: 'ASSIGN', denied: 'ASSIGNMENT_DENIED' },
  UPDATING: { name: 'Update', command: 'UPDATE', denied: 'UPDATE_DENIED' },
  COMPLETING: { name: 'Completion', command: 'COMPLETE', denied: 'COMPLETION_DENIED' },
} as const;

/** The `action` values of the task updates that may also change the assignee. */
const ASSIGNING_UPDATES = [GROUP_ASSIGNMENT_ACTION, MIGRATION_ACTION];

export function canBeDenied(state: UserTask['state']): state is keyof typeof REQUESTED_CHANGES {
  return state in REQUESTED_CHANGES;
}

/** Builds the record value of a user task that belongs to the given element instance. */
export function userTaskValue(
  { processing, key, value }: Pick<ElementContext, 'processing' | 'key' | 'value'>,
  userTaskKey: Key,
  properties: UserTaskProperties,
  creationTimestamp: number,
): UserTaskValue {
  const { state } = processing;
  return VALUE_TYPES.USER_TASK.value.create({
    ...properties,
    userTaskKey,
    creationTimestamp,
    bpmnProcessId: value.bpmnProcessId,
    processDefinitionVersion: value.version,
    processDefinitionKey: value.processDefinitionKey,
    processInstanceKey: value.processInstanceKey,
    rootProcessInstanceKey: state.rootOf(value.processInstanceKey),
    elementId: value.elementId,
    elementInstanceKey: key,
    tenantId: value.tenantId,
    tags: state.instanceOf(value.processInstanceKey).value.tags,
  });
}

export function createUserTask(context: ElementContext, properties: UserTaskProperties): void {
  const { processing, restored } = context;
  const task = userTaskValue(context, processing.newKey(), properties, processing.now);
  beginChange(context, 'CREATING', restored === undefined ? task : withRestoredAttributes(task, restored));
}

/**
 * Cancels the task of an element that is being terminated, if it has one.
 * @returns false while listeners run; CONTINUE_TERMINATING_ELEMENT follows the last one
 */
export function cancelUserTask(context: ElementContext): boolean {
  const { processing } = context;
  const task = processing.state.userTasks.ofElement(context.key);
  if (task === undefined) return true;
  writeCanceling(processing, task);
  return proceed(context);
}

/** Like `cancelUserTask`, but the task ends at once, even if it waits for a `canceling` listener (spec 31 §5.1). */
export function cancelUserTaskWithoutListeners(context: ElementContext): void {
  const { processing, key } = context;
  const task = processing.state.userTasks.ofElement(key);
  if (task === undefined) return;
  if (task.state !== 'CANCELING') writeCanceling(processing, task);
  FINAL_STEPS.CANCELING(context, withChangedAttributes(taskOf(processing.state, key)));
}

function writeCanceling(processing: Processing, task: UserTask): void {
  rejectRequest(processing, task, 'TASK_CHANGE_CANCELED');
  // A task that is still being created names its future assignee, but has not been assigned yet. The assignee is cleared, so that
  // this user does not get the right to read the canceled task.
  const value = task.state === 'CREATING' ? { ...task.value, assignee: '' } : task.value;
  processing.event('USER_TASK', 'CANCELING', value.userTaskKey, value);
}

/**
 * Begins a change of a user task, and starts its first listener.
 * @param value the task as it would be after the change
 * @returns whether the change has already taken effect, because it has no listeners
 */
export function beginChange(
  context: ElementContext,
  intent: ChangingState | 'CLAIMING',
  value: UserTaskValue,
  actor: Actor = NO_ACTOR,
): boolean {
  context.processing.event('USER_TASK', intent, value.userTaskKey, value);
  writeActor(context, 'CHANGE_REQUESTED', actor);
  return proceed(context);
}

/** Starts the next listener, or writes the final event. It is called after a listener completes or its incident is resolved. */
export function continueChange(context: ElementContext): void {
  const { processing, key, value } = context;
  const isCanceling = taskOf(processing.state, key).state === 'CANCELING';
  if (proceed(context) && isCanceling)
    processing.followUp('PROCESS_INSTANCE', 'CONTINUE_TERMINATING_ELEMENT', key, value);
}

/** Discards the pending change of a task, and rejects the client's request with the listener's reason. */
export function denyChange(processing: Processing, task: UserTask, deniedReason: string): void {
  const { state, value, change } = task;
  invariant(canBeDenied(state), `Expected a change that can be denied, but the user task is ${state}`);
  const denied = { ...value, action: change.value.action, deniedReason };
  processing.event('USER_TASK', REQUESTED_CHANGES[state].denied, value.userTaskKey, denied);
  if (setsVariables(task))
    processing.event(
      'VARIABLE_DOCUMENT',
      'UPDATE_DENIED',
      change.variableDocumentKey,
      variableDocumentOf(task),
    );
  rejectRequest(processing, task, 'TASK_CHANGE_DENIED', deniedReason);
}

function proceed(context: ElementContext): boolean {
  const task = withChangedAttributes(taskOf(context.processing.state, context.key));
  const { state } = task;
  invariant(state !== 'CREATED', 'Expected a change of the user task to be under way');
  if (startNextTaskListener(context, state, task)) return false;
  FINAL_STEPS[state](context, task);
  return true;
}

function withChangedAttributes(task: UserTask): UserTask {
  const { value, change } = task;
  const changedAttributes = [
    ...differingAttributes(value, change.value),
    ...(setsVariables(task) ? ['variables'] : []),
  ];
  return { ...task, change: { ...change, value: { ...change.value, changedAttributes } } };
}

const FINAL_STEPS: Readonly<Record<ChangingState, (context: ElementContext, task: UserTask) => void>> = {
  /**
   * A task is created without an assignee. If the model names one, a separate assignment follows, so that the `assigning`
   * listeners run.
   */
  CREATING(context, { value: { assignee }, change: { value } }) {
    context.processing.event(
      'USER_TASK',
      'CREATED',
      value.userTaskKey,
      assignee === '' ? value : { ...value, assignee: '' },
    );
    if (assignee !== '') beginChange(context, 'ASSIGNING', { ...value, changedAttributes: ['assignee'] });
  },

  ASSIGNING: ({ processing }, { change }) => writeAndRespond(processing, 'ASSIGNED', change.value),

  UPDATING(context, task) {
    const { processing, value: owner } = context;
    const { value, variableDocumentKey } = task.change;
    // An update that changes the assignee also runs the `assigning` listeners. The task is stored only after those, so both
    // `updating` and `assigning` listeners can deny the whole update.
    if (ASSIGNING_UPDATES.includes(value.action) && value.assignee !== task.value.assignee)
      return void beginChange(context, 'ASSIGNING', value, actorOf(task));
    if (!setsVariables(task)) return writeAndRespond(processing, 'UPDATED', value);
    const document = variableDocumentOf(task);
    mergeDocument(processing, owner, document);
    processing.event('USER_TASK', 'UPDATED', value.userTaskKey, value);
    processing.event('VARIABLE_DOCUMENT', 'UPDATED', variableDocumentKey, document);
    const request = processing.takeAwaitedResult(value.userTaskKey);
    if (request === undefined) return;
    const response = request.response?.valueType === 'VARIABLE_DOCUMENT' ? request.response.value : document;
    processing.respondTo(request.requestId, 'VARIABLE_DOCUMENT', 'UPDATED', variableDocumentKey, response);
  },

  COMPLETING(context, task) {
    const { value } = task.change;
    const { processing } = context;
    writeAndRespond(processing, 'COMPLETED', value);
    writeActor(context, 'COMPLETED', actorOf(task));
    if (!isActive(processing.state.instanceOf(context.value.flowScopeKey))) return;
    storeResult(context, value.variables);
    requestCompletion(context);
  },

  CANCELING: ({ processing }, { change: { value } }) =>
    processing.event('USER_TASK', 'CANCELED', value.userTaskKey, value),
};

function writeAndRespond(
  processing: Processing,
  intent: EventIntentOf<'USER_TASK'>,
  value: UserTaskValue,
): void {
  const key = value.userTaskKey;
  processing.event('USER_TASK', intent, key, value);
  const request = processing.takeAwaitedResult(key);
  if (request === undefined) return;
  // The client may have completed the user task with JOB COMPLETE, in which case it expects a job's response.
  if (request.valueType === 'JOB')
    processing.respondTo(request.requestId, 'JOB', 'COMPLETED', key, VALUE_TYPES.JOB.value.create({}));
  else
    processing.respondTo(request.requestId, 'USER_TASK', intent, key, {
      ...value,
      variables: EMPTY_DOCUMENT,
    });
}

function rejectRequest(
  processing: Processing,
  { state, value: { userTaskKey } }: UserTask,
  kind: 'TASK_CHANGE_CANCELED' | 'TASK_CHANGE_DENIED',
  deniedReason = '',
): void {
  if (!canBeDenied(state)) return;
  const request = processing.takeAwaitedResult(userTaskKey);
  if (request === undefined) return;
  const { name, command } = REQUESTED_CHANGES[state];
  const reason = errorMessageOf(kind, name, keyToText(userTaskKey), deniedReason);
  processing.respondRejectedTo(request.requestId, command, 'INVALID_STATE', reason);
}

function taskOf(state: EngineState, elementInstanceKey: Key): UserTask {
  const task = state.userTasks.ofElement(elementInstanceKey);
  invariant(task !== undefined, `Expected element instance ${elementInstanceKey} to have a user task`);
  return task;
}

function actorOf({ change }: UserTask): Actor {
  return { username: change.actor, source: change.actorSource };
}

function setsVariables({ change }: UserTask): boolean {
  return change.variableDocumentKey !== NO_KEY;
}

function variableDocumentOf({ change: { value, updateSemantics } }: UserTask): ValueOf<'VARIABLE_DOCUMENT'> {
  return VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
    scopeKey: value.elementInstanceKey,
    updateSemantics,
    variables: value.variables,
  });
}
