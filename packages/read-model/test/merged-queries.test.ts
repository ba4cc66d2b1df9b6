// Two brokers, each with one partition, answer a query together.
import { FULL_ACCESS, keyToText, makeKey, NO_KEY } from '@grevy/protocol';
import { batchOperationScene } from '@grevy/test-support/engine/batch-operation-scene';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { EVERYTHING, field } from '@grevy/test-support/read-model/scenario';
import { beforeAll, describe, expect, it } from 'vitest';
import { toBrokerRequest } from '../src/requests/broker-request.js';
import { executeRequest } from '../src/requests/execute-request.js';
import { lineOf } from './support/case.js';
import { masking, mergedOf, permitted, readModelOf } from './support/stored-read-model.js';

const MODEL = `process order
  start: startEvent
  pay: serviceTask type=pay
  paid: receiveTask message=paid correlationKey="=orderId"
  done: endEvent name=Done
  f1: start -> pay
  f2: pay -> paid
  f3: paid -> done`;
const FIRST_PAGE = { filter: EVERYTHING, sort: [], page: { kind: 'offset', from: 0, limit: 10 } };

let shards, merged, definition;
/** The oldest first. `completed` is on the partition that its messages are not on. */
let completed, failed, waiting, newest;

beforeAll(() => {
  const cluster = new TestCluster(2);
  const send = (partitionId, sender, ...command) => {
    cluster.advance(1_000);
    const partition = cluster.partition(partitionId);
    partition.sender = sender;
    const { record } = partition.send(...command);
    partition.sender = undefined;
    cluster.deliver();
    return record.value;
  };
  const resources = [{ resourceName: 'order.bpmn', resource: Buffer.from(modelToXml(MODEL)) }];
  const { processesMetadata } = send(1, undefined, 'DEPLOYMENT', 'CREATE', NO_KEY, { resources });
  definition = keyToText(processesMetadata[0].processDefinitionKey);
  [completed, failed, waiting, newest] = [1, 2, 1, 2].map((partitionId, n) => {
    const value = { bpmnProcessId: 'order', variables: `{"orderId":"a","iban":"DE021${n}"}` };
    const ada = { kind: 'user', name: 'ada' };
    return keyToText(
      send(partitionId, ada, 'PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, value).processInstanceKey,
    );
  });
  const firstJob = (partitionId) => [...cluster.partition(partitionId).state.jobs.entries()][0][0];
  const message = { name: 'paid', correlationKey: 'a', timeToLive: 0 };
  const publish = (kind, name) => send(2, { kind, name }, 'MESSAGE', 'PUBLISH', NO_KEY, message);
  publish('user', 'bo');
  send(1, undefined, 'JOB', 'COMPLETE', firstJob(1), {});
  publish('client', 'bank');
  send(2, undefined, 'JOB', 'FAIL', firstJob(2), { retries: 0, errorMessage: 'No account DE0211' });
  shards = cluster.partitions.map((partition) => readModelOf(partition));
  merged = mergedOf(shards);
});

const ask = (name, query, access = FULL_ACCESS) => merged.ask(name, query, access);
const keysOf = (items) => items.map(({ processInstanceKey }) => processInstanceKey);

it('is complete only since the latest time before which a broker has left out rows', async () => {
  const query = { ...FIRST_PAGE, searchDepth: 1 };
  const [merge, ...parts] = await Promise.all(
    [merged, ...shards].map((readModel) => readModel.search('audit-logs', query, FULL_ACCESS)),
  );
  const times = parts.map(({ unsearchedMs }) => unsearchedMs);
  expect(new Set(times).size).toBe(2);
  expect(merge).toMatchObject({ unsearchedMs: Math.max(...times), hasMoreTotalItems: true });
});

describe('the events of an instance', () => {
  const query = () => ({ processInstanceKey: completed, limit: 10, allSteps: false, nowMs: 2 ** 42 });
  const linesOf = ({ items }) => items.slice(1).map(lineOf);
  const OWN = ['pay was completed', 'The message paid arrived at paid', 'order ended at Done'];

  it('have the missed messages and the senders that another partition knows', async () => {
    const found = await ask('instance-events', query());
    expect(found.omissions).toEqual([]);
    expect(linesOf(found)).toEqual([
      'The message paid missed paid, sent by bo',
      OWN[0],
      `${OWN[1]}, sent by the client bank`,
      OWN[2],
    ]);
  });

  it('stay readable while that partition is down, and say so', async () => {
    const down = { ask: () => Promise.reject(new Error('down')) };
    const found = await mergedOf([shards[0], down]).ask('instance-events', query(), FULL_ACCESS);
    expect([linesOf(found), found.omissions]).toEqual([OWN, ['PARTITION_UNAVAILABLE']]);
  });

  it('give no correlation key to a caller with masks, also not through the query for missed messages', async () => {
    const { awaited } = await ask('instance-events', query());
    expect(await ask('missed-messages', awaited)).toMatchObject([{ sender: { kind: 'USER', name: 'bo' } }]);
    expect(await ask('missed-messages', awaited, masking('orderId'))).toEqual([]);
    expect((await ask('instance-events', query(), masking('orderId'))).awaited).toBeUndefined();
  });

  it('do not exist for a caller who may not read the instance', async () => {
    const access = { ...permitted({ READ_PROCESS_INSTANCE: ['other'] }), maskedVariables: ['iban'] };
    expect(await ask('instance-events', query(), access)).toBeUndefined();
  });
});

it('lists the newest requests of all partitions, or the named ones', async () => {
  const requests = async (query) => keysOf(await ask('requests', { startedBy: 'ada', limit: 3, ...query }));
  expect(await requests({})).toEqual([newest, waiting, failed]);
  expect(await requests({ processInstanceKeys: [completed, failed] })).toEqual([failed, completed]);
});

it('asks each partition about its own instances', async () => {
  const processInstanceKeys = [failed, waiting, completed];
  const reasons = await ask('first-waiting-reasons', { processInstanceKeys }, masking('iban'));
  expect(reasons).toMatchObject([
    { processInstanceKey: failed, place: { reason: { errorMessage: 'No account (hidden)' } } },
    { processInstanceKey: waiting, place: { reason: { kind: 'JOB' } }, moreReasons: 0 },
    { processInstanceKey: completed, place: null, moreReasons: 0 },
  ]);
  expect(await ask('instance-outcomes', { processInstanceKeys })).toEqual([
    { processInstanceKey: completed, outcome: 'Done' },
  ]);
  const request = { processInstanceKey: failed, elementIds: [], fetchVariables: [] };
  expect(await ask('next-step', { request, minPosition: 1 })).toMatchObject({ step: { status: 'INCIDENT' } });
});

it('gives the values of masked variables to nobody who has masks', async () => {
  const query = { processInstanceKeys: [waiting, failed], namePattern: '^iban$' };
  const found = await ask('variable-values', query);
  expect(found).toMatchObject([{ values: ['"DE0212"'] }, { values: ['"DE0211"'] }]);
  expect(await ask('variable-values', query, masking('pin'))).toEqual([]);
});

it('adds up the statistics of an element', async () => {
  const ofPay = async (of, access) =>
    (await ask('element-statistics', { of }, access)).find(({ elementId }) => elementId === 'pay');
  const counts = (active, incidents, completed) => ({ active, canceled: 0, incidents, completed });
  const among = (filter) => ({ processDefinitionKey: definition, filter });

  expect(await ofPay(among(EVERYTHING))).toMatchObject(counts(2, 1, 1));
  const isActive = { kind: 'all', filters: [field('state', 'ACTIVE')] };
  expect(await ofPay(among(isActive))).toMatchObject(counts(2, 1, 0));
  expect(await ofPay(among(field('hasIncident', false)), masking('iban'))).toMatchObject(counts(2, 0, 1));
  expect(await ofPay({ processInstanceKey: failed }, masking('iban'))).toMatchObject(counts(0, 1, 0));
  const byIban = { kind: 'variable', name: 'iban', comparison: { operator: '$like', value: '"DE*' } };
  await expect(ofPay(among(byIban), masking('iban'))).rejects.toThrow('The variable iban is masked');
});

it('counts the jobs of all partitions, and masks each error with the values of its instance', async () => {
  const period = { from: '2024-01-01T00:00:00Z', to: '2025-01-01T00:00:00Z' };
  const counted = (by, access) => ask('job-statistics', { ...period, grouping: { by } }, access);
  const lines = (await counted('type', masking('iban'))).map(({ status, count }) => `${count} ${status}`);
  expect(lines).toEqual(['1 completed', '2 created', '2 created', '1 failed']);
  expect(await counted('error')).toMatchObject([
    { errorMessage: 'No account DE0211', processInstanceKey: null },
  ]);
  expect(await counted('error', masking('iban'))).toMatchObject([
    { errorMessage: 'No account (hidden)', count: 1 },
  ]);
});

it('has the states and the searched instances of all partitions', async () => {
  const states = await ask('instance-states', { processDefinitionKey: definition, paths: [] });
  expect(keysOf(states)).toEqual([waiting, failed, newest]);
  const query = { kind: 'process-instances', filter: EVERYTHING, sort: [], text: 'DE0213', limit: 9 };
  expect(await ask('cases', { ...query, isInValues: true })).toMatchObject({
    items: [{ key: newest }],
    isComplete: true,
    searchedInstances: 4,
  });
  expect(await ask('cases', { ...query, maxSearched: 1 })).toEqual({ items: [], isComplete: false });
});

it('looks for the successor of an instance on other partitions only after its end', async () => {
  const shardsAsked = async (hasEnded) =>
    (await ask('restart-links', { processInstanceKey: failed, hasEnded })).length;
  expect([await shardsAsked(false), await shardsAsked(true)]).toEqual([1, 2]);
});

it('lists a definition once, and needs no merging with a single shard', async () => {
  expect((await merged.search('process-definitions', FIRST_PAGE, FULL_ACCESS)).totalItems).toBe(1);
  const alone = mergedOf([shards[0]]);
  const requests = await alone.ask('requests', { startedBy: 'ada', limit: 9 }, FULL_ACCESS);
  const { items } = await alone.search('jobs', FIRST_PAGE, FULL_ACCESS);
  expect(keysOf([...requests, ...items])).toEqual([waiting, completed, completed, waiting]);
});

it('has the progress of each partition, and never reaches an unknown one', async () => {
  const progress = await executeRequest(merged, { kind: 'progress' }, new AbortController().signal);
  expect(progress.map(({ partitionId }) => partitionId)).toEqual([1, 2]);
  expect([await merged.reached(2, 1, 0), await merged.reached(3, 1, 0)]).toEqual([true, false]);
  expect(await merged.find('process-instances', keyToText(makeKey(3, 1)), FULL_ACCESS)).toBeUndefined();
});

it('applies the permissions of a caller on another broker', async () => {
  const counts = async (processId) => {
    const access = permitted({ READ_PROCESS_INSTANCE: [processId] });
    const result = async (request) =>
      (await executeRequest(merged, toBrokerRequest({ ...request, access }))).result;
    const page = await result({ kind: 'search', entity: 'jobs', query: FIRST_PAGE });
    const query = { processInstanceKey: failed };
    const reasons = await result({ kind: 'ask', name: 'waiting-reasons', query });
    return [page.totalItems, reasons.length];
  };
  expect(await counts('order')).toEqual([4, 1]);
  expect(await counts('other')).toEqual([0, 0]);
});

it('shows a batch operation once, with the items of all partitions', { tags: 'long' }, async () => {
  const { cluster, start, instances, finish } = batchOperationScene(2, 2);
  start('CANCEL_PROCESS_INSTANCE', instances);
  finish();
  const both = mergedOf(cluster.partitions.map((partition) => readModelOf(partition)));
  const { items } = await both.search('batch-operations', FIRST_PAGE, FULL_ACCESS);
  expect(items).toMatchObject([{ state: 'COMPLETED', operationsTotalCount: 4, operationsCompletedCount: 4 }]);
  expect(await both.find('batch-operations', items[0].batchOperationKey, FULL_ACCESS)).toEqual(items[0]);
});
