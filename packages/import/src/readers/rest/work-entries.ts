/**
 * Builds the import entries for the jobs, user tasks, incidents and variables of an element instance, from the results of REST
 * searches.
 */
import type { Incident, Job, UserTask, Variable } from '@grevy/api';
import {
  documentFromEntries,
  type EntryOf,
  ERROR_TYPES,
  INSTANCE_ENTRIES,
  type JsonDocument,
  jsonString,
  type Key,
  NO_CATCH_EVENT_FOUND,
  userTaskAttributes,
  type UserTaskAttributes,
  VALUE_TYPES,
  wholeJson,
} from '@grevy/protocol';
import { hasPlaceholder } from '@grevy/protocol/masked-placeholder';
import { putEntry } from '../running-instances.js';
import { type Derivation, isOpen, nameOf, type SearchedElement } from './searched-element.js';
import { keyOf } from './source-api.js';

export interface InstanceFacts {
  readonly tags: readonly string[];
  readonly rootProcessInstanceKey: Key;
}

export function addWork(searched: SearchedElement, facts: InstanceFacts, derivation: Derivation): void {
  const { running, jobs, userTasks, incidents } = searched;
  for (const job of jobs.filter(isOpen))
    putEntry(running, { type: 'JOB', value: jobEntry(searched, job, facts, derivation) });
  for (const task of userTasks) {
    // Grevy's user task search also returns job-based tasks, under the keys of their jobs, so these are skipped.
    if (jobs.some(({ jobKey }) => jobKey === task.userTaskKey)) continue;
    putEntry(running, { type: 'USER_TASK', value: userTaskEntry(searched, task, facts) });
  }
  const hasListener = jobs.some((job) => job.kind === 'TASK_LISTENER' && isOpen(job));
  if (
    hasListener ||
    userTasks.some(({ state }) => state !== 'CREATED') ||
    (userTasks.length > 0 && incidents.some((each) => keyOf(each.jobKey) < 0))
  )
    derivation.report(
      'unsearchable-state',
      `A change of the user task ${nameOf(searched)} waits for a listener, and searches do not show that change.`,
    );
  for (const incident of incidents)
    putEntry(running, { type: 'INCIDENT', value: incidentEntry(searched, incident) });
}

function jobEntry(
  searched: SearchedElement,
  job: Job,
  { tags }: InstanceFacts,
  { report }: Derivation,
): EntryOf<'JOB'> {
  const { value: owner, running, incidents, userTasks } = searched;
  const incident = incidents.find(({ jobKey }) => jobKey === job.jobKey);
  const deadline = job.deadline ? Date.parse(job.deadline) : -1;
  const hasFailed = job.state === 'FAILED' || job.state === 'ERROR_THROWN';
  // If it is unclear whether a job is activated, it is imported as activated. At worst it then waits until its deadline, whereas
  // the opposite mistake would run the job twice.
  const isActivated = !hasFailed && deadline > (job.lastUpdateTime ? Date.parse(job.lastUpdateTime) : 0);
  const blocked = incident?.errorType === 'UNHANDLED_ERROR_EVENT' ? 'ERROR_THROWN' : 'FAILED';
  // A job in an UPDATED or MIGRATED state may also be in a retry backoff. Those states replace FAILED in the search result, and
  // only the error message still shows the failure.
  const mayBackOff =
    job.state === 'FAILED' || (/UPDATED|MIGRATED/.test(job.state) && Boolean(job.errorMessage));
  if (incident === undefined && mayBackOff)
    report(
      'derived-backoff',
      `The job ${job.jobKey} has failed, and searches do not show its back-off. It can be activated ${isActivated ? 'after its last deadline' : 'at once'}.`,
    );
  const state = incident !== undefined ? blocked : isActivated ? 'ACTIVATED' : 'ACTIVATABLE';
  const value = VALUE_TYPES.JOB.value.create({
    ...owner,
    type: job.type,
    worker: job.worker,
    deadline,
    retries: job.retries,
    priority: job.priority,
    businessId: '',
    customHeaders: headersOf(job.customHeaders),
    errorMessage: job.errorMessage ?? '',
    errorCode: job.errorCode ?? '',
    processDefinitionVersion: owner.version,
    elementId: state === 'ERROR_THROWN' ? NO_CATCH_EVENT_FOUND : owner.elementId,
    elementInstanceKey: running.key,
    tags,
    jobKind: job.kind,
    jobListenerEventType: job.listenerEventType,
  });
  const task = userTasks.find(({ userTaskKey }) => userTaskKey === job.jobKey);
  return INSTANCE_ENTRIES.JOB.create({
    key: keyOf(job.jobKey),
    createdMs: job.creationTime ? Date.parse(job.creationTime) : searched.startedMs,
    value,
    state,
    ...(task !== undefined && { hasTaskAttributes: true, taskAttributes: attributesOf(task) }),
  });
}

function userTaskEntry(
  { value: owner, running }: SearchedElement,
  task: UserTask,
  facts: InstanceFacts,
): EntryOf<'USER_TASK'> {
  const key = keyOf(task.userTaskKey);
  const createdMs = Date.parse(task.creationDate);
  const value = VALUE_TYPES.USER_TASK.value.create({
    ...owner,
    ...facts,
    ...attributesOf(task),
    userTaskKey: key,
    formKey: keyOf(task.formKey),
    externalFormReference: task.externalFormReference ?? '',
    customHeaders: headersOf(task.customHeaders),
    creationTimestamp: createdMs,
    processDefinitionVersion: owner.version,
    elementInstanceKey: running.key,
  });
  return INSTANCE_ENTRIES.USER_TASK.create({ key, createdMs, value });
}

function attributesOf(task: UserTask): UserTaskAttributes {
  return userTaskAttributes.create({
    assignee: task.assignee ?? '',
    candidateGroupsList: task.candidateGroups,
    candidateUsersList: task.candidateUsers,
    dueDate: task.dueDate ?? '',
    followUpDate: task.followUpDate ?? '',
    priority: task.priority,
  });
}

function incidentEntry({ value: owner, running }: SearchedElement, incident: Incident): EntryOf<'INCIDENT'> {
  const value = VALUE_TYPES.INCIDENT.value.create({
    ...owner,
    errorType: ERROR_TYPES.find((type) => type === incident.errorType) ?? 'UNKNOWN',
    errorMessage: incident.errorMessage,
    elementInstanceKey: running.key,
    jobKey: keyOf(incident.jobKey),
    variableScopeKey: running.key,
  });
  return { key: keyOf(incident.incidentKey), createdMs: Date.parse(incident.creationTime), value };
}

export function addVariable(scope: SearchedElement, variable: Variable, { report }: Derivation): void {
  const text = wholeJson(variable.value);
  if (text === undefined)
    return report(
      'unsearchable-state',
      `The value of the variable '${variable.name}' of ${nameOf(scope)} is not whole JSON.`,
    );
  if (hasPlaceholder(text))
    return report(
      'unsearchable-state',
      `The source masks the variable '${variable.name}' of ${nameOf(scope)}.`,
    );
  const value = VALUE_TYPES.VARIABLE.value.create({
    ...scope.value,
    name: variable.name,
    value: text,
    scopeKey: scope.running.key,
  });
  putEntry(scope.running, {
    type: 'VARIABLE',
    value: { key: keyOf(variable.variableKey), createdMs: 0, value },
  });
}

function headersOf(headers: Readonly<Record<string, string>> | null | undefined): JsonDocument {
  return documentFromEntries(Object.entries(headers ?? {}).map(([name, text]) => [name, jsonString(text)]));
}
