/**
 * Lists the job types with their open jobs and the workers that poll for them. A worker is counted only for jobs that it is
 * permitted to activate.
 */
import type { JobType, JobTypeStatus } from '@grevy/api';
import { isThere } from '@grevy/api/worker-presence';
import type { SeenWorker } from '@grevy/gateway';
import { hasAccessToTenant } from '@grevy/protocol';
import { jobTypesWithBacklog, type WaitingJobs } from '@grevy/read-model';
import { distance } from 'fastest-levenshtein';
import type { Call } from './call.js';

/** The largest edit distance that still counts as a typo. */
const MAX_TYPO_LETTERS = 2;

type Reach = Pick<SeenWorker, 'tenantIds' | 'processIds'>;

export async function jobTypesWithWorkers(call: Call): Promise<readonly JobType[]> {
  const { gateway, runtime } = call.services;
  const seen = gateway.longPolling.workers.of(call.access);
  const polls = seen.filter((each) => isThere(workerOf(each), runtime.now()));
  const streams = gateway.jobStreams
    .all()
    .map(({ spec }) => spec)
    .filter(({ tenantIds }) => tenantIds.some((id) => hasAccessToTenant(call.access, id)));
  const restrictedTypes = [...polls, ...streams]
    .filter(({ processIds }) => processIds !== undefined || gateway.settings.multiTenancyEnabled)
    .map(({ jobType }) => jobType);
  const query = { typesByProcess: [...new Set(restrictedTypes)] };
  const items = await jobTypesWithBacklog(await call.readModel(), query, call.access, runtime.now());
  const workersOf = (type: string) => seen.filter(({ jobType }) => jobType === type).map(workerOf);
  return items.map(({ byProcess = [], ...item }) => {
    const similarType = similarTo(item.type, askedInsteadOf(item, seen)) ?? null;
    const hasType = ({ jobType }: Pick<SeenWorker, 'jobType'>) => jobType === item.type;
    return {
      ...item,
      workers: workersOf(item.type),
      streams: streams.filter(hasType).length,
      similarType,
      similarWorkers: similarType === null ? 0 : workersOf(similarType).length,
      unserved: unservedAmong(byProcess, [...polls, ...streams].filter(hasType)),
    };
  });
}

export function unservedAmong(
  waiting: readonly WaitingJobs[],
  workers: readonly Reach[],
): JobType['unserved'] {
  return waiting.flatMap((jobs) => {
    const hasTenant = ({ tenantIds }: Reach) => tenantIds.includes(jobs.tenantId);
    const isPermitted = ({ processIds }: Reach) => processIds?.includes(jobs.processDefinitionId) !== false;
    if (workers.filter(hasTenant).some(isPermitted)) return [];
    const isDenied = workers.some(hasTenant);
    return [{ ...jobs, missingPermission: isDenied ? 'UPDATE_PROCESS_INSTANCE' : null }];
  });
}

function workerOf({ worker, lastAskedMs, waitsUntilMs }: SeenWorker): JobType['workers'][number] {
  return {
    name: worker,
    lastAskedDate: new Date(lastAskedMs).toISOString(),
    waitsUntilDate: new Date(waitsUntilMs).toISOString(),
  };
}

/**
 * Returns the other job types that workers have polled for since the last poll for this type. One of them may be a misspelling of
 * this type. The list is empty while workers still take jobs of this type.
 */
export function askedInsteadOf(
  { type, activated, oldestWaitingDate }: JobTypeStatus,
  seen: readonly SeenWorker[],
): readonly string[] {
  const lastMs = seen.findLast(({ jobType }) => jobType === type)?.lastAskedMs;
  const isLeftWaiting = activated === 0 && Date.parse(oldestWaitingDate ?? '') > (lastMs ?? 0);
  if (lastMs !== undefined && !isLeftWaiting) return [];
  const later = seen.filter(({ jobType, lastAskedMs }) => jobType !== type && lastAskedMs >= (lastMs ?? 0));
  return [...new Set(later.map(({ jobType }) => jobType))];
}

/** Returns a job type that differs from the given one by at most two letters, if there is one. */
function similarTo(type: string, others: readonly string[]): string | undefined {
  return others.find((each) => distance(each, type) <= Math.min(MAX_TYPO_LETTERS, type.length / 4));
}
