/** User tasks, native and job-based ones alike (spec 31 §4, §7, §8, §10). A job-based task has the key of its job. */
import { createHash } from 'node:crypto';
import {
  auditLogResource,
  flag,
  formResult,
  optional,
  pageOf,
  searchRequest,
  text,
  userTaskAssignmentRequest,
  userTaskAuditLogFilter,
  userTaskCompletionRequest,
  userTaskUpdateRequest,
  userTaskVariableFilter,
  variableResource,
} from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import {
  assignUserTask,
  completeUserTask,
  unassignUserTask,
  updateUserTask,
} from '@grevy/gateway/commands/user-tasks';
import { type Filter, formOfTask, formValueMask } from '@grevy/read-model';
import { permittedIds } from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { NO_CONTENT, ok } from '../response.js';
import type { Call } from '../call.js';
import { entity } from '../entity.js';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { type Operation, operation } from '../operation.js';
import { found, get, search, searchResult } from '../search.js';
import { formOf } from './process-definitions.js';
import { foundVariables } from './variables.js';
import { READS_USER_TASKS } from '../permissions.js';
import { commandOperation } from '../command-operation.js';
import { allOf, is, isIn } from '../conditions.js';
import { mayRead } from '../corrections/shown-variables.js';
import { conflict } from '../problem.js';

export const USER_TASK_OPERATIONS = [
  search('user-tasks', 'Search user tasks'),
  get('/user-tasks/{userTaskKey}', 'A user task', 'user-tasks'),
  commandOperation({
    method: 'POST',
    path: '/user-tasks/{userTaskKey}/assignment',
    summary: 'Assign a user task, or claim it with allowOverride: false',
    command: assignUserTask,
    body: jsonBody(userTaskAssignmentRequest),
    request: ({ path: { userTaskKey }, body }) => ({
      ...body,
      userTaskKey: givenKey(userTaskKey),
      assignee: body.assignee ?? '',
    }),
  }),
  commandOperation({
    method: 'DELETE',
    path: '/user-tasks/{userTaskKey}/assignee',
    summary: 'Remove the assignee of a user task',
    command: unassignUserTask,
    query: { expectedAssignee: optional(text) },
    request: ({ path: { userTaskKey }, query: { expectedAssignee: assignee } }) => ({
      userTaskKey: givenKey(userTaskKey),
      expected: { assignee },
    }),
  }),
  commandOperation({
    method: 'PATCH',
    path: '/user-tasks/{userTaskKey}',
    summary: 'Change the dates, candidates or priority of a user task',
    command: updateUserTask,
    body: optionalJsonBody(userTaskUpdateRequest),
    request: ({ path: { userTaskKey }, body: { changeset, action, expected } }) => ({
      userTaskKey: givenKey(userTaskKey),
      changeset: changeset ?? {},
      expected,
      action,
    }),
  }),
  operation({
    method: 'POST',
    path: '/user-tasks/{userTaskKey}/completion',
    summary: 'Complete a user task',
    writes: true,
    permission: completeUserTask.permission,
    body: optionalJsonBody(userTaskCompletionRequest),
    response: NO_CONTENT,
    handle: async ({ path: { userTaskKey }, body: { variables = '', expectedVariables, ...rest } }, call) => {
      const digests = expectedVariables && (await digestsForEngine(userTaskKey, expectedVariables, call));
      await call.send(completeUserTask, { ...rest, userTaskKey: givenKey(userTaskKey), variables, digests });
    },
  }),
  operation({
    method: 'GET',
    path: '/user-tasks/{userTaskKey}/form',
    summary: 'The linked or embedded form of a user task; 204 if it has none, or an external one',
    permission: READS_USER_TASKS,
    response: ok(formResult),
    handle: async ({ path: { userTaskKey } }, call) => {
      const task = await entity('user-tasks', userTaskKey, call);
      const form = await formOfTask(await call.readModel(), task, call.access);
      return form === undefined ? undefined : formOf(form);
    },
  }),
  variables('variables', 'visibleFrom', 'Search the variables of a user task and of all scopes around it'),
  variables(
    'effective-variables',
    'effectiveIn',
    'Search the variables that a user task sees: each name once, the innermost',
  ),
  operation({
    method: 'POST',
    path: '/user-tasks/{userTaskKey}/audit-logs/search',
    summary: 'Search what was done to a user task',
    writes: false,
    permission: READS_USER_TASKS,
    body: optionalJsonBody(searchRequest(userTaskAuditLogFilter, ...auditLogResource.sortFields)),
    response: ok(pageOf(auditLogResource.searchResult)),
    handle: async ({ path: { userTaskKey }, body }, call) => {
      await call.catchUp();
      const readable = await readableAuditEntries(userTaskKey, call);
      const filters = [
        is('userTaskKey', userTaskKey),
        is('entityType', 'USER_TASK'),
        ...readable,
        body.filter,
      ];
      return found('audit-logs', { ...body, filter: { kind: 'all', filters } }, call.withAllPermissions());
    },
  }),
];

/**
 * Returns the filters that limit a user task's audit entries to those that the caller may read. A caller who may read the task
 * needs no filter. If the task no longer exists, the caller must be allowed to read all tasks of the entry's process.
 * @throws Problem (NOT_FOUND) if the task is hidden from the caller
 */
async function readableAuditEntries(userTaskKey: string, call: Call): Promise<readonly Filter[]> {
  const unrestricted = call.withAllPermissions();
  const processIds = permittedIds(call.access.permissions, 'PROCESS_DEFINITION.READ_USER_TASK');
  if (processIds === undefined) return [];
  const readModel = await call.readModel();
  if ((await readModel.find('user-tasks', userTaskKey, unrestricted.access)) === undefined)
    return [isIn('processDefinitionId', processIds)];
  await entity('user-tasks', userTaskKey, call);
  return [];
}

/**
 * Builds an operation that searches the variables of a user task.
 * @param field the field of the variable filter that receives the key of the task's element instance
 */
function variables(name: string, field: 'visibleFrom' | 'effectiveIn', summary: string): Operation {
  return operation({
    method: 'POST',
    path: `/user-tasks/{userTaskKey}/${name}/search`,
    summary,
    writes: false,
    permission: READS_USER_TASKS,
    query: { truncateValues: optional(flag, true) },
    body: optionalJsonBody(searchRequest(userTaskVariableFilter, ...variableResource.sortFields)),
    response: ok(pageOf(variableResource.searchResult)),
    handle: async ({ path: { userTaskKey }, body, query }, call) => {
      const task = await taskWithReadableVariables(userTaskKey, call);
      const filters = [
        is('processInstanceKey', task.processInstanceKey),
        is(field, task.elementInstanceKey),
        body.filter,
      ];
      const request = { ...body, filter: { kind: 'all', filters } } as const;
      const reader = call.withAllPermissions();
      const atEndOf = { userTaskKey, hasWholeValues: !query.truncateValues };
      const readModel = await call.readModel();
      if (task.completionDate !== null)
        return searchResult(await readModel.search('variables', { ...request, atEndOf }, reader.access));
      const page = await foundVariables(request, query.truncateValues, reader);
      const forForm = formValueMask(call.access.maskedVariables);
      return { ...page, items: page.items.map((item) => ({ ...item, value: forForm(item.value) })) };
    },
  });
}

async function taskWithReadableVariables(userTaskKey: string, call: Call) {
  const task = await entity('user-tasks', userTaskKey, call.withAllPermissions());
  // A caller who may read the task may also read its variables, because no form could be filled in otherwise (spec 32 §4).
  return mayRead(call, task.processDefinitionId) ? task : entity('user-tasks', userTaskKey, call);
}

/**
 * Compares a task's variables with the digests of what the caller has read, and returns the digests of the unmasked values, which
 * the engine compares. A caller's digest is never compared with an unmasked value, because that would confirm a guess.
 * @returns undefined if the task has ended, which the engine reports
 */
async function digestsForEngine(userTaskKey: string, expected: ReadonlyMap<string, string>, call: Call) {
  const task = await taskWithReadableVariables(userTaskKey, call);
  if (task.completionDate !== null || expected.size === 0) return undefined;
  const [names, reader] = [[...expected.keys()], call.withAllPermissions()];
  const inInstance = is('processInstanceKey', task.processInstanceKey);
  const filter = allOf(inInstance, is('effectiveIn', task.elementInstanceKey), isIn('name', names));
  const digestsWith = async (maskedVariables: readonly string[]) => {
    const request = { filter, sort: [], page: { kind: 'offset', from: 0, limit: names.length } } as const;
    const { items } = await foundVariables(request, false, reader, { ...reader.access, maskedVariables });
    const forForm = formValueMask(maskedVariables);
    const digestOf = (value: string) => createHash('sha256').update(forForm(value)).digest('hex');
    return new Map(items.map(({ name, value }) => [name, digestOf(value)]));
  };
  // The unmasked values are read first, so that a change between the two queries fails one of the two comparisons.
  const real = await digestsWith([]);
  const shown = await digestsWith(call.access.maskedVariables);
  const outdated = names.filter((name) => expected.get(name) !== (shown.get(name) ?? ''));
  const subject = `user task with key '${userTaskKey}'`;
  if (outdated.length > 0) throw conflict(errorMessageOf('CHANGED_SINCE_READ', subject, outdated.join(', ')));
  return JSON.stringify(Object.fromEntries(names.map((name) => [name, real.get(name) ?? ''])));
}
