/** What a task list needs besides the published API: "mine or my groups'" in one search, and the case of each task. */
import { inbox, inboxItem, inboxRequest } from '@grevy/api';
import { withAllPermissions } from '@grevy/protocol';
import type { Call } from '../../call.js';
import { entity } from '../../entity.js';
import { jsonBody } from '../../http/request-body.js';
import { type Search, withCases } from '../../inbox/cases.js';
import { readInbox } from '../../inbox/inbox.js';
import { MAX_INBOX_ITEMS } from '../../limits.js';
import { operation } from '../../operation.js';
import { invalidArgument } from '../../problem.js';
import { ok } from '../../response.js';
import { READS_USER_TASKS } from '../../permissions.js';

export const INBOX_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/inbox/search',
    summary: 'The user tasks of a person or of their groups, the most urgent first, each with its case',
    writes: false,
    permission: READS_USER_TASKS,
    body: jsonBody(inboxRequest),
    response: ok(inbox),
    isShared: true,
    handle: async ({ body }, call) => {
      if (body.limit < 1 || body.limit > MAX_INBOX_ITEMS) {
        throw invalidArgument(
          `The value for limit is '${body.limit}' but must be from 1 to ${MAX_INBOX_ITEMS}.`,
        );
      }
      return readInbox(body, new Date(call.services.runtime.now()).toISOString(), await searchOf(call));
    },
  }),
  operation({
    method: 'GET',
    path: '/grevy/inbox/{userTaskKey}',
    summary: 'A user task with its case',
    writes: false,
    permission: READS_USER_TASKS,
    response: ok(inboxItem),
    isShared: true,
    handle: async ({ path: { userTaskKey } }, call) => {
      const task = await entity('user-tasks', userTaskKey, call);
      const [found] = await withCases([task], await searchOf(call));
      return { task, caseName: found?.caseName ?? null };
    },
  }),
];

/** Whoever may read a task may read the name of its case, which comes from its instance. */
async function searchOf(call: Call): Promise<Search> {
  const readModel = await call.readModel();
  return (kind, filter, limit, sort = [], maxTotal = 0) =>
    readModel.search(
      kind,
      { filter, sort, maxTotal, page: { kind: 'offset', from: 0, limit } },
      kind === 'user-tasks' ? call.access : withAllPermissions(call.access),
    );
}
