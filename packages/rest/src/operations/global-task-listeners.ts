/** Global task listeners: listeners that all native user tasks have (spec 31 §6). */
import {
  createGlobalTaskListenerRequest,
  globalTaskListenerResource,
  updateGlobalTaskListenerRequest,
} from '@grevy/api';
import { changeGlobalListener } from '@grevy/gateway/commands/change-global-listener';
import { jsonBody } from '../http/request-body.js';
import { type Operation, operation } from '../operation.js';
import { ok } from '../response.js';
import { get, search } from '../search.js';
import { commandOperation } from '../command-operation.js';

const RESPONSE = ok(globalTaskListenerResource.getResult);

export const GLOBAL_TASK_LISTENER_OPERATIONS: readonly Operation[] = [
  search('global-task-listeners', 'Search global task listeners'),
  get('/global-task-listeners/{id}', 'A global task listener', 'global-task-listeners'),
  operation({
    method: 'POST',
    path: '/global-task-listeners',
    summary: 'Create a global task listener',
    writes: true,
    permission: 'GLOBAL_LISTENER.CREATE_TASK_LISTENER',
    body: jsonBody(createGlobalTaskListenerRequest),
    response: { ...RESPONSE, status: 201 },
    handle: ({ body }, call) => call.send(changeGlobalListener, { ...body, intent: 'CREATE' }),
  }),
  operation({
    method: 'PUT',
    path: '/global-task-listeners/{id}',
    summary: 'Replace a global task listener',
    permission: 'GLOBAL_LISTENER.UPDATE_TASK_LISTENER',
    body: jsonBody(updateGlobalTaskListenerRequest),
    response: RESPONSE,
    handle: ({ path: { id }, body }, call) =>
      call.send(changeGlobalListener, { ...body, id, intent: 'UPDATE' }),
  }),
  commandOperation({
    method: 'DELETE',
    path: '/global-task-listeners/{id}',
    summary: 'Delete a global task listener',
    command: changeGlobalListener,
    permission: 'GLOBAL_LISTENER.DELETE_TASK_LISTENER',
    request: ({ path: { id } }) => ({ id, intent: 'DELETE' as const }),
  }),
];
