/** Checks the statistics of the jobs that were created in a period (docs/reference/rest.md, "Statistics"). */
import { jobPolicyResult } from '@grevy/api';
import { jobPolicyId, keyToText } from '@grevy/protocol';
import { rowsOf } from '../../../engine-rows.js';
import { JOBS, jobLifeCycles } from '../entities/jobs.js';
import { PROCESS_INSTANCES } from '../entities/process-instances.js';
import { itemsOf } from '../entity.js';
import {
  type Check,
  expectCounts,
  expectFields,
  type Inspection,
  pick,
  read,
  readItems,
} from '../inspection.js';
import {
  countDistinct,
  dateOf,
  type Group,
  groupsOf,
  type Item,
  itemIn,
  itemsIn,
  textIn,
  withFields,
} from '../item.js';
import { checkSearch } from '../search-check.js';
import { MINUTE_MS } from './periods.js';

const STATUS_OF: Readonly<Record<string, string>> = {
  CREATED: 'created',
  COMPLETED: 'completed',
  FAILED: 'failed',
  ERROR_THROWN: 'failed',
};

/** Chooses a random period and job type, and returns the counted events of the jobs that were created in that period. */
function drawSelection(inspection: Inspection) {
  const { history, product } = inspection;
  const jobs = itemsOf(JOBS, history);
  const bound = (widest: number) =>
    textIn(
      (inspection.random() < 0.3 ? pick(jobs, inspection)?.['creationTime'] : undefined) ?? dateOf(widest),
    );
  const [from = '', to = ''] = [bound(0), bound(product.nowMs + MINUTE_MS)].sort();
  const events = jobLifeCycles(history).flatMap((lifeCycle) => {
    const created = dateOf(lifeCycle[0].timestamp) ?? '';
    if (created < from || created >= to) return [];
    const job = jobs.find(({ jobKey }) => jobKey === keyToText(lifeCycle[0].key));
    return lifeCycle.flatMap(({ intent, value, timestamp }): readonly Item[] => {
      const status = STATUS_OF[intent];
      if (status === undefined) return [];
      const item = {
        status,
        timestamp,
        jobType: value.type,
        time: dateOf(Math.floor(lifeCycle[0].timestamp / MINUTE_MS) * MINUTE_MS),
        // A job has no worker when it is created. The statistics count its creation for the last worker that activated it.
        worker: intent === 'CREATED' ? (job?.['worker'] ?? '') : value.worker,
        errorCode: intent === 'ERROR_THROWN' ? value.errorCode : '',
        errorMessage: value.errorMessage,
      };
      return [item];
    });
  });
  const jobType = textIn(pick(jobs, inspection)?.['type'] ?? 'unknown');
  return {
    period: { from, to },
    jobType,
    events,
    ofType: events.filter((each) => each['jobType'] === jobType),
  };
}

function metricsOf(events: readonly Item[]): Item {
  const metric = (wanted: string) => {
    const times = events.filter(({ status }) => status === wanted).map(({ timestamp }) => Number(timestamp));
    return { count: times.length, lastUpdatedAt: times.length > 0 ? dateOf(Math.max(...times)) : null };
  };
  const workers = countDistinct(events.filter(hasWorker), 'worker');
  return { created: metric('created'), completed: metric('completed'), failed: metric('failed'), workers };
}

function hasWorker({ worker }: Item): boolean {
  return worker !== '';
}

export const allJobs: Check = async (operation, inspection) => {
  const { period, jobType, events, ofType } = drawSelection(inspection);
  const hasType = inspection.random() < 0.5;
  const query = { operation, query: { ...period, ...(hasType && { jobType }) } };
  const expected = { ...metricsOf(hasType ? ofType : events), isIncomplete: false };
  expectFields(query, itemIn(await read(query, inspection)), expected);
};

/** Returns the check of a job statistic that groups the events by the fields in `id`. */
function jobsBy(id: Group<string>, isCounted: (event: Item) => boolean = () => true): Check {
  return (operation, inspection) => {
    const { period, jobType, events, ofType } = drawSelection(inspection);
    const isByType = id[0] === 'jobType';
    const items = groupsOf((isByType ? events : ofType).filter(isCounted), (event) =>
      withFields(event, id),
    ).map((group) => ({ ...group[0], ...metricsOf(group) }));
    const requiredFilter = isByType ? period : { ...period, jobType };
    return checkSearch({ operation, requiredFilter, items, rules: { id } }, inspection);
  };
}

export const jobsByType = jobsBy(['jobType']);
export const jobsByWorker = jobsBy(['worker'], hasWorker);
export const jobsByMinute = jobsBy(['time']);
export const jobsByError = jobsBy(
  ['errorCode', 'errorMessage'],
  ({ status, errorCode, errorMessage }) => status === 'failed' && (errorCode !== '' || errorMessage !== ''),
);

/** Checks the counts of open jobs by type. The fields about polling workers are not checked, because no record shows them. */
export const openJobsByType: Check = async (operation, inspection) => {
  const suspended = itemsOf(PROCESS_INSTANCES, inspection.history).filter(
    ({ state }) => state === 'SUSPENDED',
  );
  const terminating = rowsOf(inspection.product, (state) => state.elementInstances)
    .filter(({ state }) => state === 'ELEMENT_TERMINATING')
    .map(({ key }) => keyToText(key));
  const isOfCancellation = (job: Item) =>
    ['processInstanceKey', 'elementInstanceKey'].every((field) => terminating.includes(textIn(job[field])));
  const isHeld = (job: Item) =>
    job['phase'] === 'WAITING' &&
    !isOfCancellation(job) &&
    suspended.some(({ processInstanceKey }) => processInstanceKey === job['processInstanceKey']);
  const open = itemsOf(JOBS, inspection.history).filter((job) => job['phase'] !== 'ENDED' && !isHeld(job));
  const expected = groupsOf(open, ({ type }) => type).map((jobs) => {
    const count = (wanted: string) => jobs.filter(({ phase }) => phase === wanted).length;
    return { ...jobs[0], waiting: count('WAITING'), activated: count('ACTIVATED'), failed: count('BLOCKED') };
  });
  const actual = await readItems({ operation }, inspection);
  expectCounts({ operation }, actual, expected, ['type'], ['waiting', 'activated', 'failed']);
};

/** Checks the number of active jobs of each worker. Idle workers are not checked, because no record shows them. */
export const activeJobsByWorker: Check = async (operation, inspection) => {
  const active = itemsOf(JOBS, inspection.history).filter(({ phase }) => phase === 'ACTIVATED');
  const expected = groupsOf(active, (job) => withFields(job, ['type', 'worker'])).map((jobs) => ({
    ...jobs[0],
    name: jobs[0]['worker'] ?? null,
    activeJobs: jobs.length,
  }));
  const actual = (await readItems({ operation }, inspection)).flatMap(({ type = null, workers }) =>
    itemsIn(workers).map((worker): Item => ({ ...worker, type })),
  );
  const busy = actual.filter(({ activeJobs }) => Number(activeJobs) > 0);
  expectCounts({ operation }, busy, expected, ['type', 'name'], ['activeJobs']);
};

export const jobPolicies: Check = async (operation, inspection) => {
  const policies = new Map<string, Item>();
  for (const event of inspection.history.events) {
    if (event.valueType !== 'JOB_POLICY' || event.partitionId !== 1) continue;
    if (event.intent === 'DELETED') policies.delete(jobPolicyId(event.value));
    else if (event.intent !== 'CONFIGURED')
      policies.set(jobPolicyId(event.value), { ...jobPolicyResult(event.value) });
  }
  const scope = ['tenantId', 'jobType', 'processDefinitionId', 'elementId'];
  const actual = await readItems({ operation }, inspection);
  expectCounts({ operation }, actual, [...policies.values()], scope, [
    'paused',
    'maxActive',
    'maxTimeouts',
    'rate',
    'backoff',
  ]);
};
