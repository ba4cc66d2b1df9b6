/** The operations that control the server's clock, for tests. */
import { clockAddRequest, clockPinRequest, clockResult } from '@grevy/api';
import { addToClock, readClock, setClock } from '@grevy/gateway/commands/set-clock';
import { jsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { ok } from '../response.js';
import { commandOperation } from '../command-operation.js';

export const CLOCK_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/clock',
    summary: 'Get the time of the server',
    permission: readClock.permission,
    response: ok(clockResult),
    handle: async (_request, call) => resultOf(await call.send(readClock, undefined)),
  }),
  operation({
    method: 'POST',
    path: '/clock/add',
    summary: 'Move the time of the server by a duration',
    writes: true,
    permission: addToClock.permission,
    body: jsonBody(clockAddRequest),
    response: ok(clockResult),
    handle: async ({ body }, call) => resultOf(await call.send(addToClock, body)),
  }),
  commandOperation({
    method: 'PUT',
    path: '/clock',
    summary: 'Stop the time of the server at a moment',
    command: setClock,
    body: jsonBody(clockPinRequest),
    request: ({ body }) => body,
  }),
  commandOperation({
    method: 'POST',
    path: '/clock/reset',
    summary: 'Let the server have the time of its system again',
    command: setClock,
    request: () => ({ timestamp: undefined }),
  }),
];

function resultOf(epochMs: number): { readonly timestamp: string } {
  return { timestamp: new Date(epochMs).toISOString() };
}
