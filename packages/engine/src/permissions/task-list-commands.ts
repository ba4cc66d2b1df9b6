/** Restricts users with the role `requester` or `clerk` to the commands that the task list sends (spec 32 §5, ADR 205). */
import {
  type AllowedCommand,
  beyondTaskListReason,
  clerkMayAssign,
  TASK_LIST_COMMANDS,
  TASK_LIST_GROUP_ASSIGNMENT,
} from '@grevy/identity';
import {
  type AnyRecord,
  EMPTY_DOCUMENT,
  type GrantedPermissions,
  GROUP_ASSIGNMENT_ACTION,
  type JsonDocument,
  NO_KEY,
  type UserTaskValue,
  valueTypeDescription,
} from '@grevy/protocol';
import { isDefault } from '@grevy/protocol/schema';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import type { Processing } from '../kernel/processing.js';
import { Rejection } from '../kernel/rejection.js';
import type { ProcessDefinition } from '../state/process-definition.js';
import { formOfStart, formOfTask, submissionRejection } from './task-list-variables.js';

/** The fields whose names in a request differ from those in the record. */
const REQUEST_NAMES: Readonly<Record<string, string>> = {
  candidateGroupsList: 'candidateGroups',
  candidateUsersList: 'candidateUsers',
  versionTag: 'processDefinitionVersionTag',
};

/** Rejects a command or a field that is not on the allowlist. */
export function unlistedRejection(command: AnyRecord): Rejection | undefined {
  const allowed = allowlistEntryOf(command);
  if (allowed === undefined) return refuse(`send the command ${command.valueType} ${command.intent}`);
  const isUsualAction = command.valueType === 'USER_TASK' && allowed.actions?.includes(command.value.action);
  const unlisted = [...givenFields(command)]
    .filter((name) => !allowed.fields.includes(name) && !(name === 'action' && isUsualAction))
    .map((name) => `'${REQUEST_NAMES[name] ?? name}'`);
  return unlisted.length === 0 ? undefined : refuse(`set ${unlisted.join(', ')}`);
}

function allowlistEntryOf({ valueType, intent, value }: AnyRecord): AllowedCommand | undefined {
  if (valueType === 'USER_TASK' && value.action === GROUP_ASSIGNMENT_ACTION)
    return TASK_LIST_GROUP_ASSIGNMENT;
  const byIntent: Readonly<Record<string, AllowedCommand>> = TASK_LIST_COMMANDS[valueType] ?? {};
  return byIntent[intent];
}

function givenFields({ valueType, value, operationReference = 0n }: AnyRecord): ReadonlySet<string> {
  const names = valueTypeDescription(valueType)
    .value.fields.filter(([name, field]) => !isDefault(field, Reflect.get(value, name)))
    // An update can clear an attribute by listing it in `changedAttributes` and leaving its value at the default. So the
    // attributes in that list count as given too.
    .flatMap(([name]) => (valueType === 'USER_TASK' && name === 'changedAttributes' ? value[name] : name));
  return new Set(operationReference === 0n ? names : [...names, 'operationReference']);
}

/**
 * Checks a start from the task list. Only the latest version may be started, because an older version may lack an approval step.
 */
export function startRejection(
  processing: Processing,
  { value: definition }: ProcessDefinition,
  variables: JsonDocument,
): Rejection | undefined {
  const { state } = processing;
  const { bpmnProcessId, tenantId, version } = definition;
  if (state.latestProcess(bpmnProcessId, tenantId)?.value.version !== version)
    return new Rejection('FORBIDDEN', errorMessageOf('VERSION_REPLACED', String(version), bpmnProcessId));
  return submissionRejection(processing, formOfStart(state, definition), NO_KEY, variables);
}

export function completionRejection(
  processing: Processing,
  task: UserTaskValue,
  {
    variables,
    keptValues = EMPTY_DOCUMENT,
  }: { readonly variables: JsonDocument; readonly keptValues?: JsonDocument },
  { username }: GrantedPermissions,
): Rejection | undefined {
  if (task.assignee !== '' && task.assignee !== username)
    return refuse('complete a task that is assigned to somebody else. Assign it to yourself first');
  if (task.assignee === '' && hasAssigningListeners(processing, task))
    return refuse('complete an unassigned task that has assigning listeners. Claim it first');
  // `keptValues` lists the masked values that the form submits unchanged. If there are any, the submission is not validated here,
  // because `variablesOfCompletion` then validates it, whoever the sender is.
  if (keptValues !== EMPTY_DOCUMENT) return undefined;
  const form = formOfTask(processing.state, task);
  return submissionRejection(processing, form, task.elementInstanceKey, variables);
}

/**
 * Whether the task has `assigning` listeners, which could deny a claim. Only then must the sender claim the task before
 * completing it, as the task list does.
 */
function hasAssigningListeners({ state }: Processing, { elementInstanceKey }: UserTaskValue): boolean {
  const element = state.modelElement(state.instanceOf(elementInstanceKey).value);
  return (
    'task' in element &&
    element.task.listeners.assigning.length + state.globalListeners.of('assigning').length > 0
  );
}

export function assignmentRejection(
  task: UserTaskValue,
  assignee: string,
  { username, groups, taskList }: GrantedPermissions,
): Rejection | undefined {
  if (assignee === '' || assignee === task.assignee) return undefined;
  const groupIds = assignee === username ? groups : (taskList?.groupsOfAssignee ?? []);
  if (!clerkMayAssign(task, { username: assignee, groupIds }))
    return refuse(`set 'assignee' to '${assignee}', who is not known to be a candidate of the task`);
  return taskList?.tenantsOfAssignee?.includes(task.tenantId) === false
    ? refuse(`set 'assignee' to '${assignee}', who is not known to have the tenant '${task.tenantId}'`)
    : undefined;
}

export function updateRejection(task: UserTaskValue, update: UserTaskValue): Rejection | undefined {
  const other = update.candidateGroupsList.find(
    (id) => !clerkMayAssign(task, { username: undefined, groupIds: [id] }),
  );
  return other === undefined
    ? undefined
    : refuse(`set 'groupId' to '${other}', which is not a candidate group of the task`);
}

function refuse(refused: string): Rejection {
  return new Rejection('FORBIDDEN', beyondTaskListReason(refused));
}
