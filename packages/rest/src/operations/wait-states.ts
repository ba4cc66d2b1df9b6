/** The REST operations that explain why elements wait. */
import {
  elementWaitStateResource,
  int64,
  listOf,
  object,
  pageOf,
  text,
  type WaitingReason,
} from '@grevy/api';
import { ok } from '../response.js';
import { optionalJsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { searchResult } from '../search.js';
import { READS_INSTANCES } from '../permissions.js';

/**
 * The waiting reasons that count as wait states in Camunda's REST API. Grevy's own operations under `/grevy` also return the
 * other reasons.
 */
const WAIT_STATE_REASONS: ReadonlySet<WaitingReason['kind']> = new Set([
  'JOB',
  'JOB_ACTIVATED',
  'JOB_BACKOFF',
  'USER_TASK',
  'TIMER',
  'MESSAGE',
  'SIGNAL',
  'CONDITION',
]);

export const WAIT_STATE_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/element-instances/wait-states/search',
    summary: 'What elements wait for',
    writes: false,
    permission: READS_INSTANCES,
    body: optionalJsonBody(elementWaitStateResource.searchRequest),
    response: ok(pageOf(elementWaitStateResource.searchResult)),
    handle: async ({ body: { filter, sort, page } }, call) => {
      const found = await call.ask('wait-states', { filter, sort, page });
      return searchResult({ ...found, items: found.items.map(({ waitState }) => waitState) });
    },
  }),
  operation({
    method: 'GET',
    path: '/process-instances/{processInstanceKey}/statistics/wait-states',
    summary: 'How many instances of each element are waiting in a process instance',
    permission: READS_INSTANCES,
    response: ok(object({ items: listOf(object({ elementId: text, waitingCount: int64 })) })),
    handle: async ({ path: { processInstanceKey } }, call) => {
      const places = await call.ask('waiting-reasons', { processInstanceKey });
      const waits = places.filter(({ reason }) => WAIT_STATE_REASONS.has(reason.kind));
      // An element instance counts once, however many things it waits for.
      const elementIds = new Map(waits.map((wait) => [wait.elementInstanceKey, wait.elementId]));
      const counts = new Map<string, number>();
      for (const elementId of elementIds.values()) counts.set(elementId, (counts.get(elementId) ?? 0) + 1);
      return { items: [...counts].map(([elementId, waitingCount]) => ({ elementId, waitingCount })) };
    },
  }),
];
