/** Says whether jobs have a worker, in the same way for the server, the monitor and the command line. */
import type { JobType, Worker } from './grevy/jobs.js';

/** A worker that has asked within this time counts as there: between two requests it works. */
export const WORKER_GONE_MS = 60_000;

export type UnservedJobs = JobType['unserved'][number];

export type ProcessOfJob = Pick<UnservedJobs, 'processDefinitionId' | 'tenantId'>;

export function isThere({ waitsUntilDate, lastAskedDate }: Worker, now: number): boolean {
  return Math.max(Date.parse(waitsUntilDate), Date.parse(lastAskedDate) + WORKER_GONE_MS) > now;
}

/** @param status a server of 1.0.0 sends no `unserved` */
export function unservedIn(
  status: Partial<JobType> | undefined,
  process: ProcessOfJob | undefined,
): UnservedJobs | undefined {
  return status?.unserved?.find(
    (each) => each.processDefinitionId === process?.processDefinitionId && each.tenantId === process.tenantId,
  );
}

export function formatUnserved({ missingPermission, processDefinitionId, tenantId }: UnservedJobs): string {
  return missingPermission === null
    ? `No worker is polling for the tenant ${tenantId}.`
    : `The worker needs the permission ${missingPermission} on PROCESS_DEFINITION ${processDefinitionId}.`;
}
