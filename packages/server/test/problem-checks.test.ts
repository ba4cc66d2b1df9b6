// Which jobs count as unserved, and which kinds of problems are unchecked when the server cannot know.
import { EventEmitter } from 'node:events';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { filterOf, INSTANCE_TERMS } from '@grevy/api/search';
import { FULL_ACCESS, keyFromText } from '@grevy/protocol';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { runQuery } from '../../read-model/src/queries/run-query.js';
import { WorkerSurvey } from '../src/cluster/worker-survey.js';
import { MAX_PROBLEM_GROUPS, WORKER_SURVEY } from '../src/limits.js';
import { checkProblems } from '../src/problems/check-problems.js';
import { INCIDENTS } from '../src/problems/kinds/incidents.js';
import { STOPPED_LOOPS } from '../src/problems/kinds/stopped-loops.js';
import { UNSERVED_JOBS } from '../src/problems/kinds/unserved-jobs.js';

const GROUP = { tenantId: 'north', processDefinitionId: 'claim', elementId: 'pay', count: 2, oldestMs: 1 };
const JOBS = { ...GROUP, jobType: 'pay', holder: null };
const POLLING = { jobType: 'pay', worker: 'default', tenantIds: ['north'], isPolling: true };
const SILENT = { ...POLLING, isPolling: false };
const HELD = { ...JOBS, holder: 'default' };
const HELD_ORDER = { ...HELD, processDefinitionId: 'order' };
const STREAM = { ...SILENT, isStream: true };
const UNSERVED = { count: 4, doubt: undefined, missingPermission: undefined };
const DENIED = { ...UNSERVED, missingPermission: 'UPDATE_PROCESS_INSTANCE' };

const unserved = (queues, workers) =>
  UNSERVED_JOBS.find({ ask: async () => queues, survey: { workers: async () => workers } });

test.each([
  ['no worker', [], [], [UNSERVED]],
  ['a polling worker', [POLLING], [], []],
  ['a worker that has gone', [SILENT], [], [UNSERVED]],
  ['a worker of another type', [{ ...POLLING, jobType: 'ship' }], [], [UNSERVED]],
  ['a worker of another tenant', [{ ...POLLING, tenantIds: ['south'] }], [], [UNSERVED]],
  ['a busy worker without permission', [{ ...POLLING, processIds: ['order'] }], [HELD_ORDER], [DENIED]],
  ['a stream', [STREAM], [], []],
  ['a stream of another tenant', [{ ...STREAM, tenantIds: ['south'] }], [], [UNSERVED]],
  ['a stream without permission', [{ ...STREAM, processIds: ['order'] }], [], [DENIED]],
  ['a full worker that no gateway knows', [], [HELD], []],
  ['a worker that is full with another process', [SILENT], [HELD_ORDER], []],
  ['an unknown worker that is full with another process', [], [HELD_ORDER], [{ doubt: expect.any(String) }]],
  [
    'a busy namesake in another tenant',
    [SILENT, { ...POLLING, tenantIds: ['south'] }],
    [{ ...HELD, tenantId: 'south' }],
    [UNSERVED],
  ],
])('the jobs of two partitions with %s', async (_, workers, held, expected) => {
  expect(await unserved([JOBS, JOBS, ...held], workers)).toMatchObject(expected);
});

test.each([
  ['incidents', INCIDENTS],
  ['stopped loops', STOPPED_LOOPS],
])('the %s of three partitions name the newest incident', async (_, check) => {
  const loop = { ...GROUP, errorType: 'UNKNOWN', causeBeginning: 'Stopped a loop' };
  const causes = [
    { ...loop, incidentKey: '2', newestMs: 5 },
    { ...loop, incidentKey: '1', newestMs: 9 },
    { ...loop, incidentKey: '3', newestMs: 7, count: 10 },
  ];
  expect(await check.find({ ask: async () => causes, kinds: [] })).toMatchObject([{ incidentKey: '1' }]);
});

test('the workers of another gateway count from the first survey until that gateway has been silent for a while', async () => {
  const runtime = new VirtualRuntime({ startMs: 1_000_000 });
  const subjects = new EventEmitter();
  const memberOf = (member: string) => ({
    member,
    publish: (message, subject) => runtime.after(1, () => subjects.emit(subject, message)),
    onNotification: (listener, subject) => subjects.on(subject, listener),
  });
  const gatewayOf = (waitsUntilMs: number) => ({
    jobStreams: { all: () => [] },
    longPolling: { workers: { of: () => [{ ...SILENT, lastAskedMs: 0, waitsUntilMs }] } },
  });
  new WorkerSurvey({ cluster: memberOf('other'), gateway: gatewayOf(Infinity), runtime });
  const survey = new WorkerSurvey({ cluster: memberOf('own'), gateway: gatewayOf(0), runtime });
  const workers = (jobType?: string, afterMs = 0) => {
    runtime.advance(afterMs);
    const found = survey.workers(jobType && [jobType]);
    runtime.advance(WORKER_SURVEY.waitMs);
    return found;
  };
  expect(await workers('ship')).toEqual([]);
  expect(await workers()).toEqual([SILENT, POLLING]);
  expect(await workers('pay')).toEqual([SILENT, POLLING]);
  subjects.removeAllListeners('workers');
  expect(await workers('pay', 30_000)).toEqual([SILENT, POLLING]);
  expect(await workers('pay', 30_000)).toEqual([SILENT]);
});

const ROW = { ...JOBS, causeId: 'c', newestMs: 1, deadlineMs: 1 };

const sourcesWith = ({ partitionsCount = 1, health, ...readModel }) => ({
  readModel: { reached: async () => true, ask: async () => [ROW], ...readModel },
  bus: { topology: () => ({ partitionsCount }) },
  state: { partitions: async () => [{ partitionId: 1, position: 9, health }] },
  survey: { workers: async () => [] },
  clock: { now: () => 5 },
});

test.each([
  ['nothing is wrong', {}, [1, 1, 1], undefined],
  ['a partition has no leader', { partitionsCount: 2 }, [1, 0, 0], 'no leader'],
  ['a partition is dead', { health: 'DEAD' }, [1, 0, 0], 'no leader'],
  ['the read model lags', { reached: async () => false }, [1, 0, 0], 'not caught up'],
  ['a query fails', { ask: () => Promise.reject(new Error('unreachable')) }, [0, 0, 0], 'unreachable'],
  [
    'there are too many groups',
    { ask: async () => Array(MAX_PROBLEM_GROUPS).fill(ROW) },
    [1, 1, 1],
    'MAX_PROBLEM_GROUPS',
  ],
])('the findings when %s', async (_, fault, counts, reason) => {
  const kinds = await checkProblems(sourcesWith(fault), ['incidents', 'unserved-jobs', 'deadlines']);
  expect(kinds.map(({ findings }) => findings.length)).toEqual(counts);
  for (const { unchecked } of kinds) expect(unchecked).toEqual(reason && expect.stringContaining(reason));
});

test('instances that an error of the engine has stopped are listed with a search that finds them', async () => {
  const scenario = new Scenario();
  scenario.deploy('process order\n  start: startEvent\n  pay: serviceTask type=charge\n  f: start -> pay');
  for (let count = 0; count < 3; count++) scenario.create('order');
  scenario.catchUp();
  const { database } = scenario;
  database.exec("INSERT INTO bannedInstances SELECT key, 1, 'Boom' FROM processInstances LIMIT 2");
  const ask = async (name, query) => runQuery(database, name, query, FULL_ACCESS);
  const [{ findings }] = await checkProblems(sourcesWith({ ask }), ['banned-instances']);
  expect(findings).toMatchObject([{ processDefinitionId: 'order', count: 2 }]);
  expect(filterOf([findings[0].search], INSTANCE_TERMS).processInstanceKey.$in).toHaveLength(2);
});

test('a schedule is listed from the failure of its cycle until that is corrected', async () => {
  const scenario = new Scenario();
  const setCycle = (intent, cycle) =>
    scenario.engine.send('CLUSTER_VARIABLE', intent, -1, { name: 'CYCLE', value: JSON.stringify(cycle) });
  const ask = async (name, query) => runQuery(scenario.database, name, query, FULL_ACCESS);
  const listed = async () => {
    scenario.catchUp();
    const [{ findings, unchecked }] = await checkProblems(sourcesWith({ ask }), ['stopped-schedules']);
    return unchecked ?? findings;
  };
  setCycle('CREATE', 'R/PT1H');
  scenario.deploy('process report\n  nightly: startEvent timeCycle="=camunda.vars.env.CYCLE"');
  setCycle('UPDATE', 'hourly');
  expect(await listed()).toEqual([]);
  scenario.engine.advance(3_600_000);
  expect(await listed()).toMatchObject([{ processDefinitionId: 'report', elementId: 'nightly' }]);
  setCycle('UPDATE', 'R/PT1H');
  expect(await listed()).toEqual([]);
});

test('the jobs of a suspended instance wait for no worker, except the listeners of its cancellation', async () => {
  const scenario = new Scenario();
  scenario.deploy(`process order
    start: startEvent
    pay: serviceTask type=charge
    review: userTask native=true taskListeners=canceling:notify
    f: start -> review
    g: start -> pay`);
  const key = keyFromText(scenario.create('order'));
  const ask = async (name, query) => runQuery(scenario.database, name, query, FULL_ACCESS);
  scenario.catchUp();
  const unservedAfter = async (valueType, intent) => {
    const known = scenario.engine.records.length;
    scenario.engine.send(valueType, intent, key, { processInstanceKey: key });
    scenario.catchUp(scenario.engine.records.slice(known));
    const [{ findings }] = await checkProblems(sourcesWith({ ask }), ['unserved-jobs']);
    const types = findings.map(({ jobType }) => jobType);
    expect((await ask('job-types', {})).map(({ type }) => type)).toEqual(types);
    return types;
  };
  expect(await unservedAfter('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND')).toEqual([]);
  expect(await unservedAfter('PROCESS_INSTANCE', 'CANCEL')).toEqual(['notify']);
});
