/** The operations that control the server's clock, for tests. */
import { clockAddRequest, clockPinRequest, clockResult } from '@grevy/api';
import { addToClock, readClock, setClock } from '@grevy/gateway/commands/set-clock';
import { jsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { NO_CONTENT, ok } from '../response.js';

export const CLOCK_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/clock',
    summary: 'Get the time of the server',
    writes: false,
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
  operation({
    method: 'PUT',
    path: '/clock',
    summary: 'Stop the time of the server at a moment',
    writes: true,
    permission: setClock.permission,
    body: jsonBody(clockPinRequest),
    response: NO_CONTENT,
    handle: async ({ body }, call) => {
      await call.send(setClock, body);
    },
  }),
  operation({
    method: 'POST',
    path: '/clock/reset',
    summary: 'Let the server have the time of its system again',
    writes: true,
    permission: setClock.permission,
    response: NO_CONTENT,
    handle: async (_request, call) => {
      await call.send(setClock, { timestamp: undefined });
    },
  }),
];

function resultOf(epochMs: number): { readonly timestamp: string } {
  return { timestamp: new Date(epochMs).toISOString() };
}
