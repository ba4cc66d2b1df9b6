/** Says whether jobs have a worker, in the same way for the server, the monitor and the command line. */
import type { JobType, Worker } from './grevy/jobs.js';

/** A worker that has polled within this time counts as present, because it works on jobs between two polls. */
export const WORKER_GONE_MS = 60_000;
const MAX_NAMED_WORKERS = 3;

export type UnservedJobs = JobType['unserved'][number];

export type ProcessOfJob = Pick<UnservedJobs, 'processDefinitionId' | 'tenantId'>;

export function isThere({ waitsUntilDate, lastAskedDate }: Worker, now: number): boolean {
  return Math.max(Date.parse(waitsUntilDate), Date.parse(lastAskedDate) + WORKER_GONE_MS) > now;
}

export function formatUnserved({
  missingPermission,
  processDefinitionId,
  tenantId,
}: ProcessOfJob & Pick<UnservedJobs, 'missingPermission'>): string {
  return missingPermission === null
    ? `No worker is polling for the tenant ${tenantId}.`
    : `The worker needs the permission ${missingPermission} on PROCESS_DEFINITION ${processDefinitionId}.`;
}

/** Formats the workers of a job type, as in `billing, 2 streams`. The result is empty if no worker is present. */
export function formatWorkers({ workers = [], streams = 0 }: Partial<JobType>, now: number): string {
  const names = new Set(
    workers.filter((worker) => isThere(worker, now)).map(({ name }) => name || 'unnamed'),
  );
  return [
    ...(names.size > MAX_NAMED_WORKERS ? [`${names.size} polling`] : [...names].sort()),
    ...(streams === 0 ? [] : [`${streams} stream${streams === 1 ? '' : 's'}`]),
  ].join(', ');
}
