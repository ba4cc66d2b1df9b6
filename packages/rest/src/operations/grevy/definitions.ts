/** The statistics that a diagram shows: where instances spend their time, and which paths they take. */
import { busyInstance, elementDurations, finishedInstances, listOf, object, takenFlow } from '@grevy/api';
import { ok } from '../../response.js';
import { operation } from '../../operation.js';
import { queryItems } from './query-items.js';
import { INSTANCE_QUERY } from '../../permissions.js';

export const DEFINITION_OPERATIONS = [
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/busiest-instances',
    summary: 'The running root instances that have activated most elements in the last five minutes',
    response: ok(object({ items: listOf(busyInstance) })),
    handle: (_request, call) => queryItems('busiest-instances', { nowMs: call.services.runtime.now() }, call),
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/process-definitions/finished-instances',
    summary: 'How many instances of each process have ended in the last 24 hours, and in each of them',
    response: ok(
      object({
        items: listOf(finishedInstances),
      }),
    ),
    handle: (_request, call) => {
      const until = new Date(call.services.runtime.now()).toISOString();
      return queryItems('finished-instances', { until }, call);
    },
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/process-definitions/{processDefinitionKey}/element-durations',
    summary: 'How often each element has ended, and how long it took: median and 95th percentile in ms',
    response: ok(object({ items: listOf(elementDurations) })),
    handle: ({ path }, call) => queryItems('element-durations', path, call),
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/process-definitions/{processDefinitionKey}/sequence-flows',
    summary: 'How often each sequence flow was taken',
    response: ok(object({ items: listOf(takenFlow) })),
    handle: ({ path }, call) => queryItems('sequence-flows', { of: path }, call),
  }),
];
