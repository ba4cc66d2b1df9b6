// Names the jobs that wait because no worker polls for their type, or because the worker may not take them.
import { setTimeout } from 'node:timers/promises';

const USER_TASK = 'io.camunda.zeebe:userTask';
/** The application needs some seconds to restart. */
const GRACE_MS = 5000;
const WORKER_GONE_MS = 60_000;

export async function watchJobs(address, administrator) {
  const headers = administrator
    ? { authorization: `Basic ${Buffer.from(administrator).toString('base64')}` }
    : {};
  let known = new Map();
  for (;;) {
    await setTimeout(1000, undefined, { ref: false });
    const response = await fetch(`${address}/v2/grevy/job-types`, { headers }).catch(() => undefined);
    // Further attempts with a password that has been changed would only slow down the administrator's sign-in.
    if ([401, 403].includes(response?.status))
      return console.warn('Jobs without a worker are not reported: scripts/dev.mjs cannot sign in.');
    const { items } = (await response?.json().catch(() => undefined)) ?? {};
    if (items === undefined) continue;
    // Each problem is printed once, when it has lasted for the grace period.
    known = new Map(
      items.flatMap(problemsOf).map((problem) => [problem, known.get(problem) ?? Date.now() + GRACE_MS]),
    );
    for (const [problem, dueMs] of known) {
      if (dueMs > Date.now()) continue;
      console.warn(problem);
      known.set(problem, Infinity);
    }
  }
}

export function problemsOf(jobs) {
  const { type, waiting, activated, workers, unserved, similarType, backlog = [] } = jobs;
  if (type === USER_TASK || waiting === 0) return [];
  const waitAt = ({ processDefinitionId, elementId }) =>
    `Jobs of the type '${type}' wait at '${elementId}' in '${processDefinitionId}'`;
  const denied = unserved.filter(({ missingPermission }) => missingPermission !== null);
  if (denied.length > 0)
    return denied.map(
      (each) =>
        `${waitAt(each)}, but their worker lacks the permission ${each.missingPermission}. Add the process to its role in config/application.yaml, and restart.`,
    );
  // Jobs that back off after a failure count as waiting, but have no date.
  if (jobs.oldestWaitingDate === null) return [];
  const sinceMs = Math.max(Date.parse(jobs.oldestWaitingDate), Date.now() - WORKER_GONE_MS);
  const hasWorker =
    activated > 0 || workers.some(({ lastAskedDate }) => Date.parse(lastAskedDate) >= sinceMs);
  if (hasWorker || backlog.some(({ policy }) => policy !== null)) return [];
  const hint = similarType === null ? '' : ` A worker polls for the similar type '${similarType}'.`;
  return [`${waitAt(jobs)}, but no worker polls for them.${hint}`];
}
