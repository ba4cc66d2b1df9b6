/**
 * Finds workers that keep activating jobs with a long timeout, but finish none. Other checks can miss them, because no jobs may
 * be waiting and none times out.
 */
import type { JobQueue } from '@grevy/read-model';
import type { CheckContext } from './problem-check.js';
import { maxBy, sumOf } from './summed-groups.js';

/**
 * A worker counts as hung if it finishes no job for this long, or for twice the duration of its last job if that is longer.
 * Extending a job's timeout shows that the worker is alive.
 */
const LONG_JOB_MS = 12 * 3_600_000;
/**
 * A worker is suspected of hanging only if it holds at least `minJobs` jobs, and their activations span more than `minSpanMs`.
 * Jobs that were activated together may simply be long jobs.
 */
const KEEPS_TAKING = { minJobs: 3, minSpanMs: 60_000 };

export async function jobsOfHungWorkers(
  all: readonly JobQueue[],
  { ask, nowMs }: CheckContext,
): Promise<readonly JobQueue[]> {
  const held = all.filter(({ holder }) => holder !== null);
  const sinceOf = ({ longestHeldSinceMs }: JobQueue) => longestHeldSinceMs ?? nowMs;
  const suspects = [...Map.groupBy(held, (jobs) => JSON.stringify(workerOf(jobs))).values()]
    .map((groups) => ({ groups, first: maxBy(groups, (jobs) => -sinceOf(jobs)) }))
    .filter(
      ({ groups, first }) =>
        nowMs - sinceOf(first) > LONG_JOB_MS &&
        sumOf(groups, ({ count }) => count) >= KEEPS_TAKING.minJobs &&
        groups.some(({ heldSinceMs }) => (heldSinceMs ?? 0) - sinceOf(first) > KEEPS_TAKING.minSpanMs),
    );
  if (suspects.length === 0) return [];
  const workers = suspects.map(({ first }) => workerOf(first));
  const finished = Map.groupBy(await ask('last-finished-jobs', { workers }), ({ worker }) => worker);
  return suspects.flatMap(({ groups, first }, index) => {
    const own = finished.get(index);
    const { createdMs = 0, finishedMs = 0 } = own === undefined ? {} : maxBy(own, (job) => job.finishedMs);
    const silenceMs = nowMs - Math.max(sinceOf(first), finishedMs);
    return silenceMs > Math.max(LONG_JOB_MS, 2 * (finishedMs - createdMs)) ? groups : [];
  });
}

function workerOf({ jobType, tenantId, holder }: JobQueue): readonly [string, string, string] {
  return [jobType, tenantId, holder ?? ''];
}
