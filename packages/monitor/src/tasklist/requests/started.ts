/** What follows the start of a process: the person gets the reference, and goes to their first task or to the request. */
import type { OwnRequest, SearchPage, UserTask } from '@grevy/api';
import { go } from '../../address.js';
import { tell } from '../../parts/stage.js';
import { get, post } from '../../server/request.js';
import { texts } from '../../texts/texts.js';
import { REQUESTS, TASKLIST } from '../address.js';
import type { Person } from '../person.js';
import { groupsOfDigits } from './request-facts.js';
import { rememberRequest } from './remembered-requests.js';

const NO_BREAK_SPACE = '\u00a0';

/** Never rejects: the instance has started even if a query fails, as one does during a rolling upgrade. */
export async function showStarted(
  processInstanceKey: string,
  processName: string,
  person: Person,
): Promise<void> {
  rememberRequest(person, processInstanceKey);
  const filter = { processInstanceKey, assignee: person.username, state: 'CREATED' };
  // A query shows what the commands before it have done.
  const [tasks, request] = await Promise.all([
    post<SearchPage<UserTask>>('/user-tasks/search', { filter }).catch(() => undefined),
    get<OwnRequest>(`/grevy/requests/${processInstanceKey}`).catch(() => undefined),
  ]);
  const reference = groupsOfDigits(processInstanceKey).join(NO_BREAK_SPACE);
  tell({ text: texts.start.started(request?.caseName ?? processName, reference) });
  const task = tasks?.items[0];
  if (task !== undefined) go(`${TASKLIST}/${task.userTaskKey}`);
  else go(request === undefined ? REQUESTS : `${REQUESTS}/${processInstanceKey}`);
}
