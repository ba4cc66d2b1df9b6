/**
 * Metrics with the number and the age of waiting jobs, for autoscalers. One broker reports them for the whole cluster, because
 * the limits of job policies apply across all partitions.
 */
import type { JobBacklog } from '@grevy/api';
import { FULL_ACCESS } from '@grevy/protocol';
import { type JobsWithBacklog, jobTypesWithBacklog, type ReadModel } from '@grevy/read-model';
import type { Registry } from '@prometheus-io/client';
import { MAX_MEASURED_JOB_TYPES } from '../limits.js';
import { registerScrapedMetrics, resultInTime, type Sample, type ScrapedMetric } from './scraped-metrics.js';

/**
 * The label value of the series that sums up all job types without a series of their own. This series is reported even if it is
 * 0. A monitor can thus tell a job type without jobs from a failed scrape.
 */
const OTHER_TYPES = '(other)';

interface Source {
  readonly types: readonly Pick<JobsWithBacklog, 'type' | 'activated' | 'backlog'>[];
  readonly nowMs: number;
}

const METRICS: readonly ScrapedMetric<Source>[] = [
  {
    name: 'grevy_jobs_waiting',
    help: 'Number of waiting jobs in the cluster; more workers help only those with the reason "worker"',
    labelNames: ['type', 'reason'],
    read: (source) => byReason(source, (sum, { count }) => sum + count),
  },
  {
    name: 'grevy_jobs_waiting_age_seconds',
    help: 'Time since the oldest waiting job was created',
    labelNames: ['type', 'reason'],
    read: (source) =>
      byReason(source, (seconds, { oldestDate }) =>
        oldestDate === null ? seconds : Math.max(seconds, (source.nowMs - Date.parse(oldestDate)) / 1_000),
      ),
  },
  {
    name: 'grevy_jobs_active',
    help: 'Number of activated jobs in the cluster',
    labelNames: ['type'],
    read: ({ types }) => types.map(({ type, activated }) => [{ type }, activated]),
  },
];

interface JobMetricsOptions {
  readonly readModel: Pick<ReadModel, 'ask'>;
  readonly isReporting: () => boolean;
  /** The clock that gives records their timestamps. */
  readonly clock: { now(): number };
}

export function registerJobMetrics(
  registry: Registry,
  { readModel, isReporting, clock }: JobMetricsOptions,
): void {
  /** A query that outlasts its scrape serves the next scrape too, so that slow queries do not pile up. */
  let pending: Promise<readonly JobsWithBacklog[] | undefined> | undefined;
  const load = async (): Promise<Source | undefined> => {
    if (!isReporting()) return undefined;
    pending ??= jobTypesWithBacklog(readModel, { isPeriodic: true }, FULL_ACCESS, clock.now())
      .catch(() => undefined)
      .finally(() => (pending = undefined));
    const types = await resultInTime(pending);
    return types && { types: bounded(types), nowMs: clock.now() };
  };
  registerScrapedMetrics(registry, load, METRICS);
}

/**
 * Keeps the job types with the most jobs, and merges the rest into one entry. This limits the number of metric series, because a
 * job type expression can give every job a different type.
 */
function bounded(types: readonly JobsWithBacklog[]): Source['types'] {
  const sorted = types.toSorted(
    (one, other) => other.waiting + other.activated - one.waiting - one.activated,
  );
  const others = sorted.splice(MAX_MEASURED_JOB_TYPES);
  const activated = others.reduce((sum, each) => sum + each.activated, 0);
  return [...sorted, { type: OTHER_TYPES, activated, backlog: others.flatMap(({ backlog }) => backlog) }];
}

function byReason({ types }: Source, add: (value: number, jobs: JobBacklog) => number): readonly Sample[] {
  return types.flatMap(({ type, backlog }) => {
    const values = new Map<JobBacklog['reason'], number>([['WORKER', 0]]);
    for (const jobs of backlog) values.set(jobs.reason, add(values.get(jobs.reason) ?? 0, jobs));
    return [...values].map(([reason, value]): Sample => [{ type, reason: reason.toLowerCase() }, value]);
  });
}
