// Both connectors with mocks of the clients that https://kafka.js.org describes. The end-to-end tests use a real Kafka.
import kafkajs, { Kafka } from 'kafkajs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { decompressGzip, decompressLz4, decompressSnappy, decompressZstd } from '../src/compression.js';
import { KAFKA_CONSUMER } from '../src/consumer.js';
import { KAFKA_PRODUCER } from '../src/producer.js';
import { offsetsInput } from '../src/start-offsets.js';

const INPUTS = {
  authentication: {},
  additionalProperties: {},
  topic: { topicName: 'orders', bootstrapServers: 'kafka.invalid:9092' },
};
const nextTurn = () => new Promise(setImmediate);
const mocks = (...names: string[]) => Object.fromEntries(names.map((name) => [name, vi.fn()]));

afterEach(() => void vi.useRealTimers().restoreAllMocks());

it('writes a message once to all replicas, and returns its exact offset', async () => {
  const producer = mocks('connect', 'send', 'disconnect');
  producer.send.mockResolvedValue([{ partition: 2, baseOffset: '9007199254740993', logAppendTime: '5' }]);
  const create = vi.spyOn(Kafka.prototype, 'producer').mockReturnValue(producer);
  const send = (value: unknown) =>
    KAFKA_PRODUCER.execute(
      { ...INPUTS, message: { key: '', value }, headers: { a: 1, b: null } },
      new AbortController(),
    );

  expect(await send({ id: 1 })).toEqual({
    topic: 'orders',
    partition: 2,
    offset: 9007199254740993n,
    timestamp: 5,
  });
  expect(() => send(null)).toThrow('message.value');
  expect(create.mock.lastCall).toMatchObject([{ idempotent: true }]);
  expect(producer.send).toHaveBeenCalledWith({
    topic: 'orders',
    acks: -1,
    messages: [{ key: null, value: '{"id":1}', headers: { a: '1' }, timestamp: expect.any(String) }],
  });
  for (const step of Object.values(producer)) expect(step).toHaveBeenCalledOnce();
});

it.each([
  [null, null],
  [7, '7'],
])('writes the key %j, dates the message itself, and fails without a leader', async (key, written) => {
  const producer = mocks('connect', 'send', 'disconnect');
  producer.send.mockResolvedValueOnce([{ partition: 0 }]).mockResolvedValue([]);
  vi.spyOn(Kafka.prototype, 'producer').mockReturnValue(producer);
  const send = () =>
    KAFKA_PRODUCER.execute({ ...INPUTS, message: { key, value: 1 }, headers: {} }, new AbortController());
  const { timestamp } = await send();
  expect(producer.send.mock.lastCall[0].messages).toMatchObject([
    { key: written, timestamp: String(timestamp) },
  ]);
  await expect(send()).rejects.toThrow('no partition with a leader');
});

describe('the consumer', () => {
  /** Three partitions have the offsets 10 to 20. A second member of the group reads the last partition. */
  async function joined(inputs: object, committed: string[], deduplicationId?: string) {
    const listeners = {};
    const consumer = {
      ...mocks('connect', 'subscribe', 'pause', 'resume', 'seek', 'run', 'commitOffsets', 'disconnect'),
      events: { GROUP_JOIN: 'join', CRASH: 'crash' },
      on: (name, listener) => (listeners[name] = listener),
    };
    vi.spyOn(Kafka.prototype, 'consumer').mockReturnValue(consumer);
    vi.spyOn(Kafka.prototype, 'admin').mockReturnValue({
      ...mocks('connect', 'disconnect'),
      fetchTopicOffsets: () => [0, 1, 2].map((partition) => ({ partition, low: '10', high: '20' })),
      fetchOffsets: () => [{ partitions: committed.map((offset, partition) => ({ partition, offset })) }],
    });
    const stop = new AbortController();
    const context = {
      signal: stop.signal,
      log: mocks('warn'),
      correlate: vi.fn(),
      tenantId: 't',
      processDefinitionId: 'p',
      elementId: 'e',
      deduplicationId,
    };
    const ended = KAFKA_CONSUMER.listen(
      { ...INPUTS, autoOffsetReset: 'latest', offsets: [], ...inputs },
      context,
    ).catch(String);
    await nextTurn();
    listeners.join?.({ payload: { memberAssignment: { orders: [0, 1] } } });
    await nextTurn();
    const commits = () =>
      consumer.commitOffsets.mock.calls.flat(2).map(({ partition, offset }) => `${partition}@${offset}`);
    return { consumer, context, commits, stop, ended, listeners };
  }

  it.each([
    [{}, ['-1', '10'], ['0@20'], 0],
    [{}, ['0'], ['0@20', '1@20'], 1],
    [{ autoOffsetReset: 'earliest' }, ['20', '-1'], ['1@10'], 0],
    [{ additionalProperties: { 'auto.offset.reset': 'earliest' } }, ['9', '21'], ['0@10', '1@10'], 2],
    [{ autoOffsetReset: 'none', offsets: offsetsInput('11, 12,13') }, ['15', '-1'], ['1@12'], 0],
  ])('with %j and the committed offsets %j begins at %j', async (inputs, committed, starts, warnings) => {
    const { consumer, context, commits, stop, ended } = await joined(inputs, committed);
    stop.abort();
    expect([await ended, commits()]).toEqual([undefined, starts]);
    expect(consumer.seek).toHaveBeenCalledTimes(starts.length);
    expect(context.log.warn).toHaveBeenCalledTimes(warnings);
    for (const step of ['connect', 'subscribe', 'pause', 'resume', 'disconnect'])
      expect(consumer[step]).toHaveBeenCalledOnce();
  });

  it.each([
    [{ autoOffsetReset: 'none' }, ['10', '-1'], 'no committed offset'],
    [{ autoOffsetReset: 'none' }, ['10', '9'], 'group grevy:t:p:e:orders is at offset 9'],
    [{ offsets: ['1'] }, [], 'each of the 3 partitions'],
  ])('with %j and the committed offsets %j refuses to begin', async (inputs, committed, message) => {
    expect(await (await joined(inputs, committed)).ended).toContain(message);
  });

  it.each([
    [{}, 'grevy:t:p:shared:orders', false],
    [{ groupId: 'a', autoOffsetReset: 'earliest' }, 'a', true],
    [{ groupId: 'a', additionalProperties: { 'group.id': 'b' } }, 'b', false],
  ])(
    'with %j joins the group %s, and leaves the restart after a crash to the runtime',
    async (inputs, groupId, fromBeginning) => {
      const { consumer, listeners, ended } = await joined(inputs, ['10', '10'], 'shared');
      listeners.crash({ payload: { error: new Error('Crashed') } });
      const [options] = Kafka.prototype.consumer.mock.lastCall;
      expect([options, await options.retry.restartOnFailure(), await ended]).toMatchObject([
        { groupId, retry: { retries: 5 } },
        false,
        expect.stringContaining('Crashed'),
      ]);
      expect(consumer.subscribe).toHaveBeenCalledWith({ topics: ['orders'], fromBeginning });
      expect(consumer.commitOffsets).not.toHaveBeenCalled();
      expect(Kafka.prototype.admin().connect).toHaveBeenCalledOnce();
    },
  );

  it('reads compressed batches, and does not let the library reset an offset', async () => {
    const { stop, ended } = await joined({}, []);
    const logger = Kafka.prototype.consumer.mock.contexts[0].logger();
    stop.abort();
    await ended;
    logger.error('Connection error');
    expect(() => logger.error('Offset out of range, resetting to default offset')).toThrow(
      'no longer has the offset',
    );
    expect([1, 2, 3, 4].map((type) => kafkajs.CompressionCodecs[type]().decompress)).toEqual([
      decompressGzip,
      decompressSnappy,
      decompressLz4,
      decompressZstd,
    ]);
  });

  it('reads a binary part as null, and warns about it', async () => {
    const { consumer, context, stop, ended } = await joined({}, ['10', '10']);
    const message = { offset: '10', key: Buffer.of(0xff), value: Buffer.from('"ä"') };
    await consumer.run.mock.lastCall[0].eachMessage({ topic: 'orders', partition: 0, message });
    stop.abort();
    await ended;
    expect(context.correlate).toHaveBeenCalledWith({ key: null, value: 'ä', rawValue: '"ä"', headers: {} });
    expect(context.log.warn).toHaveBeenCalledWith(expect.stringContaining('The key at offset 10'));
  });

  it.each([
    ['a header', 'Köln', { 'Content-Type': Buffer.from('text/plain; charset=latin1') }],
    ['its XML', '<?xml version="1.0" encoding="ISO-8859-1"?><a>Köln</a>', {}],
  ])('reads a value in the charset that %s declares', async (_, text, headers) => {
    const { consumer, context, stop, ended } = await joined({}, ['10', '10']);
    const message = { offset: '10', key: null, value: Buffer.from(text, 'latin1'), headers };
    await consumer.run.mock.lastCall[0].eachMessage({ topic: 'orders', partition: 0, message });
    stop.abort();
    await ended;
    expect(context.correlate).toHaveBeenCalledWith(expect.objectContaining({ value: text }));
  });

  it('sends heartbeats for a slow tombstone, and commits it before it stops', async () => {
    const { consumer, context, commits, stop, ended } = await joined({}, ['10', '10']);
    const [{ eachMessage }] = consumer.run.mock.lastCall;
    const heartbeat = vi.fn().mockRejectedValue(new Error('Rebalancing'));
    vi.useFakeTimers();
    context.correlate.mockReturnValue(new Promise((resolve) => setTimeout(resolve, 7000)));
    void eachMessage({
      partition: 0,
      heartbeat,
      message: { offset: '10', key: null, value: null, headers: { a: null } },
    });
    stop.abort();
    await vi.advanceTimersByTimeAsync(10_000);
    await eachMessage({ partition: 0, message: { offset: '11' } });
    expect([await ended, commits(), heartbeat.mock.calls.length]).toEqual([undefined, ['0@11'], 2]);
    expect(consumer.commitOffsets).toHaveBeenCalledBefore(consumer.disconnect);
    expect(context.correlate.mock.calls).toEqual([
      [{ key: null, value: null, rawValue: null, headers: { a: null } }],
    ]);
  });

  it('commits only the messages that the engine has taken, and delivers none after a failure', async () => {
    const { consumer, context, commits, ended } = await joined({}, ['10', '10']);
    const [{ eachMessage, autoCommit }] = consumer.run.mock.lastCall;
    context.correlate.mockResolvedValueOnce().mockRejectedValueOnce(new Error('Down'));
    for (const offset of ['10', '11', '12'])
      await eachMessage({
        partition: 1,
        message: {
          offset,
          key: Buffer.from('k'),
          value: Buffer.from('[1]'),
          headers: { a: Buffer.from('x'), b: ['y', 'z'] },
        },
      });
    expect([autoCommit, commits(), await ended]).toEqual([
      false,
      ['1@11'],
      expect.stringContaining('stopped at offset 11'),
    ]);
    expect(context.correlate).toHaveBeenCalledWith({
      key: 'k',
      value: [1],
      rawValue: '[1]',
      headers: { a: 'x', b: ['y', 'z'] },
    });
  });
});

it('reads offsets as a list, and refuses one that is no number', () => {
  expect([null, '', [], [1, 2]].map((value) => offsetsInput(value))).toEqual([[], [], [], ['1', '2']]);
  expect(() => offsetsInput('1,x', 'offsets')).toThrow('a list of offsets');
});
