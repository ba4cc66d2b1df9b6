/** What counts as one condition of each kind of alert. A condition spans all partitions and all versions of its process. */
import { createHash } from 'node:crypto';
import { lineOf } from '@grevy/api/search';
import type { AlertSubject, Condition } from '@grevy/notifications';
import type { AlertGroup, IncidentCause, JobQueue, MissedDeadline } from '@grevy/read-model';
import type { SurveyedWorker } from '../cluster/worker-survey.js';

const RUNNING = 'active,suspended';

export function incidentConditions(causes: readonly IncidentCause[]): readonly Condition[] {
  return summed(causes, ({ elementId, causeId }) => [elementId, causeId]).map((cause) => {
    const { elementId, elementName, errorType, incidentKey: key, causeId } = cause;
    const search = { state: RUNNING, blocked: elementId };
    return {
      ...conditionOf(cause, { elementId, elementName, errorType }, search),
      incident: { key, causeId },
    };
  });
}

/** A loop may be stopped at any of its elements, so the element does not tell conditions apart. */
export function loopConditions(causes: readonly IncidentCause[]): readonly Condition[] {
  return summed(causes, () => []).map((cause) => ({
    ...conditionOf(cause, {}, { state: RUNNING, error: 'Stopped a loop' }),
    incident: { key: cause.incidentKey, causeId: null },
  }));
}

export function deadlineConditions(missed: readonly MissedDeadline[], nowMs: number): readonly Condition[] {
  return summed(missed, ({ deadlineMs }) => [deadlineMs]).map((late) => {
    const search = { state: RUNNING, started: `<${new Date(nowMs - late.deadlineMs).toISOString()}` };
    return { ...conditionOf(late, { deadline: late.deadline }, search), isUncertain: late.count === 0 };
  });
}

/** Jobs are served while a worker that may take them polls, or holds jobs of their type and may therefore be full. */
export function unservedConditions(
  queues: readonly JobQueue[],
  workers: readonly SurveyedWorker[],
  streams: readonly SurveyedWorker[],
): readonly Condition[] {
  const streamsByType = groupBy(streams, ({ jobType }) => jobType);
  const workersByType = groupBy([...workers, ...streams], ({ jobType }) => jobType);
  return [...groupBy(queues, ({ jobType }) => jobType)].flatMap(([jobType, ofType]) => {
    const known = workersByType.get(jobType) ?? [];
    const byName = groupBy<SurveyedWorker, string | null>(known, ({ worker }) => worker);
    const held = ofType.filter(({ holder }) => holder !== null);
    // Clients have default names, so the workers of different tenants may share one.
    const holders = held.map(
      (jobs) => byName.get(jobs.holder)?.filter((worker) => mayTake(worker, jobs)) ?? [],
    );
    const present = [...new Set([...known.filter(({ isPolling }) => isPolling), ...holders.flat()])];
    // A gateway that has restarted does not know the tenants and permissions of a worker that has been full since.
    const isUncertain = holders.some((candidates) => candidates.length === 0);
    const busyProcesses = new Set(held.map(processOf));
    // A stream gets a job that waits already only if a policy has held the job back.
    const isStreamed = (jobs: JobQueue) =>
      jobs.isLimited === 1 && (streamsByType.get(jobType) ?? []).some((stream) => mayTake(stream, jobs));
    const waiting = ofType.filter((jobs) => !busyProcesses.has(processOf(jobs)) && !isStreamed(jobs));
    return summed(waiting, () => [jobType]).flatMap((jobs) => {
      if (present.some((worker) => mayTake(worker, jobs))) return [];
      const isDenied = present.some(({ tenantIds }) => tenantIds.includes(jobs.tenantId));
      const missingPermission = isDenied ? 'UPDATE_PROCESS_INSTANCE' : null;
      return [
        { ...conditionOf(jobs, { jobType, missingPermission }, { state: 'active', jobType }), isUncertain },
      ];
    });
  });
}

function mayTake({ tenantIds, processIds }: SurveyedWorker, jobs: JobQueue): boolean {
  return tenantIds.includes(jobs.tenantId) && processIds?.includes(jobs.processDefinitionId) !== false;
}

type Keyed<Group> = Group & Pick<Condition, 'key'>;

/** @param identityOf tells apart the conditions of one process */
function summed<Group extends AlertGroup>(
  groups: readonly Group[],
  identityOf: (group: Group) => readonly unknown[],
): readonly Keyed<Group>[] {
  const sums = new Map<string, Keyed<Group>>();
  for (const group of groups) {
    const identity = processOf(group) + JSON.stringify(identityOf(group));
    const key = createHash('sha256').update(identity).digest('base64').slice(0, 22);
    const { count = 0, oldestMs = Infinity } = sums.get(key) ?? {};
    sums.set(key, {
      ...group,
      key,
      count: count + group.count,
      oldestMs: Math.min(oldestMs, group.oldestMs),
    });
  }
  return [...sums.values()];
}

function conditionOf(
  { key, tenantId, processDefinitionId, processName, count, oldestMs }: Keyed<AlertGroup>,
  details: Partial<AlertSubject>,
  terms: Readonly<Record<string, string>>,
): Condition {
  const search = lineOf(Object.entries(terms).map(([name, value]) => ({ name, value })));
  return {
    key,
    tenantId,
    subject: { processDefinitionId, processName, ...details },
    count,
    oldestMs,
    search,
  };
}

function processOf({ tenantId, processDefinitionId }: AlertGroup): string {
  return JSON.stringify([tenantId, processDefinitionId]);
}

function groupBy<Item, Key>(
  items: readonly Item[],
  keyOf: (item: Item) => Key,
): ReadonlyMap<Key, readonly Item[]> {
  const groups = new Map<Key, Item[]>(items.map((item) => [keyOf(item), []]));
  for (const item of items) groups.get(keyOf(item))?.push(item);
  return groups;
}
