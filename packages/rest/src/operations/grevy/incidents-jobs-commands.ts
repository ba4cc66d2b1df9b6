/**
 * The operations for operators: incidents by cause and by hour, jobs without a worker, and the commands that people have sent.
 */
import {
  commandLogEntry,
  date,
  incidentGroup,
  incidentTrendEntry,
  jobActivity,
  jobFailure,
  jobPolicy,
  jobType,
  key,
  listOf,
  object,
  optional,
  pageLimit,
  text,
} from '@grevy/api';
import { recentJobActivity } from '../../job-activity.js';
import { visibleJobPolicies } from '../../job-policies.js';
import { jobTypesWithWorkers } from '../../job-types.js';
import { ok } from '../../response.js';
import { operation } from '../../operation.js';
import { badRequest } from '../../problem.js';
import { queryItems } from './query-items.js';
import { INSTANCE_QUERY, READS_INSTANCES } from '../../permissions.js';

const RECENT_MS = 10 * 60_000;

export const INCIDENT_JOB_AND_COMMAND_OPERATIONS = [
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/incidents/groups',
    summary: 'Active incidents by cause, the largest group first; recent ones came up in the last 10 minutes',
    query: { processDefinitionKey: optional(key), limit: pageLimit },
    response: ok(object({ items: listOf(incidentGroup) })),
    handle: ({ query }, call) => {
      const recentSince = new Date(call.services.runtime.now() - RECENT_MS).toISOString();
      return queryItems('incident-groups', { ...query, recentSince }, call);
    },
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/incidents/trend',
    summary: 'How many incidents came up, by hour; hours without any are left out',
    query: { from: date, to: date, processDefinitionKey: optional(key) },
    response: ok(object({ items: listOf(incidentTrendEntry) })),
    handle: ({ query }, call) => queryItems('incident-trend', query, call),
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/job-types',
    summary: 'Open jobs by type, with the workers that have asked for them lately',
    response: ok(object({ items: listOf(jobType) })),
    handle: async (_request, call) => ({ items: await jobTypesWithWorkers(call) }),
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/job-activity',
    summary:
      'For each job type: recent completions and failures by minute, the next retry, and the workers on all gateways',
    response: ok(object({ items: listOf(jobActivity) })),
    handle: async (_request, call) => ({ items: await recentJobActivity(call) }),
  }),
  operation({
    method: 'GET',
    path: '/grevy/job-policies',
    summary: 'The job policies, sorted by job type',
    permission: READS_INSTANCES,
    response: ok(object({ items: listOf(jobPolicy) })),
    handle: async (_request, call) => ({ items: await visibleJobPolicies(call) }),
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/jobs/{jobKey}/failures',
    summary: 'The failed attempts of a job, newest first',
    query: { limit: pageLimit },
    response: ok(
      object({
        items: listOf(jobFailure),
      }),
    ),
    handle: ({ path, query }, call) => queryItems('job-failures', { ...path, ...query }, call),
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/commands',
    summary: 'What clients have sent to change running instances, with its outcome; the newest first',
    query: { processInstanceKey: optional(key), before: optional(text), limit: pageLimit },
    response: ok(object({ items: listOf(commandLogEntry) })),
    handle: ({ query: { before, ...query } }, call) =>
      queryItems(
        'command-log',
        { ...query, before: before === undefined ? undefined : placeOf(before) },
        call,
      ),
  }),
];

/**
 * Parses a partition and a log position, written like `1:4711`.
 * @throws Problem if the text has another form
 */
function placeOf(text: string): { readonly partitionId: number; readonly position: number } {
  const [, partitionId, position] = /^(\d{1,4}):(\d{1,16})$/.exec(text) ?? [];
  if (partitionId === undefined || position === undefined) {
    throw badRequest(
      `Expected before to be partition and position of an entry, like '1:4711', but was '${text}'`,
    );
  }
  return { partitionId: Number(partitionId), position: Number(position) };
}
