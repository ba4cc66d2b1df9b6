/** What a requester needs: the processes that they may start, and the instances that they have started. */
import { listOf, object, startableProcess } from '@grevy/api';
import { perResource } from '@grevy/protocol';
import { operation } from '../../operation.js';
import { CREATES_INSTANCES, startableProcesses } from '../../requests/startable-processes.js';
import { ok } from '../../response.js';

export const REQUEST_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/grevy/startable-processes',
    summary: 'The latest version of each process that has a none start event and that the caller may start',
    writes: false,
    permission: perResource('PROCESS_DEFINITION.READ_PROCESS_DEFINITION', CREATES_INSTANCES),
    response: ok(object({ items: listOf(startableProcess) })),
    isShared: true,
    handle: async (_request, call) => ({
      items: await startableProcesses(await call.readModel(), call.access),
    }),
  }),
];
