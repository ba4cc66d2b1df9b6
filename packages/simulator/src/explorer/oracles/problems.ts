/**
 * Checks the list of problems: after a quiet period it must count everything that is stuck and nothing else, so a healthy run
 * lists nothing.
 */
import { type JobValue, keyToText, NO_KEY, PARKED_MS, USER_TASK_JOB_TYPE } from '@grevy/protocol';
import { rowsOf } from '../engine-rows.js';
import { type Oracle, Violation } from '../oracle.js';
import { ADMINISTRATOR, type Json, type Product } from '../product.js';
import { Directory } from './access/directory.js';
import { identitiesOf } from './searches/entities/identities.js';
import { USER_TASKS } from './searches/entities/user-tasks.js';
import { itemsOf } from './searches/entity.js';
import { History } from './searches/history.js';
import { itemIn, itemsIn, textIn } from './searches/item.js';

/**
 * How long the check lets time pass before it reads the list of problems. The manual says how long a worker may hold a job while
 * other jobs wait, and this period is longer.
 */
const QUIET_MS = 7 * 3_600_000;
/** A duration that exceeds the window over which the progress of a job queue is measured. */
const PACE_MS = 61 * 60_000;

export function problemsOracle(product: Product, random: () => number): Oracle {
  const call = (operation: string, body?: Json) =>
    product.call(ADMINISTRATOR, { api: 'rest', operation, ...(body !== undefined && { body }) });
  return {
    async conclude() {
      // This simulates workers that activate a job and then die.
      for (const { value } of waitingJobs(product).filter(() => random() < 0.3)) {
        const poll = { timeout: 2 * QUIET_MS, maxJobsToActivate: 1, requestTimeout: -1 };
        await call('POST /jobs/activation', { ...poll, type: value.type, tenantIds: [value.tenantId] });
      }
      const before = new Set(waitingJobs(product).map(({ key }) => key));
      await product.advance(QUIET_MS - PACE_MS);
      const firstRecord = product.records.length;
      await product.advance(PACE_MS);
      // Find the job queues in which a job was recently canceled, for example by a boundary timer. The server's problem list
      // counts such a queue as making progress, as the manual says.
      const shrinking = product.records
        .slice(firstRecord)
        .flatMap(({ valueType, intent, value }) =>
          valueType === 'JOB' && intent === 'CANCELED' ? queueOf(value) : [],
        );
      const list = itemIn((await call('GET /grevy/problems')).body);
      const check = (kinds: readonly string[], min: number, max = min): void => {
        const count = itemsIn(list['totals'])
          .filter(({ kind }) => kinds.includes(textIn(kind)))
          .reduce((sum, total) => sum + Number(total['count']), 0);
        if (count >= min && count <= max) return;
        const rule = `problems: ${kinds.join(' and ')} count ${count < min ? 'all that' : 'only what'} cannot go on`;
        throw new Violation(rule, `${count} instead of ${min} to ${max} in ${JSON.stringify(list)}`);
      };
      // The problem list may omit a job that has only just begun to wait, for example after a timer or a job timeout. So the
      // expected count is a range.
      const waiting = waitingJobs(product);
      check(
        ['unserved-jobs', 'growing-backlogs'],
        waiting.filter(({ key, value }) => before.has(key) && !shrinking.includes(queueOf(value))).length,
        waiting.length,
      );
      check(['incidents', 'stopped-loops'], rowsOf(product, (state) => state.incidents).length);
      check(['failing-jobs'], 0, countFailedJobs(product));
      check(['unreachable-tasks'], countUnreachableTasks(product));
      check(['stopped-schedules'], countParkedStartTimers(product));
      check(['banned-instances', 'inbound-connectors', 'server'], 0);
    },
  };
}

function queueOf({ tenantId, type }: JobValue): string {
  return `${tenantId} ${type}`;
}

function waitingJobs(product: Product) {
  return rowsOf(product, (state) => state.jobs).filter(
    ({ state, value }) => state === 'ACTIVATABLE' && value.type !== USER_TASK_JOB_TYPE,
  );
}

function countParkedStartTimers(product: Product): number {
  return rowsOf(product, (state) => state.timers.table).filter(
    ({ value }) => value.elementInstanceKey === NO_KEY && value.dueDate === PARKED_MS,
  ).length;
}

function countFailedJobs({ records }: Product): number {
  const failures = records.filter(
    ({ valueType, intent }) => valueType === 'JOB' && ['FAILED', 'TIMED_OUT'].includes(intent),
  );
  return new Set(failures.map(({ key }) => key)).size;
}

function countUnreachableTasks(product: Product): number {
  const { installation, records } = product;
  if (!installation.hasAuthorizations && !installation.hasTenants) return 0;
  const history = new History(records);
  const directory = new Directory(installation.hasTenants);
  for (const record of records)
    if (record.recordType === 'EVENT' && record.partitionId === 1) directory.apply(record);
  const users = [...history.computed(identitiesOf).entities.keys()]
    .filter((name) => name.startsWith('USER:'))
    .map((name) => directory.rightsOf(name.slice('USER:'.length)));
  const suspended = rowsOf(product, (state) => state.suspensions.table).map(({ key }) => keyToText(key));
  const namesIn = (list: Json | undefined) => (Array.isArray(list) ? list.map(textIn) : []);
  return itemsOf(USER_TASKS, history).filter((task) => {
    if (task['state'] !== 'CREATED' || suspended.includes(textIn(task['processInstanceKey']))) return false;
    const people = {
      assignee: textIn(task['assignee'] ?? ''),
      candidateUsers: namesIn(task['candidateUsers']),
      candidateGroups: namesIn(task['candidateGroups']),
    };
    if (people.assignee === '' && people.candidateUsers.length + people.candidateGroups.length === 0)
      return false;
    return !users.some(
      (user) =>
        (people.assignee === '' ? user.isNamedBy(people) : people.assignee === user.username) &&
        user.hasTenant(textIn(task['tenantId'])) &&
        (!installation.hasAuthorizations || user.onTask('READ', textIn(task['processDefinitionId']), people)),
    );
  }).length;
}
