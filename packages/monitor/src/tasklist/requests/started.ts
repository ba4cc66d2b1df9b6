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
 * Shows the notice and navigates. It never rejects, because the instance has started even if a query fails, as happens during a
 * rolling upgrade.
 */
export async function showStarted(
  processInstanceKey: string,
  processName: string,
  person: Person,
): Promise<void> {
  rememberRequest(person, processInstanceKey);
  // These queries need not wait, because a query sees the effects of all earlier commands.
  const [task, request] = await Promise.all([
    nextTaskOf(processInstanceKey, person.username, 0),
    get<OwnRequest>(`/grevy/requests/${processInstanceKey}`).catch(() => undefined),
  ]);
  const reference = groupsOfDigits(processInstanceKey).join(NO_BREAK_SPACE);
  const text = texts.start.started(request?.caseName ?? processName, reference);
  tell({ text });
  if (task === undefined) void offerNextTask(processInstanceKey, person.username, text);
  if (task !== undefined) go(`${TASKLIST}/${task.userTaskKey}`);
  else go(request === undefined ? REQUESTS : `${REQUESTS}/${processInstanceKey}`);
}
