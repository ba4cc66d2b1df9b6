/**
 * Finds two kinds of problems with jobs that still have retries:
 * - Jobs that fail or time out consecutively, which indicates an outage. This stays listed until the failed jobs have been
 *   retried.
 * - Jobs whose timeout is too short, which shows in completions that arrive after a timeout.
 */
import type { LateJobs, RetriedJob, RetriedJobs } from '@grevy/read-model';
import type { Finding, ProblemCheck } from '../problem-check.js';
import { findingOfJobs, maxBy, searchOf, summed, sumOf } from '../summed-groups.js';

/**
 * The minimum number of failures for a problem to be reported. They may be the failures of one job, or of several jobs that
 * failed one after the other.
 */
const MIN_FAILURES = 5;
/**
 * The minimum failure rate to report. It is estimated as the share of the sampled jobs that belong to a run of consecutive
 * failures.
 */
const MIN_FAILURE_RATE = 1 / 3;
const MIN_DURATION_MS = 15_000;
/**
 * The thresholds for reporting jobs that were completed only after they had timed out. `resolutionMs` is roughly how often the
 * engine checks for timeouts.
 */
const LATE = { periodMs: 3_600_000, minJobs: 10, inTimeToClear: 5, resolutionMs: 1_000 };

export const FAILING_JOBS: ProblemCheck = {
  async find({ ask, nowMs }) {
    const [retried, late] = await Promise.all([
      ask('retried-jobs', { isPeriodic: true }),
      ask('late-jobs', { sinceMs: nowMs - LATE.periodMs }),
    ]);
    const findings = [...lateFindings(late), ...retriedFindings(retried, nowMs)];
    return [...new Map(findings.map((finding) => [finding.key, finding])).values()];
  },
};

function retriedFindings(retried: readonly RetriedJobs[], nowMs: number): readonly Finding[] {
  // Failures are evaluated per BPMN element and not per job type. All tasks of a connector share one job type, but call different
  // services, of which only one may be down.
  const failing = summed(retried, ({ jobType, elementId }) => [jobType, elementId])
    .filter(({ groups, oldestMs }) => nowMs - oldestMs >= MIN_DURATION_MS && keepsFailing(sampleOf(groups)))
    .flatMap(({ groups }) => groups);
  return summed(failing, ({ jobType }) => [jobType]).map((jobs) => {
    const byCause = Map.groupBy(sampleOf(jobs.groups), ({ causeHash }) => causeHash);
    const [causeHash, commonest] = maxBy([...byCause], ([, { length }]) => length);
    const backingOff = sumOf(jobs.groups, (group) => group.backingOff);
    const { elementId } = jobs.largest;
    return {
      ...findingOfJobs(jobs),
      // If no job is in a retry backoff, the problem links to a search by element. The usual search by job type could be empty,
      // because it does not find activated jobs.
      ...(backingOff === 0 &&
        elementId !== undefined && { search: searchOf({ state: 'active', at: elementId }) }),
      ...(causeHash === null
        ? { errorType: 'TIMED_OUT' }
        : { errorType: 'FAILED', jobKey: commonest.at(-1)?.key }),
      backingOff,
    };
  });
}

function sampleOf(groups: readonly RetriedJobs[]): readonly RetriedJob[] {
  return groups.flatMap(({ sample }) => sample);
}

function keepsFailing(sample: readonly RetriedJob[]): boolean {
  if (sample.some(({ failures }) => failures >= MIN_FAILURES)) return true;
  const inStreaks = sample.filter(({ isInStreak }) => isInStreak);
  // Restarting a worker makes each of its jobs time out once, which is not an outage. So one failure per job is not counted,
  // unless the job is waiting in a retry backoff.
  const counted = sumOf(inStreaks, ({ failures, isBackingOff }) => (isBackingOff ? failures : failures - 1));
  return counted >= MIN_FAILURES && inStreaks.length >= sample.length * MIN_FAILURE_RATE;
}

function lateFindings(all: readonly LateJobs[]): readonly Finding[] {
  const late = summed(all, ({ jobType, elementId }) => [jobType, elementId])
    .filter(({ groups }) => keepsTimingOut(groups))
    .flatMap(({ groups }) => groups.filter(({ count }) => count > 0));
  return summed(late, ({ jobType }) => [jobType]).map((jobs) => ({
    ...findingOfJobs(jobs),
    search: searchOf({ state: 'any', element: jobs.largest.elementId ?? '' }),
    errorType: 'TIMED_OUT',
    backingOff: 0,
  }));
}

function keepsTimingOut(groups: readonly LateJobs[]): boolean {
  const late = groups.filter(({ count }) => count > 0);
  const inTime = groups.flatMap(({ inTimeEndedMs }) => inTimeEndedMs);
  if (sumOf(late, ({ count }) => count) < Math.max(LATE.minJobs, inTime.length)) return false;
  const { lastEndedMs } = maxBy(late, (group) => group.lastEndedMs);
  if (inTime.filter((endedMs) => endedMs > lastEndedMs).length >= LATE.inTimeToClear) return false;
  // The late jobs must be spread over more than two timeout periods, because a mere restart of a worker makes all its jobs time
  // out within one period.
  const spanMs =
    Math.max(...late.map(({ newestMs }) => newestMs)) - Math.min(...late.map(({ oldestMs }) => oldestMs));
  return spanMs > 2 * Math.max(LATE.resolutionMs, ...late.map(({ timeoutMs }) => timeoutMs ?? 0));
}
