/**
 * Finds jobs without a worker. Jobs count as served while a worker that may take them polls, has an open stream, or holds jobs of
 * their type and so may be at full capacity.
 */
import type { JobQueue } from '@grevy/read-model';
import type { SurveyedWorker } from '../../cluster/worker-survey.js';
import type { Finding, ProblemCheck } from '../problem-check.js';
import { findingOfJobs, processOf, summed } from '../summed-groups.js';

export const UNSERVED_JOBS: ProblemCheck = {
  async find({ ask, survey }) {
    const all = await ask('job-queues', { isPeriodic: true, withPaused: true });
    const queues = all.filter(({ holder, isPaused }) => holder !== null || isPaused !== 1);
    const waiting = [...Map.groupBy(queues, ({ jobType }) => jobType)].filter(([, ofType]) =>
      ofType.some(({ holder }) => holder === null),
    );
    if (waiting.length === 0) return [];
    const workersByType = Map.groupBy(
      await survey.workers(waiting.map(([jobType]) => jobType)),
      ({ jobType }) => jobType,
    );
    return waiting.flatMap(([jobType, ofType]) => unservedAmong(ofType, workersByType.get(jobType) ?? []));
  },
};

/** Returns the unserved jobs among the queues and workers of one job type. */
function unservedAmong(queues: readonly JobQueue[], known: readonly SurveyedWorker[]): readonly Finding[] {
  const byName = Map.groupBy<string | null, SurveyedWorker>(known, ({ worker }) => worker);
  const held = queues.filter(({ holder }) => holder !== null);
  // A worker's name is not enough to identify it, because workers of different tenants may share a client's default name.
  const holders = held.map(
    (jobs) => byName.get(jobs.holder)?.filter((worker) => mayTake(worker, jobs)) ?? [],
  );
  const present = [
    ...new Set([...known.filter(({ isPolling, isStream }) => isStream ?? isPolling), ...holders.flat()]),
  ];
  // The finding is uncertain if a worker has activated jobs but no gateway knows that worker's tenants and permissions. This
  // happens after a gateway restarts, until the busy worker polls again.
  const isUncertain = holders.some((candidates) => candidates.length === 0);
  const busyProcesses = new Set(held.map(processOf));
  const waiting = queues.filter((jobs) => !busyProcesses.has(processOf(jobs)));
  return summed(waiting, ({ jobType }) => [jobType]).flatMap((sum) => {
    const jobs = sum.largest;
    if (present.some((worker) => mayTake(worker, jobs))) return [];
    const isDenied = present.some(({ tenantIds }) => tenantIds.includes(jobs.tenantId));
    return {
      ...findingOfJobs(sum),
      missingPermission: isDenied ? 'UPDATE_PROCESS_INSTANCE' : undefined,
      doubt: isUncertain
        ? `A busy worker of '${jobs.jobType}' has not polled since its gateway started.`
        : undefined,
    };
  });
}

function mayTake({ tenantIds, processIds }: SurveyedWorker, jobs: JobQueue): boolean {
  return tenantIds.includes(jobs.tenantId) && processIds?.includes(jobs.processDefinitionId) !== false;
}
