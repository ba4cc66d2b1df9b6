// What the monitor says about a wait state, and which actions it offers there.
import { NOW } from './mock-page.js';
import { expect, it } from 'vitest';
import { messageOf } from '../src/format/reasons.js';

const PROCESS = { processDefinitionId: 'order', tenantId: 'acme' };
const AROUND = {
  process: PROCESS,
  now: NOW,
  nameOf: (id: string) => `Name of ${id}`,
  sourcesOf: (ids: string[]) => ids.map((id) => `Source of ${id}`),
  names: { user: (id: string) => id, group: (id: string) => id },
};
const after = (ms: number) => new Date(NOW + ms).toISOString();
const place = (reason: object, more = {}) => ({ elementId: 'pay', elementName: 'Pay', reason, ...more });
const wordsOf = (reason: object, around = {}, more = {}) => {
  const { state, title, short, detail, actions } = messageOf(place(reason, more), { ...AROUND, ...around });
  return [state, title, short, detail, ...actions];
};
const TASK = { kind: 'USER_TASK', assignee: 'eve', dueDate: null, candidateUsers: [], candidateGroups: [] };
const JOIN = { kind: 'JOIN', arrivedFlowIds: ['a'], missingFlowIds: ['b', 'c'] };
const CONDITION = {
  kind: 'CONDITION',
  condition: '=ok',
  targetElementId: 'pay',
  variableEvents: ['create', 'update'],
};
const STOPPED = 'Engine error: this instance has stopped';
const TIMES_OUT = 'The job times out at 14:00:00. Another worker can then activate it.';

it.each([
  [{ kind: 'FULL_MOON' }, ['wait', 'Pay is waiting: full moon', 'Waiting: full moon', '']],
  [
    { kind: 'BANNED', position: 1_200 },
    [
      'incident',
      STOPPED,
      STOPPED,
      'The error occurred at record 1,200. This instance cannot continue; cancel it and start a new one.',
    ],
  ],
  [
    { kind: 'JOB_ACTIVATED', worker: 'till', deadline: after(0) },
    ['active', 'Pay is being processed by till', 'Being processed by till', TIMES_OUT],
  ],
  [
    { kind: 'JOB_ACTIVATED', worker: '', deadline: after(0) },
    ['active', 'Pay is being processed by a worker', 'Being processed by a worker', TIMES_OUT],
  ],
  [TASK, ['active', 'Pay is waiting for a user', 'Waiting for eve', 'Assigned to eve.', 'complete-task']],
  [
    CONDITION,
    [
      'active',
      'Name of pay is waiting for a condition',
      'Waiting for condition =ok',
      '=ok is evaluated whenever one of its variables is created or updated.',
      'set-variables',
    ],
  ],
  [
    { kind: 'AD_HOC_ACTIVATION' },
    [
      'idle',
      'Pay is waiting for an element to be activated',
      'Waiting for an element to be activated',
      'This ad-hoc sub-process has no active elements.',
      'activate',
    ],
  ],
  [
    { kind: 'COMPENSATION' },
    [
      'wait',
      'Pay is waiting for its compensation handlers',
      'Waiting for compensation handlers',
      'It continues when all of them have completed.',
    ],
  ],
])('describes %j', (reason, words) => {
  expect(wordsOf(reason)).toEqual(words);
});

it('tells a deadlock from a join that can go on', () => {
  expect(
    messageOf(place({ ...JOIN, deadlock: { unreachableFlowIds: ['c'], repair: 'Move it.' } }), AROUND),
  ).toEqual({
    ...{ state: 'idle', title: 'Pay is deadlocked', short: 'Deadlocked', outlook: 'Move it.', actions: [] },
    detail: 'No token can arrive any more from: Source of c.',
  });
  expect(
    ['PARALLEL_GATEWAY', 'INCLUSIVE_GATEWAY'].map((elementType) => wordsOf(JOIN, {}, { elementType })[3]),
  ).toEqual([
    'Waiting for: Source of b, Source of c.',
    'Waiting for the branches that can still arrive from: Source of b, Source of c.',
  ]);
});

it('says that nobody sees a task, but not about a task of a called process with the same ID', () => {
  const problem = {
    ...PROCESS,
    kind: 'unreachable-tasks',
    elementId: 'pay',
    assignee: 'eve',
    errorMessage: 'Eve has left.',
  };
  const around = { problems: [problem] };
  expect(wordsOf(TASK, around)).toEqual([
    'idle',
    'Nobody sees Pay',
    'Nobody sees this task',
    expect.stringContaining('Eve has left.'),
    'complete-task',
  ]);
  expect(wordsOf({ kind: 'CALLED_PROCESS', waitsFor: { place: place(TASK) } }, around).slice(2)).toEqual([
    'Pay: Waiting for eve',
    'Pay: Waiting for eve.',
  ]);
});

it.each([
  [CONDITION, 'Pay is waiting for a condition.'],
  [{ ...CONDITION, targetElementId: 'late' }, 'late is waiting for a condition.'],
])('takes no name from the model of the caller for %j', (reason, detail) => {
  expect(wordsOf({ kind: 'CALLED_PROCESS', waitsFor: { place: place(reason) } })[3]).toBe(detail);
});

it.each([
  ['till', 0, 'No worker is polling for the tenant acme.'],
  ['till', -120_000, 'The last worker, till, stopped polling at 13:58:00.'],
  ['', -120_000, 'The last worker stopped polling at 13:58:00.'],
])('says of an unserved job what the worker "%s" did %i ms ago', (name, ms, detail) => {
  const workers = [{ name, lastAskedDate: after(ms), waitsUntilDate: after(ms) }];
  const around = {
    jobTypes: [{ type: 'pay', workers }],
    problems: [{ ...PROCESS, kind: 'unserved-jobs', jobType: 'pay' }],
  };
  expect(wordsOf({ kind: 'JOB', jobType: 'pay', failures: 0, errorMessage: '' }, around)[3]).toBe(detail);
});

it('cites the policy that sets the delay of a retry', () => {
  const backoff = { initialDelayMs: 1_000, factor: 2, maxDelayMs: 60_000 };
  const policies = [{ jobType: 'pay', processDefinitionId: null, backoff }];
  expect(wordsOf({ kind: 'JOB_BACKOFF', retryDate: after(0), failures: 1, retries: 2, policies })[3]).toBe(
    'Failed once, 2 retries left. The job policy ‘pay’ (backoff 1s × 2 up to 1m) sets the delay, unless the worker has named one.',
  );
});
