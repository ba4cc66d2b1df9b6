/** Finds the user's next task in a process instance, after they have started the instance or completed one of its tasks. */
import type { NextStep, UserTask } from '@grevy/api';
import { tell } from '../parts/stage.js';
import { post } from '../server/request.js';
import { texts } from '../texts/texts.js';
import { toTask } from './address.js';

/** How long the page waits for the next task. A task that is created later just appears in the inbox. */
const OFFER_WAIT_MS = 5_000;

/** Aborts the previous long poll when a new one starts, because a browser has few connections to a server. */
let latest: AbortController | undefined;

/**
 * Waits for the instance's next step, and returns the user's task in it, if any. A failed request returns undefined, because the
 * inbox shows the task anyway.
 */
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

/**
 * Shows the notice `text` again with a link to the user's next task, if there is one. It does not navigate, because the user may
 * have begun other work.
 */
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
