/** Authorizations: which permissions an owner has on a resource (spec 32 §3, §4). */
import {
  authorizationCreateResult,
  authorizationRequest,
  authorizationResource,
  ownAuthorizationSearchResult,
} from '@grevy/api';
import { changeAuthorization } from '@grevy/gateway/commands/change-identity';
import { jsonBody, optionalJsonBody } from '../../http/request-body.js';
import { authorizationRow } from '../../identity/identity-kinds.js';
import { ownHoldingsOf } from '../../identity/own-holdings.js';
import { searchInMemory } from '../../identity/search-in-memory.js';
import { type Operation, operation } from '../../operation.js';
import { created, NO_CONTENT, ok } from '../../response.js';
import { readingOperations } from './reading.js';

export const AUTHORIZATION_OPERATIONS: readonly Operation[] = [
  ...readingOperations('AUTHORIZATION'),
  operation({
    method: 'POST',
    path: '/authentication/me/authorizations/search',
    summary:
      'Search the authorizations of the caller, including those of its groups, roles and mapping rules',
    writes: false,
    permission: 'none',
    body: optionalJsonBody(authorizationResource.searchRequest),
    response: ok(ownAuthorizationSearchResult),
    handle: async ({ body }, call) => {
      const { authorizations } = await ownHoldingsOf(call);
      return {
        authorizationsEnabled: call.access.permissions.kind === 'granted',
        ...searchInMemory(authorizations.map(authorizationRow), body),
      };
    },
  }),
  operation({
    method: 'POST',
    path: '/authorizations',
    summary: 'Create an authorization',
    writes: true,
    permission: 'AUTHORIZATION.CREATE',
    body: jsonBody(authorizationRequest),
    response: created(authorizationCreateResult),
    handle: ({ body }, call) => call.send(changeAuthorization, { ...body, intent: 'CREATE' }),
  }),
  operation({
    method: 'PUT',
    path: '/authorizations/{authorizationKey}',
    summary: 'Replace an authorization',
    writes: true,
    permission: 'AUTHORIZATION.UPDATE',
    body: jsonBody(authorizationRequest),
    response: NO_CONTENT,
    handle: async ({ path: { authorizationKey }, body }, call) => {
      await call.send(changeAuthorization, { ...body, authorizationKey, intent: 'UPDATE' });
    },
  }),
  operation({
    method: 'DELETE',
    path: '/authorizations/{authorizationKey}',
    summary: 'Delete an authorization',
    writes: true,
    permission: 'AUTHORIZATION.DELETE',
    response: NO_CONTENT,
    handle: async ({ path: { authorizationKey } }, call) => {
      await call.send(changeAuthorization, { authorizationKey, intent: 'DELETE' });
    },
  }),
];
