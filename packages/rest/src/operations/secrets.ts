/** Secrets: their names and, for inbound connectors, their values. */
import { secretListRequest, secretListResult, secretResolveRequest, secretResolveResult } from '@grevy/api';
import { listSecrets, resolveSecrets } from '@grevy/gateway/commands/read-secrets';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { ok } from '../response.js';

export const SECRET_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/secrets/resolve',
    summary: 'Read the values of secrets',
    // This is marked as a write, because it creates audit entries. The mark also blocks the call on a read-only server and for
    // cross-origin pages, neither of which may reveal a secret.
    writes: true,
    permission: resolveSecrets.permission,
    body: jsonBody(secretResolveRequest),
    response: ok(secretResolveResult),
    handle: async ({ body }, call) => ({ ...(await call.send(resolveSecrets, body)) }),
  }),
  operation({
    method: 'POST',
    path: '/secrets/list',
    summary: 'List the references of secrets, without their values',
    writes: false,
    permission: listSecrets.permission,
    body: optionalJsonBody(secretListRequest),
    response: ok(secretListResult),
    handle: async ({ body }, call) => ({ references: await call.send(listSecrets, body) }),
  }),
];
