/**
 * The checks that all user task commands share (spec 31 §4), and the functions that begin a change of a native or job-based user
 * task.
 */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import {
  keyToText,
  userTaskOfHeaders,
  VALUE_TYPES,
  type JsonDocument,
  type Key,
  type ResponseRecord,
  type UserTaskValue,
} from '@grevy/protocol';
import { completerOf, senderOf } from '../../behaviours/user-tasks/actors.js';
import { differingAttributes, meaningOfAttribute } from '../../behaviours/user-tasks/user-task-attributes.js';
import { beginChange, userTaskValue } from '../../behaviours/user-tasks/user-task-lifecycle.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import { unmetExpectation } from '../expected-fields.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, type Rejection } from '../../kernel/rejection.js';

/**
 * Returns the native or job-based user task, or a rejection if it does not exist in the sender's tenants.
 * @param verb the verb in the rejection `Expected to <verb> user task with key …`
 */
export function findUserTask(processing: Processing, key: Key, verb: string): UserTaskValue | Rejection {
  const task = processing.state.userTasks.native.get(key)?.value ?? jobBasedUserTask(processing, key);
  if (task !== undefined && processing.isAuthorizedFor(task.tenantId)) return task;
  return notFound(`${expected(verb, key)}, but no such user task was found`);
}

/** Returns whether no other change of the task is under way, and rejects the command if one is. */
export function checkUnchanging(
  processing: Processing,
  { userTaskKey }: UserTaskValue,
  verb: string,
): boolean {
  const state = processing.state.userTasks.native.get(userTaskKey)?.state ?? 'CREATED';
  if (state === 'CREATED') return true;
  processing.rejectAndRespond(
    'INVALID_STATE',
    `${expected(verb, userTaskKey)}, but it is in state '${state}'`,
  );
  return false;
}

export function expected(verb: string, key: Key): string {
  return `Expected to ${verb} user task with key '${keyToText(key)}'`;
}

/** Returns the user task that a job represents, including later changes to its attributes. The task has the key of the job. */
export function jobBasedUserTask(processing: Processing, jobKey: Key): UserTaskValue | undefined {
  const { state } = processing;
  const job = state.jobs.get(jobKey)?.value;
  if (job?.type !== USER_TASK_JOB_TYPE) return undefined;
  const { key, value, startedMs } = state.instanceOf(job.elementInstanceKey);
  const properties = {
    ...userTaskOfHeaders(job.customHeaders),
    ...state.userTasks.jobAttributes.get(jobKey),
  };
  return userTaskValue({ processing, key, value }, jobKey, properties, startedMs);
}

/**
 * Assigns or updates a user task. A job-based user task has no listeners, so only its final ASSIGNED or UPDATED event is written.
 */
export function changeAttributes(
  processing: Processing,
  intent: 'ASSIGNING' | 'CLAIMING' | 'UPDATING',
  task: UserTaskValue,
  changed: UserTaskValue,
  command: UserTaskValue,
): void {
  const { userTaskKey } = task;
  const unmet = unmetExpectation(`user task with key '${keyToText(userTaskKey)}'`, {
    expected: command.expected,
    stored: task,
    requested: changed,
    meaningOf: meaningOfAttribute,
  });
  if (unmet !== undefined) return processing.rejectWith(unmet);
  const value = { ...changed, changedAttributes: differingAttributes(task, changed) };
  if (!processing.state.jobs.has(userTaskKey)) return requestChange(processing, intent, value);
  const finalIntent = intent === 'UPDATING' ? 'UPDATED' : 'ASSIGNED';
  processing.event('USER_TASK', finalIntent, userTaskKey, value);
  processing.respond('USER_TASK', finalIntent, userTaskKey, value);
}

/** Begins the change of a native task. The client gets its response when the change has ended. */
export function requestChange(
  processing: Processing,
  intent: 'ASSIGNING' | 'CLAIMING' | 'UPDATING' | 'COMPLETING',
  value: UserTaskValue,
  response?: ResponseRecord,
): void {
  // Reject the change now if the batch that finishes it would be too large, because the task could then never finish the change.
  // That batch contains the task's variables up to three times.
  processing.batch.requireCapacityFor(3 * VALUE_TYPES.USER_TASK.value.measureSize(value));
  if (processing.hasRequest) processing.awaitResult(value.userTaskKey, [], { response });
  const instance = processing.state.instanceOf(value.elementInstanceKey);
  const context = contextOf(processing, ELEMENTS, instance.key, instance.value);
  const actor = intent === 'COMPLETING' ? completerOf(context, value.assignee) : senderOf(processing);
  beginChange(context, intent, value, actor);
}

export function completeNativeUserTask(
  processing: Processing,
  task: UserTaskValue,
  variables: JsonDocument,
  action: string,
): void {
  if (checkUnchanging(processing, task, 'complete'))
    requestChange(processing, 'COMPLETING', { ...task, variables, action: action || 'complete' });
}
