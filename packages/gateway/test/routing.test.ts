/** Which partition a command goes to, and when it is sent again. */
import { VALUE_TYPES, makeKey } from '@grevy/protocol';
import { status } from '@grpc/grpc-js';
import { describe, expect, test } from 'vitest';
import { created, failure, jobAnswer, rejection } from './answers.js';
import { givenGateway } from '@grevy/test-support/gateway/gateway-client';
import { until } from '@grevy/test-support/waiting/until';
import { ScriptedBus, topologyOf } from '@grevy/test-support/gateway/scripted-bus';

const CREATE = { bpmnProcessId: 'order', version: -1 };
const COMPLETE = { jobKey: '2251799813685250' };
const ACCEPTED = jobAnswer(makeKey(1, 2));
const PUBLISHED = {
  kind: 'accepted' as const,
  record: { valueType: 'MESSAGE', intent: 'PUBLISHED', key: makeKey(1, 2), value: {} },
};
const SIGNALLED = {
  kind: 'accepted' as const,
  record: {
    valueType: 'SIGNAL' as const,
    intent: 'BROADCASTED' as const,
    key: makeKey(1, 2),
    value: VALUE_TYPES.SIGNAL.value.create({ signalName: 's' }),
  },
};

describe('after partitions were added', () => {
  const routing = { version: 2, requestPartitionCount: 2, messagePartitionCount: 1 };

  test('instances and signals go only to partitions that have the definitions', async () => {
    const { bus, client } = await givenGateway();
    bus.setTopology({ ...topologyOf(3), routing });
    bus.script = ({ valueType }) => (valueType === 'SIGNAL' ? SIGNALLED : created());

    for (let call = 0; call < 3; call++) await client.call('CreateProcessInstance', CREATE);
    for (let call = 0; call < 3; call++) await client.call('BroadcastSignal', { signalName: 's' });

    expect(bus.commands.map(({ partitionId }) => partitionId)).toEqual([1, 2, 1, 1, 2, 1]);
  });

  test('messages stay on the partitions of the first start, and keys reach all', async () => {
    const { bus, client } = await givenGateway();
    bus.setTopology({ ...topologyOf(3), routing });

    for (const correlationKey of ['a', 'b', 'c']) {
      await client.call('PublishMessage', { name: 'paid', correlationKey }).catch(() => undefined);
    }
    await client.call('CompleteJob', { jobKey: String(3n * 2n ** 51n + 1n) }).catch(() => undefined);

    expect(bus.commands.map(({ partitionId }) => partitionId)).toEqual([1, 1, 1, 3]);
  });
});

describe('creating process instances', () => {
  test('takes the partitions in turn', async () => {
    const { bus, client } = await givenGateway();
    bus.setTopology(topologyOf(3));
    bus.script = () => created();

    for (let call = 0; call < 4; call++) await client.call('CreateProcessInstance', CREATE);

    expect(bus.commands.map(({ partitionId }) => partitionId)).toEqual([1, 2, 3, 1]);
  });

  test('skips partitions without a leader', async () => {
    const { bus, client } = await givenGateway();
    bus.setTopology(topologyOf(3, (partitionId) => partitionId !== 2));
    bus.script = () => created();

    for (let call = 0; call < 3; call++) await client.call('CreateProcessInstance', CREATE);

    expect(bus.commands.map(({ partitionId }) => partitionId)).toEqual([1, 3, 1]);
  });

  test.each([
    { unhealthy: [2], asked: [1, 3, 1] },
    { unhealthy: [1, 2, 3], asked: [1, 2, 3] },
  ])('asks partitions $asked while $unhealthy are unhealthy', async ({ unhealthy, asked }) => {
    const { bus, client } = await givenGateway();
    bus.setTopology(topologyOf(3, () => true, unhealthy));
    bus.script = () => created();

    for (let call = 0; call < 3; call++) await client.call('CreateProcessInstance', CREATE);

    expect(bus.commands.map(({ partitionId }) => partitionId)).toEqual(asked);
  });

  test.each(['RESOURCE_EXHAUSTED', 'NOT_SENT', 'PARTITION_LEADER_MISMATCH'] as const)(
    'goes on to the next partition after %s, around the end',
    async (code) => {
      const { bus, client } = await givenGateway();
      bus.setTopology(topologyOf(3));
      bus.script = ({ partitionId }) => (partitionId === 1 ? created() : failure(code, 'not here'));

      await client.call('CreateProcessInstance', CREATE);
      await client.call('CreateProcessInstance', CREATE);

      expect(bus.commands.map(({ partitionId }) => partitionId)).toEqual([1, 2, 3, 1]);
    },
  );

  test.each([
    failure('TIMEOUT', 'Request timed out after PT15S'),
    failure('INTERNAL_ERROR', 'broken'),
    rejection('CREATE', 'NOT_FOUND', 'none'),
  ])('is not tried elsewhere after another outcome: %o', async (outcome) => {
    const { bus, client } = await givenGateway();
    bus.setTopology(topologyOf(3));
    bus.script = () => outcome;

    await client.failure('CreateProcessInstance', CREATE);

    expect(bus.commands).toHaveLength(1);
  });

  test('goes to the first partition when another one does not know the process yet', async () => {
    const { bus, client } = await givenGateway();
    bus.setTopology(topologyOf(2));
    bus.script = ({ partitionId }) =>
      partitionId === 1 ? created() : rejection('CREATE', 'NOT_FOUND', 'none');

    await client.call('CreateProcessInstance', CREATE);
    await client.call('CreateProcessInstance', CREATE);

    expect(bus.commands.map(({ partitionId }) => partitionId)).toEqual([1, 2, 1]);
  });

  test('with a business id stays on the partition of its hash while that is busy or lacks the process', async () => {
    const { bus, client } = await givenGateway();
    bus.setTopology(topologyOf(3));
    const outcomes = [
      rejection('CREATE', 'NOT_FOUND', 'none'),
      failure('NOT_SENT', 'no leader'),
      failure('RESOURCE_EXHAUSTED', 'busy'),
    ];
    bus.script = () => outcomes.shift() ?? created();

    await client.call('CreateProcessInstance', { ...CREATE, businessId: 'a' });

    expect(bus.commands.map(({ partitionId }) => partitionId)).toEqual([2, 2, 2, 2]);
  });

  test('waits for a leader when no partition has one', async () => {
    const { bus, client } = await givenGateway();
    bus.setTopology(topologyOf(2, () => false));
    bus.script = () => created();

    const creation = client.call('CreateProcessInstance', CREATE);
    setTimeout(() => bus.setTopology(topologyOf(2, (partitionId) => partitionId === 2)), 50);
    await creation;

    expect(bus.commands.map(({ partitionId }) => partitionId)).toEqual([2]);
  });

  test('without a known cluster, or without any leader in time', async () => {
    const { bus, client } = await givenGateway({ settings: { requestTimeoutMs: 50 } });

    bus.setTopology(undefined);
    const unknown = await client.failure('CreateProcessInstance', CREATE);
    bus.setTopology(topologyOf(2, () => false));
    const leaderless = await client.failure('CreateProcessInstance', CREATE);

    expect(unknown.code).toBe(status.UNAVAILABLE);
    expect(unknown.details).toBe(
      'Expected to send the request to a partition in the topology, but gateway does not know broker topology. Please try again later. If the error persists contact your zeebe operator.',
    );
    expect(leaderless.code).toBe(status.RESOURCE_EXHAUSTED);
  });
});

describe('signals and decisions', () => {
  test('share a turn of their own, and the first partition is asked for a decision that another one lacks', async () => {
    const { bus, client } = await givenGateway();
    bus.setTopology(topologyOf(3));
    bus.script = ({ valueType }) =>
      valueType === 'SIGNAL' ? SIGNALLED : rejection('EVALUATE', 'INVALID_ARGUMENT', 'no decision');

    await client.call('BroadcastSignal', { signalName: 's' });
    await client.failure('EvaluateDecision', { decisionId: 'd' });
    await client.call('BroadcastSignal', { signalName: 's' });

    expect(bus.sent).toEqual([
      '1:SIGNAL#BROADCAST',
      '2:DECISION_EVALUATION#EVALUATE',
      '1:DECISION_EVALUATION#EVALUATE',
      '3:SIGNAL#BROADCAST',
    ]);
  });

  test('go to partition 1 when no partition has a leader, as soon as it has one', async () => {
    const { bus, client } = await givenGateway();
    bus.setTopology(topologyOf(2, () => false));
    bus.script = () => SIGNALLED;

    const signal = client.call('BroadcastSignal', { signalName: 's' });
    await until(() => bus.topologyLookups > 1);
    expect(bus.commands).toEqual([]);
    bus.setTopology(topologyOf(2));
    await signal;

    expect(bus.sent).toEqual(['1:SIGNAL#BROADCAST']);
  });
});

describe('commands for one partition', () => {
  test('wait for the topology and for a leader', async () => {
    const { bus, client } = await givenGateway();
    bus.setTopology(undefined);
    bus.script = () => ACCEPTED;

    const completion = client.call('CompleteJob', COMPLETE);
    await until(() => bus.topologyLookups > 0);
    bus.setTopology(topologyOf(1, () => false));
    await until(() => bus.topologyLookups > 1);
    expect(bus.commands).toEqual([]);
    bus.setTopology(topologyOf(1));

    expect(await completion).toEqual({});
  });

  test.each(['NOT_SENT', 'PARTITION_LEADER_MISMATCH'] as const)('are sent again after %s', async (code) => {
    const { bus, client } = await givenGateway();
    bus.script = () => (bus.commands.length < 3 ? failure(code, 'not here') : ACCEPTED);

    expect(await client.call('CompleteJob', COMPLETE)).toEqual({});
    expect(bus.commands).toHaveLength(3);
  });

  test(
    'are sent again before their deadline after many changes of the topology',
    { tags: 'long' },
    async () => {
      const { bus, client } = await givenGateway();
      bus.script = () => {
        // The leader becomes reachable after the last change, so nothing ends the last pause early.
        if (bus.commands.length < 12) setTimeout(() => bus.setTopology(topologyOf(1)));
        return bus.commands.length <= 12 ? failure('NOT_SENT', 'not here') : ACCEPTED;
      };

      await client.call('CompleteJob', COMPLETE);

      expect(bus.commands).toHaveLength(13);
    },
  );

  test('wait for capacity at a busy partition: until another command has been answered', async () => {
    const { bus, client } = await givenGateway();
    bus.script = () => (bus.commands.length === 1 ? failure('RESOURCE_EXHAUSTED', 'busy') : ACCEPTED);

    const waiting = client.call('CompleteJob', COMPLETE);
    await until(() => bus.commands.length === 1);
    await client.call('CompleteJob', COMPLETE);

    expect(await waiting).toEqual({});
    expect(bus.commands).toHaveLength(3);
  });

  test('are refused when the partition stays busy', async () => {
    const { bus, client } = await givenGateway({ settings: { requestTimeoutMs: 50 } });
    bus.script = () => failure('RESOURCE_EXHAUSTED', 'busy');

    const error = await client.failure('CompleteJob', COMPLETE);

    expect(error.code).toBe(status.RESOURCE_EXHAUSTED);
  });

  test('time out when no leader turns up', async () => {
    const { bus, client } = await givenGateway({ settings: { requestTimeoutMs: 50 } });
    bus.setTopology(topologyOf(1, () => false));

    const error = await client.failure('CompleteJob', COMPLETE);

    expect(error.code).toBe(status.DEADLINE_EXCEEDED);
    expect(error.details).toBe('Time out between gateway and broker: Request timed out after PT0.05S');
  });
});

test.each([
  ['CreateProcessInstance', CREATE, () => created()],
  ['PublishMessage', { name: 'm', correlationKey: 'k1' }, () => PUBLISHED],
])('%s waits until a starting gateway hears a broker', async (rpc, request, script) => {
  const bus = Object.assign(new ScriptedBus(), { script });
  bus.setTopology(undefined);
  const { client } = await givenGateway({ bus });
  const lookups = bus.topologyLookups;

  const call = client.call(rpc, request);
  await until(() => bus.topologyLookups > lookups);
  bus.setTopology(topologyOf(1));
  await call;

  expect(bus.commands).toHaveLength(1);
});

describe('messages', () => {
  test('need a topology in time', async () => {
    const bus = new ScriptedBus();
    bus.setTopology(undefined);
    const { client } = await givenGateway({ bus, settings: { requestTimeoutMs: 50 } });

    const error = await client.failure('PublishMessage', { name: 'm', correlationKey: 'k1' });

    expect(error.code).toBe(status.UNAVAILABLE);
    expect(error.details).toBe(
      "Expected to pick partition for message with correlation key 'k1', but no topology is available",
    );
  });
});
