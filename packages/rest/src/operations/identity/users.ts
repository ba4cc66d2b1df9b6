/** Users, and the setup of the first administrator (spec 32 §3). */
import { createUserRequest, updateUserRequest, userResource } from '@grevy/api';
import { changeUser, createInitialAdmin } from '@grevy/gateway/commands/change-identity';
import { jsonBody } from '../../http/request-body.js';
import { userResult } from '../../identity/identity-kinds.js';
import { useOfUsername } from '../../identity/former-use.js';
import { type Operation, operation } from '../../operation.js';
import { created, ok } from '../../response.js';
import { readingOperations } from './reading.js';
import { commandOperation } from '../../command-operation.js';

export const USER_OPERATIONS: readonly Operation[] = [
  ...readingOperations('USER'),
  operation({
    method: 'POST',
    path: '/users',
    summary: 'Create a user',
    writes: true,
    permission: 'USER.CREATE',
    resourceId: ({ body }) => body.username,
    body: jsonBody(createUserRequest),
    response: created(userResource.getResult),
    handle: async ({ body }, call) => {
      const usernameUse = body.isSamePerson === true ? 'NONE' : await useOfUsername(body.username, call);
      await call.send(changeUser, { ...body, usernameUse, intent: 'CREATE' });
      return userResult(body);
    },
  }),
  operation({
    method: 'PUT',
    path: '/users/{username}',
    summary: 'Update a user',
    permission: 'USER.UPDATE',
    resourceId: ({ path }) => path.username,
    body: jsonBody(updateUserRequest),
    response: ok(userResource.getResult),
    handle: async ({ path: { username }, body }, call) =>
      userResult(await call.send(changeUser, { ...body, username, intent: 'UPDATE' })),
  }),
  commandOperation({
    method: 'DELETE',
    path: '/users/{username}',
    summary: 'Delete a user',
    command: changeUser,
    permission: 'USER.DELETE',
    resourceId: ({ path }) => path.username,
    request: ({ path: { username } }) => ({ username, intent: 'DELETE' as const }),
  }),
  operation({
    method: 'POST',
    path: '/setup/user',
    summary: 'Create the first administrator',
    writes: true,
    permission: createInitialAdmin.permission,
    leastRole: createInitialAdmin.leastRole,
    body: jsonBody(createUserRequest),
    response: created(userResource.getResult),
    handle: async ({ body }, call) => {
      await call.send(createInitialAdmin, { ...body, isFromThisMachine: call.isFromThisMachine });
      return userResult(body);
    },
  }),
];
