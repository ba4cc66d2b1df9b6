// The number of incidents with the cause of a waiting reason, when each of three partitions has a read model of its own.
import { FULL_ACCESS, keyToText, NO_KEY } from '@grevy/protocol';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { beforeAll, expect, it } from 'vitest';
import { masking, mergedOf, permitted, readModelOf } from './support/stored-read-model.js';

let shards, single, processInstanceKeys, healthy;

beforeAll(() => {
  const cluster = new TestCluster(3);
  const send = (partitionId, ...command) => {
    const { record } = cluster.partition(partitionId).send(...command);
    cluster.deliver();
    return record.value;
  };
  const deploy = (name) => {
    const model = `process order\nstart: startEvent name=${name}\npay: serviceTask type=pay\nf: start -> pay`;
    const resources = [{ resourceName: 'order.bpmn', resource: Buffer.from(modelToXml(model)) }];
    send(1, 'DEPLOYMENT', 'CREATE', NO_KEY, { resources });
  };
  const start = (partitionId) => {
    const value = { bpmnProcessId: 'order', variables: '{"word":"boom"}' };
    return keyToText(
      send(partitionId, 'PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, value).processInstanceKey,
    );
  };
  const fail = (partitionId, errorMessage) => {
    const key = start(partitionId);
    const [job] = [...cluster.partition(partitionId).state.jobs.entries()].at(-1);
    send(partitionId, 'JOB', 'FAIL', job, { retries: 0, errorMessage });
    return key;
  };
  deploy('first');
  processInstanceKeys = [fail(1, 'boom'), fail(2, 'boom'), fail(3, 'boom'), fail(2, 'bang')];
  deploy('second');
  processInstanceKeys.push(fail(3, 'boom'));
  healthy = start(1);
  shards = cluster.partitions.map((partition) => readModelOf(partition));
  single = readModelOf(...cluster.partitions);
});

const firstReasons = (readModel, access = FULL_ACCESS) =>
  readModel.ask('first-waiting-reasons', { processInstanceKeys }, access);
const countsOf = (reasons) => reasons.map(({ place }) => place.reason.incidentsOfCause);

it('counts the same cause in the same version on all partitions', async () => {
  expect(countsOf(await firstReasons(mergedOf(shards)))).toEqual([3, 3, 3, 1, 1]);
});

it.each([
  ['full access', FULL_ACCESS],
  ['a mask', masking('word')],
  ['a permission for the process', permitted({ READ_PROCESS_INSTANCE: ['order'] })],
  ['a permission for another process', permitted({ READ_PROCESS_INSTANCE: ['other'] })],
])('answers like a single server to a caller with %s', async (_, access) => {
  const merged = mergedOf(shards);
  expect(await firstReasons(merged, access)).toEqual(await firstReasons(single, access));
  const query = { processInstanceKey: processInstanceKeys[1] };
  expect(await merged.ask('waiting-reasons', query, access)).toEqual(
    await single.ask('waiting-reasons', query, access),
  );
});

it('asks each partition once for a whole list, and not at all without an incident', async () => {
  const asked = [];
  const merged = mergedOf(
    shards.map((shard) => ({ ask: (name, ...rest) => (asked.push(name), shard.ask(name, ...rest)) })),
  );
  await merged.ask('waiting-reasons', { processInstanceKey: healthy }, FULL_ACCESS);
  expect(asked).toEqual(['waiting-reasons']);
  await firstReasons(merged);
  expect(asked.filter((name) => name === 'incident-causes')).toHaveLength(3);
});

it('keeps the count of the own partition while another one is down', async () => {
  const merged = mergedOf([shards[0], shards[1], { ask: () => Promise.reject(new Error('down')) }]);
  const reasons = await merged.ask(
    'waiting-reasons',
    { processInstanceKey: processInstanceKeys[0] },
    FULL_ACCESS,
  );
  expect(reasons).toMatchObject([{ reason: { incidentsOfCause: 1 } }]);
});
