/**
 * The REST operations that a task list needs in addition to Camunda's API. They search the tasks of a user and of the user's
 * groups in one request, name the process instance of each task, and count the workload.
 */
import { inbox, inboxItem, inboxRequest, workload } from '@grevy/api';
import type { Call } from '../../call.js';
import { entity } from '../../entity.js';
import { jsonBody } from '../../http/request-body.js';
import { caseNameOf } from '../../inbox/case-name.js';
import type { Search } from '../../inbox/cases.js';
import { readInbox } from '../../inbox/inbox.js';
import { suspendedAmong } from '../../inbox/suspended-tasks.js';
import { workloadOf } from '../../inbox/workload.js';
import { MAX_INBOX_ITEMS } from '../../limits.js';
import { operation } from '../../operation.js';
import { invalidArgument } from '../../problem.js';
import { ok } from '../../response.js';
import { READS_USER_TASKS } from '../../permissions.js';
import { SEARCH_DEPTH, searchDepthOf } from '../../search.js';

export const INBOX_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/inbox/search',
    summary: 'The user tasks of a person or of their groups, the most urgent first, each with its case',
    writes: false,
    permission: READS_USER_TASKS,
    query: SEARCH_DEPTH,
    body: jsonBody(inboxRequest),
    response: ok(inbox),
    isShared: true,
    handle: async ({ body, query }, call) => {
      if (body.limit < 1 || body.limit > MAX_INBOX_ITEMS) {
        throw invalidArgument(
          `The value for limit is '${body.limit}' but must be from 1 to ${MAX_INBOX_ITEMS}.`,
        );
      }
      if (body.from < 0)
        throw invalidArgument(`The value for from is '${body.from}' but must not be negative.`);
      const request = { ...body, searchDepth: searchDepthOf(query) };
      const readModel = await call.readModel();
      const { items, ...rest } = await readInbox(request, nowOf(call), await searchOf(call), (cases) =>
        readModel.ask('cases', cases, call.access),
      );
      const isSuspended = await suspendedAmong(
        items.map(({ task }) => task),
        await searchOf(call.withAllPermissions()),
      );
      return { items: items.map((item) => ({ ...item, isSuspended: isSuspended(item.task) })), ...rest };
    },
  }),
  operation({
    method: 'GET',
    path: '/grevy/inbox/{userTaskKey}',
    summary: 'A user task with its case',
    permission: READS_USER_TASKS,
    response: ok(inboxItem),
    isShared: true,
    handle: async ({ path: { userTaskKey } }, call) => {
      const task = await entity('user-tasks', userTaskKey, call);
      const caseName = await caseNameOf(task, await call.readModel(), call.access);
      const isSuspended = await suspendedAmong([task], await searchOf(call.withAllPermissions()));
      return { task, caseName, isSuspended: isSuspended(task) };
    },
  }),
  operation({
    method: 'GET',
    path: '/grevy/workload',
    summary: 'The open and overdue user tasks of each candidate group and of its assignees',
    permission: READS_USER_TASKS,
    response: ok(workload),
    isShared: true,
    handle: async (_request, call) => workloadOf(await call.ask('task-workload', { now: nowOf(call) })),
  }),
];

function nowOf({ services }: Call): string {
  return new Date(services.runtime.now()).toISOString();
}

async function searchOf(call: Call): Promise<Search> {
  const readModel = await call.readModel();
  return (kind, filter, limit, sort = [], maxTotal = 0, from = 0) =>
    readModel.search(kind, { filter, sort, maxTotal, page: { kind: 'offset', from, limit } }, call.access);
}
