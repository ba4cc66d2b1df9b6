// The producer is mocked, as https://kafka.js.org/docs/producing describes it. e2e/exporters uses a real Kafka.
import { exampleRecord, PlayedExporter } from '@grevy/exporter-api/testing';
import { Kafka } from 'kafkajs';
import Cluster from 'kafkajs/src/cluster/index.js';
import { afterEach, expect, it, vi } from 'vitest';
import { KafkaExporter } from '../src/kafka-exporter.js';

const JOBS = [1, 2, 3, 4, 5].map((position) => exampleRecord('JOB', { position, partitionId: 5 }));

afterEach(() => void vi.restoreAllMocks());

/** @param errorOf the type of Kafka's error for a request with these positions */
async function started(args: object, errorOf?: (positions: number[]) => string | undefined) {
  const stored: Record<string, number[]> = {};
  const positionsOf = ({ messages }) => messages.map(({ value }) => JSON.parse(value).position);
  const sendBatch = vi.fn(async ({ topicMessages }) => {
    const type = errorOf?.(topicMessages.flatMap(positionsOf));
    if (type) throw new Error('Failed', { cause: Object.assign(new Error(), { type }) });
    for (const each of topicMessages) (stored[each.topic] ??= []).push(...positionsOf(each));
  });
  const producer = { connect: vi.fn(), disconnect: vi.fn(), sendBatch };
  const create = vi.spyOn(Kafka.prototype, 'producer').mockReturnValue(producer);
  const exporter = new KafkaExporter();
  return {
    exporter,
    played: await PlayedExporter.start(exporter, { args, partitionId: 5 }),
    stored,
    producer,
    create,
  };
}

it('sends the batches in order to one partition, and waits for all replicas', async () => {
  const { played, stored, producer, create } = await started({ maxBatchSize: 2 });
  await played.play(JOBS);
  await played.stop();
  const [options] = create.mock.lastCall;

  expect([stored, played.messages]).toEqual([{ zeebe: [1, 2, 3, 4, 5] }, []]);
  expect(producer.sendBatch.mock.lastCall).toMatchObject([
    { acks: -1, topicMessages: [{ messages: [{ key: '{"partitionId":5,"position":5}' }] }] },
  ]);
  expect(options).toMatchObject({ idempotent: true, maxInFlightRequests: 1 });
  expect(options.createPartitioner()({ partitionMetadata: [{}, {}, {}] })).toBe(2);
  expect(producer.connect).toHaveBeenCalledOnce();
  expect(producer.disconnect).toHaveBeenCalledOnce();
});

it('routes each value type by its own settings, and else by the defaults', async () => {
  const { played, stored, producer } = await started({
    records: {
      defaults: { type: 'event' },
      processInstance: { topic: 'instances' },
      job: { type: 'Command, rejection' },
      timer: { type: '' },
    },
  });
  const kinds = ['PROCESS_INSTANCE', 'JOB', 'TIMER'].flatMap((valueType) =>
    ['EVENT', 'COMMAND'].map((recordType) => [valueType, recordType]),
  );
  await played.play(
    kinds.map(([valueType, recordType], index) =>
      exampleRecord(valueType, { recordType, position: index + 1 }),
    ),
  );
  expect([stored, played.last.position]).toEqual([{ instances: [1], zeebe: [4] }, 4]);
  await played.play([exampleRecord('JOB', { position: 7 })]);
  expect(producer.sendBatch).toHaveBeenCalledTimes(2);
  await expect(started({ records: { job: { type: 'events' } } })).rejects.toThrow("'records.job.type'");
});

it('refuses only the record that is too large by itself', async () => {
  const { played, stored } = await started({}, (positions) =>
    positions.includes(3) ? 'MESSAGE_TOO_LARGE' : undefined,
  );
  await played.play(JOBS);
  expect([stored.zeebe, played.refused]).toMatchObject([[1, 2, 4, 5], [{ position: 3 }]]);
});

it('repeats only the part of a batch that has failed, with a new producer', async () => {
  const errors = ['RECORD_LIST_TOO_LARGE', undefined, 'UNKNOWN_TOPIC_OR_PARTITION'];
  const { exporter, played, stored, create } = await started({}, () => errors.shift());
  const exportBatch = vi.spyOn(exporter, 'exportBatch');
  await expect(played.play(JOBS)).rejects.toThrow(/topics zeebe: Failed.*Create the topic/);
  await exporter.exportBatch(...exportBatch.mock.lastCall);
  expect(stored.zeebe).toEqual([1, 2, 3, 4, 5]);
  expect(create).toHaveBeenCalledTimes(3);
});

it.each(['TOPIC_AUTHORIZATION_FAILED', 'MESSAGE_TOO_LARGE'])(
  'sends no record twice when one topic responds with %s',
  async (type) => {
    const { played, stored, producer } = await started({ records: { timer: { topic: 'timers' } } });
    const records = ['JOB', 'TIMER', 'JOB', 'TIMER'].map((valueType, index) =>
      exampleRecord(valueType, { position: index + 1 }),
    );
    // Like Kafka, the mock writes the other topics of a request that fails.
    const write = producer.sendBatch.getMockImplementation();
    let failures = 1;
    producer.sendBatch.mockImplementation(async ({ topicMessages }) => {
      const accepted = topicMessages.filter(({ topic }) => topic !== 'timers' || failures-- <= 0);
      await write({ topicMessages: accepted });
      if (accepted.length < topicMessages.length) throw Object.assign(new Error('No'), { type });
    });

    await played.play(records).catch(() => played.play(records));

    expect(stored).toEqual({ zeebe: [1, 3], timers: [2, 4] });
  },
);

it.each([
  ['KafkaJSSASLAuthenticationError', /: No\. Check user and password/],
  ['Error', /: No$/],
])('connects with its login, and explains a %s', async (name, message) => {
  const connect = vi
    .spyOn(Cluster.prototype, 'connect')
    .mockRejectedValue(Object.assign(new Error('No'), { name }));
  const config = 'security.protocol=SASL_SSL\nsasl.username=ann\nsasl.password=p\nlinger.ms=5';
  const played = await PlayedExporter.start(new KafkaExporter(), {
    args: { producer: { servers: 'kafka.invalid:1', config } },
  });
  await expect(played.play(JOBS)).rejects.toThrow(message);
  const { pool } = await connect.mock.contexts[0].connectionPoolBuilder.build();
  expect(pool[0]).toMatchObject({
    host: 'kafka.invalid',
    clientId: 'zeebe-1',
    ssl: true,
    sasl: { username: 'ann' },
  });
  expect(played.messages).toEqual([expect.stringMatching(/^warn Without effect.*linger.ms$/)]);
});
