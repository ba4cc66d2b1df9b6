/** Says whether jobs have a worker, in the same way for the server, the monitor and the command line. */
import type { JobType, Worker } from './grevy/jobs.js';

/** A worker that has asked within this time counts as there: between two requests it works. */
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

/** `billing, 2 streams`; empty if no worker is there. */
export function formatWorkers({ workers = [], streams = 0 }: Partial<JobType>, now: number): string {
  const names = new Set(
    workers.filter((worker) => isThere(worker, now)).map(({ name }) => name || 'unnamed'),
  );
  return [
    ...(names.size > MAX_NAMED_WORKERS ? [`${names.size} polling`] : [...names].sort()),
    ...(streams === 0 ? [] : [`${streams} stream${streams === 1 ? '' : 's'}`]),
  ].join(', ');
}
