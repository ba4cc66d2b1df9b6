/** Runs after the user has started a process: it shows the reference, and opens their first task or the new request. */
import type { OwnRequest } from '@grevy/api';
import { go } from '../../address.js';
import { tell } from '../../parts/stage.js';
import { get } from '../../server/request.js';
import { texts } from '../../texts/texts.js';
import { REQUESTS, TASKLIST } from '../address.js';
import { nextTaskOf, offerNextTask } from '../next-task.js';
import type { Person } from '../person.js';
import { groupsOfDigits } from './request-facts.js';
import { rememberRequest } from './remembered-requests.js';

const NO_BREAK_SPACE = '\u00a0';

/**
 * Tells the user that the instance has started, and opens its first task or its request page. It never rejects: a query may fail,
 * for example during a failover, but the instance has started anyway.
 * @param isAtForm whether the user is still at the start form. Somebody who has moved on gets a link instead.
 */
export async function showStarted(
  processInstanceKey: string,
  processName: string,
  person: Person,
  isAtForm: () => boolean,
): Promise<void> {
  rememberRequest(person, processInstanceKey);
  // The new instance can be queried at once, without a delay or a retry, because a query sees the effects of the client's earlier
  // commands.
  const [task, request] = await Promise.all([
    nextTaskOf(processInstanceKey, person.username, 0),
    get<OwnRequest>(`/grevy/requests/${processInstanceKey}`).catch(() => undefined),
  ]);
  const reference = groupsOfDigits(processInstanceKey).join(NO_BREAK_SPACE);
  const text = texts.start.started(request?.caseName ?? processName, reference);
  const toRequest = request === undefined ? REQUESTS : `${REQUESTS}/${processInstanceKey}`;
  const isWaiting = isAtForm();
  if (isWaiting) {
    tell({ text });
    go(task === undefined ? toRequest : `${TASKLIST}/${task.userTaskKey}`);
  } else tell({ text, link: { to: toRequest, text: texts.requests.title } });
  if (task === undefined || !isWaiting) void offerNextTask(processInstanceKey, person.username, text);
}
