// A purge deletes the state of all partitions, and nothing from before it reaches what comes after (ADR 154).
import { NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { runningPurge } from '../src/commands/purge/purge.js';

const ORDER = `process order
  start: startEvent
  pack: serviceTask type=pack
  paid: boundaryEvent attachedTo=pack onMessage=paid correlationKey="=id"
  late: boundaryEvent attachedTo=pack timeDuration=PT1H
  f1: start -> pack`;
const FOR_TESTS = { environment: { isClockAdjustable: true } };
const BOOKKEEPING = ['feature-level', 'identity-summary', 'outbox-queues', 'purges'];

const deploy = (engine) =>
  engine.deploy([{ resourceName: 'order.bpmn', resource: new TextEncoder().encode(modelToXml(ORDER)) }]);
const purge = (engine) => engine.send('PURGE', 'PURGE', NO_KEY, {});
const tablesWithData = (state) =>
  [...state.tables.dump()].flatMap(([name, rows]) =>
    rows.size === 0 || BOOKKEEPING.includes(name) ? [] : [name],
  );

it('is rejected unless the clock is controlled or the settings allow it', () => {
  expect(purge(new EngineDriver())).toMatchObject({ rejectionType: 'FORBIDDEN' });
  expect(purge(new EngineDriver({ environment: { allowsPurge: true } }))).toMatchObject({ kind: 'accepted' });
});

it('leaves no data, also after a replay, and numbers the purges', () => {
  const engine = new EngineDriver(FOR_TESTS);
  deploy(engine);
  engine.create('order', '{"id":"a"}');
  engine.send('MESSAGE', 'PUBLISH', NO_KEY, { name: 'paid', correlationKey: 'b', timeToLive: 60_000 });

  expect(purge(engine).record.value.changeId).toBe(1);

  expect(tablesWithData(engine.state)).toEqual([]);
  expect(engine.replayed().state.tables.dump()).toEqual(engine.state.tables.dump());
  engine.restart();
  expect(purge(engine).record.value.changeId).toBe(2);
  expect(deploy(engine).record.value.processesMetadata).toMatchObject([{ version: 1 }]);
});

it('gives no key twice, so a late worker does not complete a job of the next test', () => {
  const engine = new EngineDriver(FOR_TESTS);
  deploy(engine);
  engine.create('order', '{"id":"a"}');
  const [[jobKey]] = engine.state.jobs.entries();
  purge(engine);
  engine.restart();
  deploy(engine);
  engine.create('order', '{"id":"a"}');

  expect(engine.send('JOB', 'COMPLETE', jobKey, {})).toMatchObject({ rejectionType: 'NOT_FOUND' });
  expect(engine.state.jobs.size).toBe(1);
});

it('drops the follow-up commands that wait behind it, and rejects clients that wait for a result', () => {
  const engine = new EngineDriver({ ...FOR_TESTS, limits: { maxCommandsInBatch: 1 } });
  deploy(engine);
  engine.pause();
  engine.send('PROCESS_INSTANCE_CREATION', 'CREATE_WITH_AWAITING_RESULT', NO_KEY, { bpmnProcessId: 'order' });
  purge(engine);

  engine.resume();

  expect(engine.records.at(-1)).toMatchObject({ valueType: 'PURGE', intent: 'COMPLETED' });
  expect(engine.responses.at(-2)).toMatchObject({ reason: expect.stringContaining('was purged') });
  expect(tablesWithData(engine.state)).toEqual([]);
});

it('brings back the configured global listeners, and no others', () => {
  const listener = (id) => ({ id, type: id, eventTypes: ['all'] });
  const engine = new EngineDriver({
    environment: { allowsPurge: true, globalListeners: [listener('configured')] },
  });
  engine.send('GLOBAL_LISTENER', 'CREATE', NO_KEY, listener('created'));
  expect(engine.state.globalListeners.get('created')).toBeDefined();

  purge(engine);

  expect(engine.state.globalListeners.all).toMatchObject([{ id: 'configured' }]);
});

it.each([2, 3])('deletes what is still on its way between %i partitions before it responds', (count) => {
  // given instances whose message subscriptions are being opened on other partitions
  const cluster = new TestCluster(count);
  const [first] = cluster.partitions;
  deploy(first);
  cluster.deliver();
  cluster.hold();
  purge(first);
  for (const id of 'abcdef') cluster.partition(count).create('order', `{"id":"${id}"}`);
  expect(purge(first)).toMatchObject({ rejectionType: 'INVALID_STATE' });

  expect(cluster.partition(count).state.processMessageSubscriptions.table.size).toBe(6);

  cluster.release();

  expect(first.responses.at(-1).record).toMatchObject({ intent: 'COMPLETED', value: { changeId: 1 } });
  const lastPurged = cluster.journal.findLastIndex(({ intent }) => intent === 'PURGED');
  expect(cluster.journal.findIndex(({ intent }) => intent === 'COMPLETED')).toBeGreaterThan(lastPurged);
  for (const { state } of cluster.partitions) expect(tablesWithData(state)).toEqual([]);
});

it('ignores a step that arrives again after the purge', () => {
  const cluster = new TestCluster(3);
  purge(cluster.partition(1));
  cluster.deliver();
  deploy(cluster.partition(1));
  cluster.deliver();
  const second = cluster.partition(2);

  second.receive(
    second.records.filter((record) => record.valueType === 'PURGE' && record.recordType === 'COMMAND'),
  );

  expect(second.records.slice(-3).map(({ rejectionType }) => rejectionType)).toEqual(
    Array(3).fill('ALREADY_EXISTS'),
  );
  expect(second.state.processDefinitions.size).toBe(1);
});

it('names the running purge, and completes it also if its client has been lost in a failover', () => {
  const cluster = new TestCluster(2);
  const [first] = cluster.partitions;
  cluster.hold();
  purge(first);
  first.restart();
  expect(runningPurge(first.state).changeId).toBe(1);

  cluster.release();

  expect([runningPurge(first.state).changeId, first.responses]).toEqual([0, []]);
});
