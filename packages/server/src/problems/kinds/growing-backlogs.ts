/** Jobs that pile up under a pause or a limit. A limit that works off a burst does what it was set for, and is no problem. */
import { FEATURE_LEVELS } from '@grevy/protocol';
import type { HeldJobs } from '@grevy/read-model';
import type { ProblemCheck } from '../problem-check.js';
import { findingOfJobs, summed, sumOf } from '../summed-groups.js';

/** The time over which growth is measured. It begins after the burst of the oldest job. */
const PERIOD_MS = 4 * 60_000;
/** Jobs that arrive within this time are one burst. */
const BURST_MS = 60_000;
/** A queue of constant length must not come and go by chance. */
const MIN_JOINED_PER_LEFT = 1.1;

export const GROWING_BACKLOGS: ProblemCheck = {
  featureLevel: FEATURE_LEVELS.GREVY_1_2,
  async find({ ask, nowMs }) {
    const sinceMs = nowMs - PERIOD_MS;
    return summed(await ask('held-jobs', { sinceMs }), ({ jobType }) => [jobType])
      .filter(({ groups, oldestMs }) => oldestMs < sinceMs - BURST_MS && keepsGrowing(groups, oldestMs))
      .map((jobs) => ({ ...findingOfJobs(jobs), isPaused: hasPause(jobs.groups) }));
  },
};

function keepsGrowing(queues: readonly HeldJobs[], oldestMs: number): boolean {
  if (queues.every(({ newestMs }) => newestMs - oldestMs < BURST_MS)) return false;
  // Nothing leaves a paused queue, so a lull does not end the problem.
  return hasPause(queues) || sumOf(queues, ({ joined, left }) => joined - left * MIN_JOINED_PER_LEFT) > 0;
}

function hasPause(queues: readonly HeldJobs[]): boolean {
  return queues.some(({ isPaused }) => isPaused === 1);
}
