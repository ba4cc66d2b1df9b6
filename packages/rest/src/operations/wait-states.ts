/** Why elements wait. */
import { elementWaitStateResource, int64, listOf, object, pageOf, text } from '@grevy/api';
import { ok } from '../response.js';
import { optionalJsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { pageOfRows } from '../rows.js';
import { searchResult } from '../search.js';
import { waitStates, waitStatesOfInstance } from '../wait-states/wait-states.js';
import { READS_INSTANCES } from '../permissions.js';

export const WAIT_STATE_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/element-instances/wait-states/search',
    summary: 'What elements wait for, in the instances that the filter names, or in the first 100 that run',
    writes: false,
    permission: READS_INSTANCES,
    body: optionalJsonBody(elementWaitStateResource.searchRequest),
    response: ok(pageOf(elementWaitStateResource.searchResult)),
    handle: async ({ body }, call) => {
      const { rows, isIncomplete } = await waitStates(body.filter, call);
      const page = pageOfRows(rows, 'elementInstanceKey', body);
      return searchResult({ ...page, hasMoreTotalItems: isIncomplete });
    },
  }),
  operation({
    method: 'GET',
    path: '/process-instances/{processInstanceKey}/statistics/wait-states',
    summary: 'How many instances of each element are waiting in a process instance',
    writes: false,
    permission: READS_INSTANCES,
    response: ok(object({ items: listOf(object({ elementId: text, waitingCount: int64 })) })),
    handle: async ({ path: { processInstanceKey } }, call) => {
      const counts = new Map<unknown, number>();
      const waits = await waitStatesOfInstance(processInstanceKey, call);
      // An element instance counts once, however many things it waits for.
      for (const elementId of new Map(
        waits.map((wait) => [wait.elementInstanceKey, wait.elementId]),
      ).values()) {
        counts.set(elementId, (counts.get(elementId) ?? 0) + 1);
      }
      return { items: [...counts].map(([elementId, waitingCount]) => ({ elementId, waitingCount })) };
    },
  }),
];
