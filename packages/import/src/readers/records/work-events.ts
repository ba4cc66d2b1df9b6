/** Folds the events of variables, jobs, user tasks and incidents (spec 13 §2.1, spec 31 §3). */
import {
  EMPTY_DOCUMENT,
  type EntryOf,
  INSTANCE_ENTRIES,
  type JobValue,
  type Key,
  keyToText,
  NO_CATCH_EVENT_FOUND,
  NO_KEY,
  type TaskListenerEvent,
  userTaskAttributes,
  type UserTaskValue,
} from '@grevy/protocol';
import { ROUNDED_KEYS, UnreadableSource } from '../../records/record-source.js';
import type { DeployedResources } from '../deployed-resources.js';
import {
  changeElement,
  deleteEntry,
  entriesOfType,
  getEntry,
  NO_PATHS,
  putEntry,
  type RunningElement,
} from '../running-instances.js';
import type { EventOf, FoldedState } from './folded-state.js';

type Job = EntryOf<'JOB'>;
type UserTask = EntryOf<'USER_TASK'>;

export function foldVariable(
  { instances }: FoldedState,
  { key, intent, value, timestamp }: EventOf<'VARIABLE'>,
): void {
  const scope = instances.ensureElement(value.scopeKey, value.processInstanceKey);
  const known = getEntry(scope, 'VARIABLE', key);
  if (known === undefined && intent !== 'CREATED') {
    return instances.reportGap(value, `the creation of the variable '${value.name}'`);
  }
  if (known !== undefined && known.value.name !== value.name)
    throw new UnreadableSource(
      `The variables '${known.value.name}' and '${value.name}' both have the key ${keyToText(key)}. ${ROUNDED_KEYS}.`,
    );
  // A MIGRATED event does not contain the variable's value, so the known value is kept.
  const kept = known !== undefined && intent === 'MIGRATED' ? { ...value, value: known.value.value } : value;
  putEntry(scope, {
    type: 'VARIABLE',
    value: { key, createdMs: known?.createdMs ?? timestamp, value: kept },
  });
}

export function foldJob({ instances }: FoldedState, { key, intent, value, timestamp }: EventOf<'JOB'>): void {
  const isCaught = intent === 'ERROR_THROWN' && value.elementId !== NO_CATCH_EVENT_FOUND;
  // A canceled listener job is subtracted from the count of started listeners. A migration may cancel and recreate that job,
  // which would otherwise be counted twice.
  if (intent === 'CANCELED') countListener(instances.element(value.elementInstanceKey), value, -1);
  if (intent === 'COMPLETED' || intent === 'CANCELED' || isCaught)
    return deleteEntry(instances.element(value.elementInstanceKey), 'JOB', key);
  const element = instances.ensureElement(value.elementInstanceKey, value.processInstanceKey);
  if (intent === 'CREATED') {
    putEntry(element, {
      type: 'JOB',
      value: INSTANCE_ENTRIES.JOB.create({ key, createdMs: timestamp, value }),
    });
    return countListener(element, value, 1);
  }
  if (getEntry(element, 'JOB', key) === undefined) {
    return instances.reportGap(value, `the creation of the job ${keyToText(key)}`);
  }
  const stored = { ...value, variables: EMPTY_DOCUMENT, changedAttributes: [] };
  switch (intent) {
    case 'TIMED_OUT':
    case 'YIELDED':
    case 'RECURRED_AFTER_BACKOFF':
      return changeJob(element, key, { value: stored, state: 'ACTIVATABLE' });
    case 'FAILED': {
      const isRetriedAtOnce = value.retries > 0 && value.retryBackoff <= 0;
      return changeJob(element, key, { value: stored, state: isRetriedAtOnce ? 'ACTIVATABLE' : 'FAILED' });
    }
    case 'ERROR_THROWN':
      return changeJob(element, key, { value: stored, state: intent });
    case 'RETRIES_UPDATED':
    case 'TIMEOUT_UPDATED':
    case 'PRIORITY_UPDATED':
    case 'UPDATED':
    case 'MIGRATED':
      return changeJob(element, key, { value: stored });
    // These events are not exported. The finding `suspended-instance` warns of what they keep.
    case 'COMPLETION_KEPT':
    case 'FAILURE_KEPT':
    case 'ERROR_KEPT':
      return;
    default:
      return intent satisfies never;
  }
}

export function foldJobBatch({ instances }: FoldedState, { value }: EventOf<'JOB_BATCH'>): void {
  value.jobKeys.forEach((key, index) => {
    const job = value.jobs[index];
    if (job === undefined) return;
    const activated = { ...job, variables: EMPTY_DOCUMENT, businessId: '' };
    changeJob(instances.element(job.elementInstanceKey), key, { value: activated, state: 'ACTIVATED' });
  });
}

function changeJob(element: RunningElement | undefined, key: Key, changes: Partial<Job>): void {
  const job = getEntry(element, 'JOB', key);
  if (element !== undefined && job !== undefined)
    putEntry(element, { type: 'JOB', value: { ...job, ...changes } });
}

function countListener(element: RunningElement | undefined, { jobKind }: JobValue, step: 1 | -1): void {
  if (element === undefined) return;
  const counted = (before = 0) => ({ startedListeners: Math.max(0, before + step) });
  if (jobKind === 'EXECUTION_LISTENER') changeElement(element, counted(element.instance?.startedListeners));
  if (jobKind === 'TASK_LISTENER') changeTask(element, (task) => counted(task.startedListeners));
}

export function foldIncident(
  { instances }: FoldedState,
  { key, intent, value, timestamp }: EventOf<'INCIDENT'>,
): void {
  if (intent === 'RESOLVED')
    return incidentResolved(instances.element(value.elementInstanceKey), key, value.jobKey);
  const element = instances.ensureElement(value.elementInstanceKey, value.processInstanceKey);
  const createdMs = getEntry(element, 'INCIDENT', key)?.createdMs ?? timestamp;
  putEntry(element, { type: 'INCIDENT', value: { key, createdMs, value: { ...value, ...NO_PATHS } } });
  // If the incident is about a job that is still activatable, the job was too large to activate. It is blocked until the incident
  // is resolved.
  if (getEntry(element, 'JOB', value.jobKey)?.state === 'ACTIVATABLE')
    changeJob(element, value.jobKey, { state: 'FAILED' });
}

function incidentResolved(element: RunningElement | undefined, key: Key, jobKey: Key): void {
  if (element === undefined) return;
  deleteEntry(element, 'INCIDENT', key);
  if (jobKey === NO_KEY) {
    // Resolving an incident without a job repeats the element's activation or completion, or the user task's change. All its
    // listeners then run again, so their count is reset (spec 30 §5.2).
    changeElement(element, { startedListeners: 0 });
    delete element.possibleListenerCounts;
    return changeTask(element, () => ({ startedListeners: 0 }));
  }
  const job = getEntry(element, 'JOB', jobKey)?.value;
  if (job === undefined) return;
  const elementId = element.instance?.value.elementId ?? job.elementId;
  changeJob(element, jobKey, { state: 'ACTIVATABLE', value: { ...job, elementId } });
}

export function foldUserTask(
  { instances, resources, global }: FoldedState,
  { key, intent, value, timestamp, partitionId }: EventOf<'USER_TASK'>,
): void {
  if (intent === 'COMPLETED' || intent === 'CANCELED')
    return deleteEntry(instances.element(value.elementInstanceKey), 'USER_TASK', key);
  const element = instances.ensureElement(value.elementInstanceKey, value.processInstanceKey);
  // A job-based user task has no user task entry, so its job is updated instead. Grevy writes USER_TASK records for such a task
  // when it is assigned or updated (ADR 137).
  if (getEntry(element, 'JOB', key) !== undefined)
    return changeJob(element, key, {
      hasTaskAttributes: true,
      taskAttributes: userTaskAttributes.create(value),
    });
  const known = getEntry(element, 'USER_TASK', key);
  if (known === undefined && intent !== 'CREATING') {
    return instances.reportGap(value, `the creation of the user task ${keyToText(key)}`);
  }
  const task = known ?? INSTANCE_ENTRIES.USER_TASK.create({ key, createdMs: timestamp, value });
  putEntry(element, {
    type: 'USER_TASK',
    value: taskAfter(task, intent, value, global.globalListeners.get(partitionId) ?? []),
  });
  if (intent === 'MIGRATED' && task.state !== 'CREATED')
    changeTask(element, () => ({ startedListeners: startedListenersIn(value, task, resources) }));
}

/**
 * Returns how many of a user task's listeners count as started after its migration. Listeners run in this order: some global
 * ones, the model's own, and the remaining global ones. The count is adjusted if the target model has a different number of
 * listeners.
 */
function startedListenersIn(migrated: UserTaskValue, task: UserTask, resources: DeployedResources): number {
  const countBeforeLastGlobals = ({ processDefinitionKey, elementId }: UserTaskValue): number => {
    const found = resources.model(processDefinitionKey)?.elementsById.get(elementId);
    const element = found?.elementType === 'MULTI_INSTANCE_BODY' ? found.innerActivity : found;
    const inModel =
      element !== undefined && 'task' in element
        ? element.task.listeners[task.state.toLowerCase() as TaskListenerEvent]
        : [];
    return task.globalListeners.filter(({ afterNonGlobal }) => !afterNonGlobal).length + inModel.length;
  };
  const [before, after] = [countBeforeLastGlobals(task.value), countBeforeLastGlobals(migrated)];
  return task.startedListeners > before
    ? after + task.startedListeners - before
    : Math.min(task.startedListeners, after);
}

/**
 * Folds a variable update of a native user task. It counts as an update of the task, which its listeners may delay (spec 31 §3).
 */
export function foldVariableDocument(
  { instances }: FoldedState,
  { key, intent, value }: EventOf<'VARIABLE_DOCUMENT'>,
): void {
  const element = instances.element(value.scopeKey);
  if (intent === 'UPDATING' && element !== undefined)
    changeTask(element, () => ({ variableDocumentKey: key, updateSemantics: value.updateSemantics }));
}

function taskAfter(
  task: UserTask,
  intent: Exclude<EventOf<'USER_TASK'>['intent'], 'COMPLETED' | 'CANCELED'>,
  value: UserTaskValue,
  listeners: UserTask['globalListeners'],
): UserTask {
  const atRest = (settled: UserTaskValue) =>
    INSTANCE_ENTRIES.USER_TASK.create({
      key: task.key,
      createdMs: task.createdMs,
      value: withoutChange(settled),
    });
  switch (intent) {
    case 'CREATING':
    case 'ASSIGNING':
    case 'CLAIMING':
    case 'UPDATING':
    case 'COMPLETING':
    case 'CANCELING': {
      const state = intent === 'CLAIMING' ? 'ASSIGNING' : intent;
      const globalListeners = listeners.filter(
        ({ eventTypes }) => eventTypes.includes(state.toLowerCase()) || eventTypes.includes('all'),
      );
      // An update may already have begun with a VARIABLE_DOCUMENT UPDATING event, so the pending state from that event is kept.
      // For any other intent, the task's pending state is reset first.
      const begun = intent === 'UPDATING' ? task : { ...atRest(task.value), value: task.value };
      return { ...begun, state, changedValue: value, globalListeners };
    }
    case 'CORRECTED':
      return { ...task, changedValue: value };
    case 'CREATED':
    case 'ASSIGNED':
    case 'UPDATED':
      return atRest(value);
    case 'ASSIGNMENT_DENIED':
    case 'UPDATE_DENIED':
    case 'COMPLETION_DENIED':
      return atRest(task.value);
    case 'MIGRATED': {
      if (task.state === 'CREATED') return atRest(value);
      const { action, changedAttributes, variables } = task.changedValue;
      const change = {
        ...userTaskAttributes.create(task.changedValue),
        action,
        changedAttributes,
        variables,
      };
      return { ...task, value: withoutChange(value), changedValue: { ...value, ...change } };
    }
  }
}

function changeTask(element: RunningElement, change: (task: UserTask) => Partial<UserTask>): void {
  for (const task of entriesOfType(element, 'USER_TASK'))
    putEntry(element, { type: 'USER_TASK', value: { ...task, ...change(task) } });
}

function withoutChange(value: UserTaskValue): UserTaskValue {
  return { ...value, action: '', changedAttributes: [], variables: EMPTY_DOCUMENT };
}
