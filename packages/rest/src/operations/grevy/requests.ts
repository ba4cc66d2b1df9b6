/** The operations that list the processes that a person may start, and the instances that the person has started. */
import { listOf, object, requestPage, requestSearch, requestWithHistory, startableProcess } from '@grevy/api';
import { perResource } from '@grevy/protocol';
import { noSuch } from '../../entity.js';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { findOwnRequest, searchOwnRequests } from '../../requests/own-requests.js';
import { CREATES_INSTANCES, startableProcesses } from '../../requests/startable-processes.js';
import { ok } from '../../response.js';

export const REQUEST_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/grevy/startable-processes',
    summary: 'The latest version of each process that has a none start event and that the caller may start',
    permission: perResource('PROCESS_DEFINITION.READ_PROCESS_DEFINITION', CREATES_INSTANCES),
    // Even the role `viewer` may call this. It starts nothing: the permission to create instances only filters the listed
    // processes.
    leastRole: 'viewer',
    response: ok(object({ items: listOf(startableProcess) })),
    isShared: true,
    handle: async (_request, call) => ({
      items: await startableProcesses(call),
    }),
  }),
  // The next two operations do not set `isShared`. Their responses depend on who asks, so concurrent callers cannot share one
  // response.
  operation({
    method: 'POST',
    path: '/grevy/requests/search',
    summary:
      'The process instances that the caller has started, the newest first, with state, steps and outcome',
    writes: false,
    permission: 'none',
    body: jsonBody(requestSearch),
    response: ok(requestPage),
    handle: ({ body }, call) => searchOwnRequests(body, call),
  }),
  operation({
    method: 'GET',
    path: '/grevy/requests/{processInstanceKey}',
    summary: 'A process instance that the caller has started, with its submitted variables and past steps',
    permission: 'none',
    response: ok(requestWithHistory),
    handle: async ({ path: { processInstanceKey } }, call) => {
      const request = await findOwnRequest(processInstanceKey, call);
      if (request === undefined) throw noSuch('requests', processInstanceKey);
      return request;
    },
  }),
];
