/**
 * Converts between a user task and the reserved job headers that describe it, for job-based user tasks (spec 13 §10) and task
 * listeners (spec 31 §5).
 */
import { documentEntries, documentFromEntries, type DocumentEntry } from './documents.js';
import { jsonString } from './json-string.js';
import type { JsonDocument } from './json-text.js';
import { keyFromText, keyToText, NO_KEY } from './key.js';
import { ACTOR_HEADERS, type TaskActors } from './task-actors.js';
import { USER_TASK_PRIORITY, type UserTaskAttributes, type UserTaskValue } from './values/user-task.js';

const PREFIX = 'io.camunda.zeebe:';
const ACTOR_NAMES: readonly string[] = Object.values(ACTOR_HEADERS);

/** The type of the job of a job-based user task. `@grevy/bpmn` repeats it, because it does not depend on this package. */
export const USER_TASK_JOB_TYPE = `${PREFIX}userTask`;

/** The fields of a user task that a job's headers contain. */
export type UserTaskOfJob = UserTaskAttributes &
  Pick<
    UserTaskValue,
    'userTaskKey' | 'action' | 'changedAttributes' | 'formKey' | 'externalFormReference' | 'customHeaders'
  >;

/** Builds the headers of a task listener's job: the model's task headers, followed by the reserved headers that have a value. */
export function listenerHeadersOf(
  task: UserTaskOfJob,
  { actor = '', startedBy = '' }: TaskActors = {},
): JsonDocument {
  const list = (items: readonly string[]) => (items.length === 0 ? '' : JSON.stringify(items));
  const reserved = Object.entries({
    action: task.action,
    assignee: task.assignee,
    candidateGroups: list(task.candidateGroupsList),
    candidateUsers: list(task.candidateUsersList),
    changedAttributes: list(task.changedAttributes),
    dueDate: task.dueDate,
    followUpDate: task.followUpDate,
    formKey: task.formKey === NO_KEY ? '' : keyToText(task.formKey),
    priority: String(task.priority),
    userTaskKey: keyToText(task.userTaskKey),
  }).map(([name, text]) => [PREFIX + name, text] as const);
  const actors = Object.entries({ [ACTOR_HEADERS.actor]: actor, [ACTOR_HEADERS.startedBy]: startedBy });
  const given = [...reserved, ...actors]
    .filter(([, text]) => text !== '')
    .map(([name, text]): DocumentEntry => [name, jsonString(text)]);
  // Task listeners trust the headers that name the acting user. A BPMN model must not be able to forge these headers, so task
  // headers with these names are dropped, even if there is no acting user.
  const ofModel = documentEntries(task.customHeaders).filter(([name]) => !ACTOR_NAMES.includes(name));
  return documentFromEntries([...ofModel, ...given]);
}

/**
 * Reads a user task from a job's headers. A form key that is not numeric, as for an embedded form, becomes the external form
 * reference.
 */
export function userTaskOfHeaders(headers: JsonDocument): UserTaskOfJob {
  const all = JSON.parse(headers) as Readonly<Record<string, string | undefined>>;
  const text = (name: string) => all[PREFIX + name] ?? '';
  const key = (name: string) => (/^\d+$/.test(text(name)) ? (keyFromText(text(name)) ?? NO_KEY) : NO_KEY);
  const formKey = key('formKey');
  return {
    userTaskKey: key('userTaskKey'),
    action: text('action'),
    assignee: text('assignee'),
    candidateGroupsList: listOf(text('candidateGroups')),
    candidateUsersList: listOf(text('candidateUsers')),
    changedAttributes: listOf(text('changedAttributes')),
    dueDate: text('dueDate'),
    followUpDate: text('followUpDate'),
    priority: text('priority') === '' ? USER_TASK_PRIORITY.default : Number(text('priority')),
    formKey,
    externalFormReference: formKey === NO_KEY ? text('formKey') : '',
    customHeaders: documentFromEntries(documentEntries(headers).filter(([name]) => !name.startsWith(PREFIX))),
  };
}

function listOf(text: string): readonly string[] {
  if (text === '') return [];
  try {
    return JSON.parse(text) as readonly string[];
  } catch {
    // A stored job may hold names whose quotes and backslashes are not escaped.
    return text.slice(2, -2).split('","');
  }
}
