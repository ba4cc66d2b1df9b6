/** Finds the task of the same person that a start or a completion leads to. */
import type { NextStep, UserTask } from '@grevy/api';
import { tell } from '../parts/stage.js';
import { post } from '../server/request.js';
import { texts } from '../texts/texts.js';
import { toTask } from './address.js';

/** A task that comes later does not follow straight on, and arrives in the inbox like any other. */
const OFFER_WAIT_MS = 5_000;

/** A browser has few connections to a server, so only the latest wait stays open. */
let latest: AbortController | undefined;

/** Never rejects: the inbox shows the task even if this request fails. */
export async function nextTaskOf(
  processInstanceKey: string,
  username: string,
  requestTimeout: number,
): Promise<UserTask | undefined> {
  latest?.abort();
  latest = new AbortController();
  const path = `/grevy/process-instances/${processInstanceKey}/next-step`;
  const step = await post<NextStep>(path, { requestTimeout }, latest.signal).catch(() => undefined);
  return step?.userTasks.find(({ assignee, candidateUsers }) =>
    assignee === null ? candidateUsers.includes(username) : assignee === username,
  );
}

/** Repeats the notice `text` with a link. The page stays, because the person may have begun to work on it. */
export async function offerNextTask(
  processInstanceKey: string,
  username: string,
  text: string,
): Promise<void> {
  const task = await nextTaskOf(processInstanceKey, username, OFFER_WAIT_MS);
  if (task === undefined || location.pathname.endsWith(`/${task.userTaskKey}`)) return;
  tell({
    text,
    link: { to: toTask(task.userTaskKey), text: texts.task.continueWith(task.name || task.elementId) },
  });
}
