/**
 * Finds job queues that have old waiting jobs and are not shrinking. A queue consists of all jobs of one type and tenant, across
 * processes, because one process's jobs may wait behind those of another. Jobs that a job policy throttles form a separate queue,
 * because other jobs overtake them. Jobs held by a hung worker also count as waiting.
 */
import type { BacklogReason } from '@grevy/protocol';
import type { JobQueue, QueueFlow } from '@grevy/read-model';
import { jobsOfHungWorkers } from '../hung-workers.js';
import type { Finding, ProblemCheck } from '../problem-check.js';
import { findingOfJobs, maxBy, searchOf, summed, sumOf } from '../summed-groups.js';

const HOUR_MS = 3_600_000;
/**
 * The shortest and longest period over which the growth of a job queue is measured. Within these limits, the period is half the
 * age of the queue's oldest job, so a slow queue is observed for longer.
 */
const PERIOD_MS = { min: 4 * 60_000, max: HOUR_MS };
/**
 * Jobs that arrive within this time count as one burst. The growth of a job queue is measured only from the end of the burst in
 * which its oldest job arrived.
 */
const BURST_MS = 60_000;
const OLD_MS = PERIOD_MS.min + BURST_MS;
/**
 * A queue counts as shrinking if this many jobs leave it for each job that joins it. The value is above 1, so that the problem of
 * a queue with a constant length does not keep appearing and disappearing.
 */
const MIN_LEFT_PER_JOINED = 1.1;
/**
 * The longest acceptable time to drain a queue: the jobs of a nightly bulk load must be done before the next load. It does not
 * apply if a job policy limits the pace.
 */
const MAX_DRAIN_MS = 24 * HOUR_MS;
/**
 * The thresholds for attributing a job queue's length to long-running jobs. The queue must drain within `maxDrainMs`. If jobs are
 * finishing, the queue's length must also be at most `roundsByChance` times the number of jobs that the workers process at once.
 */
const LONG_JOBS = { maxDrainMs: 6 * HOUR_MS, roundsByChance: 3 };

interface Queue {
  readonly oldest: JobQueue;
  readonly waiting: readonly JobQueue[];
  /**
   * The jobs that workers have activated from this queue. A job type can have two queues with the same workers: one for jobs that
   * a job policy limits, and one for the rest. If this queue has no activated jobs, this field has those of the other queue.
   */
  readonly held: readonly JobQueue[];
}

export const GROWING_BACKLOGS: ProblemCheck = {
  async find(context) {
    const { ask, findingsOf, state, nowMs } = context;
    const halted = (await state.partitions()).find(
      ({ health, hold, isPaused }) => health === 'UNHEALTHY' || hold !== undefined || isPaused,
    );
    if (halted !== undefined) throw new Error(`Partition ${halted.partitionId} is not processing.`);
    const all = await ask('job-queues', { isPeriodic: true, withPaused: true });
    const isOld = ({ holder, oldestMs }: JobQueue) => holder === null && nowMs - oldestMs > OLD_MS;
    const hung = await jobsOfHungWorkers(all, context);
    if (hung.length === 0 && !all.some(isOld)) return [];
    // Queues without a worker are left out, because the kind `unserved-jobs` reports them.
    const unserved = new Set(
      (await findingsOf('unserved-jobs')).filter(({ doubt }) => doubt === undefined).map(placeOf),
    );
    const served = all.filter((jobs) => jobs.isPaused !== 1 && !unserved.has(placeOf(jobs)));
    const queues = queuesOf(served, nowMs).filter(({ oldest }) => isOld(oldest));
    const query = {
      queues: queues.map(
        ({ oldest }) => [oldest.jobType, nowMs - periodOf(nowMs - oldest.oldestMs)] as const,
      ),
      latestSinceMs: nowMs - PERIOD_MS.min,
      minAgeMs: BURST_MS,
    };
    const flows = Map.groupBy(
      queues.length === 0 ? [] : await ask('queue-flows', query),
      ({ queue }) => queue,
    );

    const stuck = new Map<JobQueue, Pick<Finding, 'reason' | 'worker'>>();
    for (const jobs of all)
      if (jobs.holder === null && jobs.isPaused === 1) stuck.set(jobs, { reason: 'PAUSE' });
    queues.forEach((queue, index) => {
      const { tenantId, jobType, isLimited } = queue.oldest;
      const own = (flows.get(index) ?? []).filter(
        (flow) =>
          flow.tenantId === tenantId &&
          flow.isLimited === isLimited &&
          !unserved.has(placeOf({ ...flow, jobType })),
      );
      const reason = reasonOf(queue, own, nowMs);
      const worker = (reason === 'STALLED' && queue.held[0]?.holder) || undefined;
      if (reason !== undefined) for (const jobs of queue.waiting) stuck.set(jobs, { reason, worker });
    });
    for (const jobs of hung) stuck.set(jobs, { reason: 'STALLED', worker: jobs.holder || undefined });
    return summed([...stuck.keys()], ({ jobType }) => [jobType])
      .filter(({ groups }) => groups.some((jobs) => jobs.holder !== null || isOld(jobs)))
      .map((jobs) =>
        Object.assign(findingOfJobs(jobs), stuck.get(jobs.largest), {
          isPaused: stuck.get(jobs.largest)?.reason === 'PAUSE',
          // For jobs that a worker holds, the problem links to a search by element, because the search by job type finds only
          // waiting jobs.
          ...(jobs.largest.holder !== null && {
            search: searchOf({ state: 'active', at: jobs.largest.elementId }),
          }),
        }),
      );
  },
};

/** Builds a key from tenant, process and job type. Spaces are safe separators, because tenant and process IDs have none. */
function placeOf(jobs: Pick<Finding, 'tenantId' | 'processDefinitionId' | 'jobType'>): string {
  return `${jobs.tenantId} ${jobs.processDefinitionId} ${jobs.jobType}`;
}

function queuesOf(all: readonly JobQueue[], nowMs: number): readonly Queue[] {
  const byType = Map.groupBy(all, ({ tenantId, jobType }) => `${tenantId} ${jobType}`);
  return [...byType.values()].flatMap((groups) => {
    const allWaiting = groups.filter(({ holder }) => holder === null);
    const allHeld = groups.filter(({ holder, oldestMs }) => holder !== null && nowMs - oldestMs > BURST_MS);
    return [...Map.groupBy(allWaiting, ({ isLimited }) => isLimited)].map(([isLimited, waiting]) => {
      const own = allHeld.filter((jobs) => jobs.isLimited === isLimited);
      return {
        waiting,
        held: own.length > 0 ? own : allHeld,
        oldest: maxBy(waiting, ({ oldestMs }) => -oldestMs),
      };
    });
  });
}

function periodOf(ageMs: number): number {
  return Math.min(Math.max(Math.round(ageMs / 2), PERIOD_MS.min), PERIOD_MS.max);
}

/** Returns the reason for a queue's backlog, or undefined if the queue is draining. */
function reasonOf(queue: Queue, flows: readonly QueueFlow[], nowMs: number): BacklogReason | undefined {
  if (flows.every(({ hasWaited }) => hasWaited === 0)) return undefined;
  const isLimited = queue.oldest.isLimited === 1;
  const shrinkingPerMs = sumOf(
    flows,
    ({ left, joined, sinceMs }) => (left - joined * MIN_LEFT_PER_JOINED) / (nowMs - sinceMs),
  );
  if (shrinkingPerMs > (isLimited ? 0 : countOf(queue.waiting) / MAX_DRAIN_MS)) return undefined;
  const isMoving = flows.some(({ left }) => left > 0);
  if (mayBeLongJobs(queue, isMoving, nowMs)) return undefined;
  if (isMoving) return isLimited ? 'LIMIT' : 'SLOW';
  // Under a low rate limit, such as 100 jobs a day, it is normal that no job leaves the queue during the measured period.
  const waitsForRate = flows.some(({ ratePeriodMs, sinceMs }) => 2 * ratePeriodMs > nowMs - sinceMs);
  if (!waitsForRate || queue.held.some((jobs) => jobs.isLimited === 1)) return 'STALLED';
  return flows.some(({ joined }) => joined > 0) ? 'LIMIT' : undefined;
}

/**
 * Whether a backlog may simply be caused by long-running jobs, so that no problem should be reported. Such jobs make a healthy
 * worker look hung, and a short queue of them can grow by chance. The result is false if the queue would take too long to drain
 * even in the best case.
 */
function mayBeLongJobs({ waiting, held }: Queue, isMoving: boolean, nowMs: number): boolean {
  if (held.length === 0) return false;
  const rounds = Math.ceil(countOf(waiting) / countOf(held));
  if (isMoving && rounds > LONG_JOBS.roundsByChance) return false;
  const heldMs = nowMs - Math.max(...held.map(({ heldSinceMs }) => heldSinceMs ?? 0));
  return rounds * Math.max(heldMs, PERIOD_MS.min) < LONG_JOBS.maxDrainMs;
}

function countOf(groups: readonly JobQueue[]): number {
  return sumOf(groups, ({ count }) => count);
}
