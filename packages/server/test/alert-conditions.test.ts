// Which jobs count as unserved, and what the source of alerts reports when it cannot know.
import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { unservedConditions } from '../src/alerts/conditions.js';
import { ServerAlertSource } from '../src/alerts/server-alert-source.js';
import { respondToWorkerSurveys, WorkerSurvey } from '../src/cluster/worker-survey.js';
import { MAX_ALERT_GROUPS } from '../src/limits.js';

const GROUP = { tenantId: 'north', processDefinitionId: 'claim', elementId: 'pay', count: 2, oldestMs: 1 };
const JOBS = { ...GROUP, jobType: 'pay', holder: null };
const POLLING = { jobType: 'pay', worker: 'default', tenantIds: ['north'], isPolling: true };
const SILENT = { ...POLLING, isPolling: false };
const HELD = { ...JOBS, holder: 'default' };
const HELD_ORDER = { ...HELD, processDefinitionId: 'order' };
const UNSERVED = { count: 4, isUncertain: false, subject: { missingPermission: null } };
const DENIED = { ...UNSERVED, subject: { missingPermission: 'UPDATE_PROCESS_INSTANCE' } };

test.each([
  ['no worker', [], [], [UNSERVED]],
  ['a polling worker', [POLLING], [], []],
  ['a worker that has gone', [SILENT], [], [UNSERVED]],
  ['a worker of another type', [{ ...POLLING, jobType: 'ship' }], [], [UNSERVED]],
  ['a worker of another tenant', [{ ...POLLING, tenantIds: ['south'] }], [], [UNSERVED]],
  ['a busy worker without permission', [{ ...POLLING, processIds: ['order'] }], [HELD_ORDER], [DENIED]],
  ['a full worker that no gateway knows', [], [HELD], []],
  ['a worker that is full with another process', [SILENT], [HELD_ORDER], []],
  ['an unknown worker that is full with another process', [], [HELD_ORDER], [{ isUncertain: true }]],
  [
    'a busy namesake in another tenant',
    [SILENT, { ...POLLING, tenantIds: ['south'] }],
    [{ ...HELD, tenantId: 'south' }],
    [UNSERVED],
  ],
])('the jobs of two partitions with %s', (_, workers, held, expected) => {
  expect(unservedConditions([JOBS, JOBS, ...held], workers, [])).toMatchObject(expected);
});

test('a stream serves the waiting jobs that a policy limits, and no others', () => {
  const limited = { ...JOBS, isLimited: 1 };
  expect(unservedConditions([JOBS, limited, { ...limited, tenantId: 'south' }], [], [SILENT])).toMatchObject([
    { tenantId: 'north', count: 2 },
    { tenantId: 'south' },
  ]);
});

test('the workers of another gateway count until it has missed several surveys', () => {
  const subjects = new EventEmitter();
  const memberOf = (member: string) => ({
    member,
    publish: (message, subject) => subjects.emit(subject, message),
    onNotification: (listener, subject) => subjects.on(subject, listener),
  });
  const gatewayOf = (waitsUntilMs: number) => ({
    longPolling: { workers: { of: () => [{ ...SILENT, lastAskedMs: 0, waitsUntilMs }] } },
  });
  respondToWorkerSurveys(memberOf('other'), gatewayOf(Infinity));
  const survey = new WorkerSurvey(gatewayOf(0), memberOf('own'));
  expect(survey.workers(['ship'])).toEqual([]);
  expect(survey.workers(['pay'])).toEqual([SILENT, POLLING]);
  subjects.removeAllListeners('workers');
  expect(Array.from({ length: 4 }, () => survey.workers(['pay']).length)).toEqual([2, 2, 2, 1]);
});

const ROW = { ...JOBS, causeId: 'c', deadlineMs: 1 };

test.each([
  ['nothing is wrong', {}, [1, 1, 1], undefined],
  ['a partition has no leader', { partitionCount: 2 }, [1, 0, 0], 'no leader'],
  ['the read model lags', { reached: async () => false }, [1, 0, 0], 'not caught up'],
  ['a query fails', { ask: () => Promise.reject(new Error('unreachable')) }, [0, 0, 0], 'unreachable'],
  [
    'there are too many groups',
    { ask: async () => Array(MAX_ALERT_GROUPS).fill(ROW) },
    [1, 1, 1],
    'MAX_ALERT_GROUPS',
  ],
])('the readings when %s', async (_, { partitionCount = 1, ...readModel }, counts, problem) => {
  const source = new ServerAlertSource({
    readModel: { reached: async () => true, ask: async () => [ROW], ...readModel },
    logEnds: async () => ({ partitionCount, partitions: [{ partitionId: 1, position: 9 }] }),
    survey: { workers: () => [] },
    streams: [],
    clock: { now: () => 5 },
  });
  const readings = await source.conditions(['incidents', 'unserved-jobs', 'deadlines']);
  expect(readings.map(({ conditions }) => conditions.length)).toEqual(counts);
  for (const reading of readings)
    expect(reading.problem).toEqual(problem && expect.stringContaining(problem));
});
