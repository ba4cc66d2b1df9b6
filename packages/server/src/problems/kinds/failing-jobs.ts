/**
 * Jobs that keep failing or timing out, and still have retries. An outage fails consecutive jobs, whereas transient failures are
 * scattered among successes. The problem therefore lasts until the failed jobs have been retried, even if newer jobs succeed.
 */
import { FEATURE_LEVELS } from '@grevy/protocol';
import type { RetriedJob, RetriedJobs } from '@grevy/read-model';
import type { ProblemCheck } from '../problem-check.js';
import { findingOfJobs, groupBy, maxBy, searchOf, summed, sumOf } from '../summed-groups.js';

/** Of one job, or of the jobs in streaks together. */
const MIN_FAILURES = 5;
/** The share of failed jobs that are in a streak estimates the failure rate. */
const MIN_FAILURE_RATE = 1 / 3;
const MIN_DURATION_MS = 15_000;

export const FAILING_JOBS: ProblemCheck = {
  featureLevel: FEATURE_LEVELS.GREVY_1_2,
  async find({ ask, nowMs }) {
    const retried = await ask('retried-jobs', { isPeriodic: true });
    // Each element is judged alone, because the elements of one connector's job type call different targets.
    const failing = summed(retried, ({ jobType, elementId }) => [jobType, elementId])
      .filter(({ groups, oldestMs }) => nowMs - oldestMs >= MIN_DURATION_MS && keepsFailing(sampleOf(groups)))
      .flatMap(({ groups }) => groups);
    return summed(failing, ({ jobType }) => [jobType]).map((jobs) => {
      const byCause = groupBy(sampleOf(jobs.groups), ({ causeHash }) => causeHash);
      const [causeHash, commonest] = maxBy([...byCause], ([, { length }]) => length);
      const backingOff = sumOf(jobs.groups, (group) => group.backingOff);
      const { elementId } = jobs.largest;
      return {
        ...findingOfJobs(jobs),
        // The search by job type finds no activated jobs.
        ...(backingOff === 0 &&
          elementId !== undefined && { search: searchOf({ state: 'active', at: elementId }) }),
        ...(causeHash === null
          ? { errorType: 'TIMED_OUT' }
          : { errorType: 'FAILED', jobKey: commonest.at(-1)?.key }),
        backingOff,
      };
    });
  },
};

function sampleOf(groups: readonly RetriedJobs[]): readonly RetriedJob[] {
  return groups.flatMap(({ sample }) => sample);
}

function keepsFailing(sample: readonly RetriedJob[]): boolean {
  if (sample.some(({ failures }) => failures >= MIN_FAILURES)) return true;
  const inStreaks = sample.filter(({ isInStreak }) => isInStreak);
  // A worker that is restarted lets all its jobs time out once, so one failure is excused once the retry is due.
  const counted = sumOf(inStreaks, ({ failures, isBackingOff }) => (isBackingOff ? failures : failures - 1));
  return counted >= MIN_FAILURES && inStreaks.length >= sample.length * MIN_FAILURE_RATE;
}
