// The client's commands are mocked, with the replies of https://redis.io/docs/latest/commands/. e2e/exporters uses a real Redis.
import { exampleRecord, PlayedExporter } from '@grevy/exporter-api/testing';
import { Redis } from 'ioredis';
import protobuf from 'protobufjs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { RedisExporter } from '../src/redis-exporter.js';
import { cleanStreams } from '../src/stream-cleanup.js';

const RECORDS = [
  exampleRecord('JOB', { position: 1, intent: 'CREATED' }),
  exampleRecord('JOB', { position: 2, intent: 'COMPLETE', recordType: 'COMMAND' }),
  exampleRecord('INCIDENT', { position: 3, intent: 'RESOLVED' }),
];

afterEach(() => void vi.restoreAllMocks().unstubAllEnvs());

/** @param errors the replies to the first XADDs; null stands for success */
async function started(args: object = {}, errors: (Error | null)[] = []) {
  const entries = [];
  const connect = vi.spyOn(Redis.prototype, 'connect').mockResolvedValue();
  const disconnect = vi.spyOn(Redis.prototype, 'disconnect').mockReturnValue();
  const xtrim = vi.spyOn(Redis.prototype, 'xtrim').mockResolvedValue(0);
  vi.spyOn(Redis.prototype, 'pipeline').mockImplementation(() => {
    const replies = [];
    function xadd(stream, _id, _field, value) {
      const error = errors.shift() ?? null;
      if (error === null) entries.push({ stream, value });
      replies.push([error, '1-0']);
    }
    return { xadd, exec: async () => replies };
  });
  const exporter = new RedisExporter();
  const played = await PlayedExporter.start(exporter, {
    args: { remoteAddress: 'redis://ana:secret@redis.invalid', format: 'json', ...args },
    nowMs: 1_000_000,
  });
  const positions = () => entries.map(({ value }) => JSON.parse(value).position);
  return { exporter, played, entries, positions, connect, disconnect, xtrim };
}

it.each([
  [{ requestTimeoutMs: 1 }, [1, 2, 3]],
  [{ enabledValueTypes: 'incident, timer' }, [3]],
  [{ enabledRecordTypes: 'EVENT' }, [1, 3]],
  [{ enabledIntents: 'CREATED,COMPLETE' }, [1, 2]],
  [{ enabledIntents: 'JobIntent=COMPLETE; ProcessInstanceIntent=CANCEL;' }, [2, 3]],
])('exports with %j the positions %j', async (args, expected) => {
  const { played, positions } = await started(args);
  await played.play(RECORDS);
  expect([positions(), played.messages]).toEqual([expected, []]);
});

it.each([
  { format: 'xml' },
  { remoteAddress: 'host' },
  { requestTimeoutMs: 0 },
  { useClusterClient: true },
  { enabledIntents: 'Work=DONE' },
])('refuses %j by name', async (args) => {
  await expect(started(args)).rejects.toThrow(`'${Object.keys(args)[0]}'`);
});

it('warns of filters that match nothing', async () => {
  const { played } = await started({ enabledValueTypes: 'USER_TASK,JOBS', enabledRecordTypes: 'EVENTS' });
  expect(played.messages.join()).toMatch(/names USER_TASK, which.*type JOBS.*type EVENTS/);
});

it('sends all batches over one connection, to the streams that the environment names', async () => {
  vi.stubEnv('ZEEBE_REDIS_NAME', 'shop');
  const { played, entries, connect } = await started({ name: 'other', batchSize: 2 });
  await played.play(RECORDS);
  expect(entries.map(({ stream }) => stream)).toEqual(['shop:JOB', 'shop:JOB', 'shop:INCIDENT']);
  expect(Redis.prototype.pipeline).toHaveBeenCalledTimes(2);
  expect(connect).toHaveBeenCalledOnce();
});

it('repeats only the failed part of a batch, on a new connection, and does not show the password', async () => {
  const { exporter, played, positions, connect } = await started({}, [null, new Error('NOPERM no access')]);
  const exportBatch = vi.spyOn(exporter, 'exportBatch');
  await expect(played.play(RECORDS)).rejects.toThrow(
    /^redis:\/\/redis.invalid did not .* NOPERM no access. Check user/,
  );
  await exporter.exportBatch(...exportBatch.mock.lastCall);
  expect(positions()).toEqual([1, 3, 2]);
  expect(connect).toHaveBeenCalledTimes(2);
});

it('replaces a connection that has ended, and names the error of the current one only', async () => {
  const errors = [];
  const { played, connect } = await started({}, errors);
  const play = (position) => played.play([exampleRecord('SIGNAL', { position })]);
  const connections = connect.mock.contexts;
  await play(1);
  connections[0].status = 'end';
  await play(2);
  connections[1].emit('error', new Error('Current'));
  connections[0].emit('error', new Error('Stale'));
  errors.push(new Error('Closed'), new Error('OOM'));
  for (const reason of ['Current', 'OOM']) await expect(play(3)).rejects.toThrow(`records: ${reason}`);
});

it('writes protobuf with variables of every JSON type, and skips value types without a message', async () => {
  const { played, entries } = await started({ format: 'protobuf' });
  const value = { messageName: 'paid', variables: '{"a":[null,"x",1.5,true,{}]}' };
  await played.play([exampleRecord('SIGNAL'), exampleRecord('MESSAGE_SUBSCRIPTION', { position: 7, value })]);
  expect(played.messages).toEqual([expect.stringMatching(/^info Value types .* are left out/)]);
  const { root } = protobuf.parse(
    `syntax = "proto3";
    message Record { Any record = 1; }
    message Any { string url = 1; Subscription value = 2; }
    message Subscription { Metadata metadata = 1; string name = 4; google.protobuf.Struct variables = 8; bool interrupts = 9; }
    message Metadata { int32 position = 2; int32 recordType = 5; int32 valueType = 7; }`,
    protobuf.Root.fromJSON(protobuf.common.get('google/protobuf/struct.proto')),
  );
  const values = [
    { nullValue: 0 },
    { stringValue: 'x' },
    { numberValue: 1.5 },
    { boolValue: true },
    { structValue: {} },
  ];
  expect(entries.map((entry) => root.lookupType('Record').decode(entry.value).record)).toMatchObject([
    {
      url: 'type.googleapis.com/exporter_protocol.MessageSubscriptionRecord',
      value: {
        metadata: { position: 7, recordType: 1, valueType: 6 },
        name: 'paid',
        variables: { fields: { a: { listValue: { values } } } },
        interrupts: true,
      },
    },
  ]);
});

describe('trimming', () => {
  it('removes the old entries of every stream in each cycle, also after a failure, until the exporter stops', async () => {
    const { played, xtrim, disconnect } = await started({ batchSize: 1 });
    const cycle = () => played.pass(60_000).then(() => new Promise(setImmediate));
    await played.play(RECORDS);
    xtrim.mockRejectedValueOnce(new Error('READONLY'));
    await cycle();
    await cycle();
    await played.stop();
    await cycle();
    expect(xtrim.mock.calls.map(String)).toEqual([
      'zeebe:JOB,MINID,760000',
      'zeebe:INCIDENT,MINID,760000',
      'zeebe:JOB,MINID,820000',
      'zeebe:INCIDENT,MINID,820000',
    ]);
    expect(played.messages).toEqual([expect.stringContaining('READONLY')]);
    expect(disconnect).toHaveBeenCalledTimes(2);
  });

  it('skips a stream that Redis has lost, without a warning', async () => {
    const { played, xtrim } = await started({ deleteAfterAcknowledge: true, maxTimeToLiveInSeconds: 0 });
    vi.spyOn(Redis.prototype, 'xpending').mockResolvedValue([0, null]);
    vi.spyOn(Redis.prototype, 'xinfo')
      .mockRejectedValueOnce(new Error('ERR no such key'))
      .mockResolvedValue([['name', 'readers', 'last-delivered-id', '7-0']]);
    await played.play(RECORDS);
    await played.pass(60_000).then(() => new Promise(setImmediate));
    expect([xtrim.mock.calls, played.messages]).toEqual([[['zeebe:INCIDENT', 'MINID', '7-1']], []]);
  });

  it.each([
    ['everything without a reader', [], undefined],
    ['the entries of the slowest reader', [{ read: '100-0' }, { read: '99-5' }, { read: '300-0' }], '99-6'],
    [
      'the entries of the slower reader within a millisecond',
      [{ read: '5-10' }, { read: '5-8' }, { read: '5-11' }],
      '5-9',
    ],
    ['entries that are not acknowledged', [{ read: '300-0', pending: '50-1' }, { read: '99-0' }], '50-1'],
    ['entries within their minimum time to live', [{ read: '9500-0' }], '8000-0'],
  ])('keeps %s', async (_, groups, oldestKept) => {
    const redis = {
      xinfo: async () =>
        groups.map(({ read }, index) => ['name', `${index}`, 'consumers', 1, 'last-delivered-id', read]),
      xpending: async (_stream, name) => (groups[name].pending ? [1, groups[name].pending] : [0, null]),
      xtrim: vi.fn(),
    };
    await cleanStreams(
      redis,
      ['a', 'b'],
      { deleteAfterAcknowledge: true, minTimeToLiveInSeconds: 2, maxTimeToLiveInSeconds: 0 },
      10_000,
    );
    expect(redis.xtrim.mock.calls).toEqual(
      oldestKept ? ['a', 'b'].map((stream) => [stream, 'MINID', oldestKept]) : [],
    );
  });
});

it('keeps the password of a malformed address out of the error', async () => {
  await expect(started({ remoteAddress: 'ana:hush@redis.test' })).rejects.toThrow(
    /^(?!.*hush).*'remoteAddress'/,
  );
});
