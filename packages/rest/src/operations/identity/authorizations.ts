/** Authorizations: which permissions an owner has on a resource (spec 32 §3, §4). */
import {
  authorizationCreateResult,
  authorizationRequest,
  authorizationResource,
  optional,
  ownAuthorizationSearchResult,
  text,
} from '@grevy/api';
import { changeAuthorization } from '@grevy/gateway/commands/change-identity';
import { jsonBody, optionalJsonBody } from '../../http/request-body.js';
import { authorizationRow } from '../../identity/identity-kinds.js';
import { ownHoldingsOf } from '../../identity/own-holdings.js';
import { searchInMemory } from '../../identity/search-in-memory.js';
import { type Operation, operation } from '../../operation.js';
import { created, ok } from '../../response.js';
import { readingOperations } from './reading.js';
import { commandOperation } from '../../command-operation.js';

/** A Grevy extension: the permissions as the caller has read them, separated by commas. */
const EXPECTED = { expectedPermissionTypes: optional(text) };
const expectedOf = (types: string | undefined) =>
  types === undefined ? undefined : { permissionTypes: types.split(',') };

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
  commandOperation({
    method: 'PUT',
    path: '/authorizations/{authorizationKey}',
    summary: 'Replace an authorization',
    command: changeAuthorization,
    permission: 'AUTHORIZATION.UPDATE',
    query: EXPECTED,
    body: jsonBody(authorizationRequest),
    request: ({ path: { authorizationKey }, body, query }) => {
      const expected = expectedOf(query.expectedPermissionTypes);
      return { ...body, authorizationKey, expected, intent: 'UPDATE' as const };
    },
  }),
  commandOperation({
    method: 'DELETE',
    path: '/authorizations/{authorizationKey}',
    summary: 'Delete an authorization',
    command: changeAuthorization,
    permission: 'AUTHORIZATION.DELETE',
    query: EXPECTED,
    request: ({ path: { authorizationKey }, query }) => {
      const expected = expectedOf(query.expectedPermissionTypes);
      return { authorizationKey, expected, intent: 'DELETE' as const };
    },
  }),
];
