/** The time of the server, for tests. */
import { clockPinRequest } from '@grevy/api';
import { setClock } from '@grevy/gateway/commands/set-clock';
import { jsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { NO_CONTENT } from '../response.js';

export const CLOCK_OPERATIONS = [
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
      return undefined;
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
      return undefined;
    },
  }),
];
