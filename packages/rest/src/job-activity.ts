/** Combines the recent outcomes of each job type with the workers that the gateways know. */
import type { JobActivity } from '@grevy/api';
import { hasAccessToTenant, isPermitted } from '@grevy/protocol';
import type { JobActivityRow } from '@grevy/read-model';
import type { Call } from './call.js';
import { JOB_ACTIVITY_MINUTES } from './limits.js';
import type { ConnectedWorker } from './rest-services.js';

export async function recentJobActivity(call: Call): Promise<readonly JobActivity[]> {
  const { access, services } = call;
  const firstMinute = Math.floor(services.runtime.now() / 60_000) - JOB_ACTIVITY_MINUTES + 1;
  const minutes = Array.from({ length: JOB_ACTIVITY_MINUTES }, (_, index) => firstMinute + index);
  const readModel = await call.readModel();
  const [rows, workers] = await Promise.all([
    readModel.ask('job-activity', { minutes }, access),
    services.listWorkers(),
  ]);

  const types = new Map<string, { readonly rows: JobActivityRow[]; readonly workers: ConnectedWorker[] }>();
  const entryOf = (type: string) => types.getOrInsertComputed(type, () => ({ rows: [], workers: [] }));
  for (const row of rows) entryOf(row.type).rows.push(row);
  // A job type that has workers but no visible jobs is shown only to a caller who may read all instances, because it could belong
  // to a process that the caller may not see.
  const seesAllTypes = isPermitted(access.permissions, 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE');
  for (const worker of workers) {
    const { jobType, tenantIds, isPolling, isStream } = worker;
    const isVisible =
      (seesAllTypes || types.has(jobType)) && tenantIds.some((id) => hasAccessToTenant(access, id));
    if (isVisible && (isPolling === true || isStream === true)) entryOf(jobType).workers.push(worker);
  }
  return [...types.keys()].sort().map((type) => {
    const entry = entryOf(type);
    return { type, ...outcomesOf(entry.rows, minutes), workers: workersOf(entry.rows, entry.workers) };
  });
}

function outcomesOf(
  rows: readonly JobActivityRow[],
  minutes: readonly number[],
): Omit<JobActivity, 'type' | 'workers'> {
  const countsOf = (kind: 'completed' | 'failed') =>
    minutes.map((minute) =>
      rows.reduce((sum, row) => sum + (row.kind === kind && row.minute === minute ? row.count : 0), 0),
    );
  const retriesMs = rows.flatMap((row) => (row.kind === 'open' ? (row.retryMs ?? []) : []));
  return {
    completed: countsOf('completed'),
    failed: countsOf('failed'),
    nextRetryDate: retriesMs.length === 0 ? null : new Date(Math.min(...retriesMs)).toISOString(),
  };
}

function workersOf(
  rows: readonly JobActivityRow[],
  connected: readonly ConnectedWorker[],
): JobActivity['workers'] {
  const activeJobs = new Map<string, number>();
  for (const row of rows)
    if (row.kind === 'active') activeJobs.set(row.worker, (activeJobs.get(row.worker) ?? 0) + row.count);
  const polling = new Set(connected.filter(({ isPolling }) => isPolling).map(({ worker }) => worker));
  const streaming = new Set(connected.filter(({ isStream }) => isStream).map(({ worker }) => worker));
  return [...new Set([...activeJobs.keys(), ...polling, ...streaming])].sort().map((name) => ({
    name,
    activeJobs: activeJobs.get(name) ?? 0,
    isPolling: polling.has(name),
    isStreaming: streaming.has(name),
  }));
}
