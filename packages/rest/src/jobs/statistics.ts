/** Sums up the read model's counts of created, completed and failed jobs by group. */
import type { JobEventCount, JobStatisticsQuery, JobStatus } from '@grevy/read-model';
import type { Call } from '../call.js';

/** This is a type alias, because TypeScript does not accept an interface as a JSON value. */
type StatusMetric = {
  count: number;
  lastUpdatedAt: string | null;
};

export class JobCounts {
  readonly metrics: Readonly<Record<JobStatus, StatusMetric>> = {
    created: { count: 0, lastUpdatedAt: null },
    completed: { count: 0, lastUpdatedAt: null },
    failed: { count: 0, lastUpdatedAt: null },
  };
  readonly workers = new Set<string>();

  add({ status, count, lastMs, workers }: JobEventCount): void {
    const metric = this.metrics[status];
    const date = new Date(lastMs).toISOString();
    metric.count += count;
    if (date > (metric.lastUpdatedAt ?? '')) metric.lastUpdatedAt = date;
    for (const worker of workers) this.workers.add(worker);
  }
}

/**
 * Counts the job events of a period, by group.
 * @param nameOf returns the name of the group that a count belongs to
 */
export async function jobStatistics(
  { from, to, jobType }: Pick<JobStatisticsQuery, 'from' | 'to'> & { readonly jobType?: string | undefined },
  grouping: JobStatisticsQuery['grouping'],
  call: Call,
  nameOf: (count: JobEventCount) => string = ({ group }) => String(group),
): Promise<ReadonlyMap<string, JobCounts>> {
  const readModel = await call.readModel();
  const groups = new Map<string, JobCounts>();
  // Statistics by error reveal data of process instances, so they cover only what the caller may read. The other statistics cover
  // the whole system, and are protected by a permission of their own.
  const { access } = grouping.by === 'error' ? call : call.withAllPermissions();
  for (const count of await readModel.ask('job-statistics', { from, to, jobType, grouping }, access)) {
    const name = nameOf(count);
    const counts = groups.getOrInsertComputed(name, () => new JobCounts());
    counts.add(count);
  }
  return groups;
}
