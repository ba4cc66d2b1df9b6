import { exampleRecord, PlayedExporter } from '@grevy/exporter-api/testing';
import { Kafka, logLevel } from 'kafkajs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { freePorts } from '@grevy/test-support/network/free-port';
import { describeKafkaConnectors } from './kafka-connector-cases.js';
import { KafkaExporter } from '../../packages/exporters/kafka/src/kafka-exporter.js';
import { startKafka, type KafkaServer } from '@grevy/test-support/servers/kafka-server';

describe('Kafka', () => {
  let server: KafkaServer | string;
  beforeAll(async () => {
    server = await startKafka();
    if (typeof server === 'string') console.warn(`Skipped: ${server}`);
  }, 400_000);
  afterAll(async () => {
    if (typeof server !== 'string') await server.stop();
  });

  describeKafkaConnectors(() => server);

  test('given records of partition 4, then readers find them in order in partition 1 of their topic', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const kafka = new Kafka({
      brokers: [server.address],
      logLevel: logLevel.NOTHING,
      retry: { initialRetryTime: 500, maxRetryTime: 1_000, retries: 100 },
    });
    const admin = kafka.admin();
    await admin.connect();
    await admin.createTopics({
      waitForLeaders: true,
      topics: ['zeebe', 'zeebe-job'].map((topic) => ({ topic, numPartitions: 3 })),
    });
    await admin.disconnect();
    const args = {
      maxBatchSize: 2,
      producer: { servers: server.address },
      records: { defaults: { type: 'event' }, job: { topic: 'zeebe-job' }, timer: { type: '' } },
    };
    const exporter = await PlayedExporter.start(new KafkaExporter(), { args, partitionId: 4 });
    const at = (position: number) => ({ partitionId: 4, position });
    const jobs = [1, 2, 3, 4, 5].map((position) => exampleRecord('JOB', at(position)));
    await exporter.play([
      ...jobs,
      exampleRecord('INCIDENT', at(6)),
      exampleRecord('TIMER', at(7)),
      exampleRecord('JOB', { ...at(8), recordType: 'COMMAND' }),
    ]);
    await exporter.stop();

    const seen: string[] = [];
    const consumer = kafka.consumer({ groupId: 'reader' });
    await consumer.connect();
    await consumer.subscribe({ topics: ['zeebe', 'zeebe-job'], fromBeginning: true });
    await consumer.run({
      eachMessage: ({ topic, partition, message: { key, value } }) => {
        const { valueType } = JSON.parse(value?.toString() ?? '') as { valueType: string };
        seen.push(`${topic} ${partition} ${key?.toString()} ${valueType}`);
        return Promise.resolve();
      },
    });
    await expect.poll(() => seen.length, { timeout: 60_000 }).toBe(6);
    await consumer.disconnect();
    expect(seen.filter((message) => message.startsWith('zeebe-job'))).toEqual(
      jobs.map(({ position }) => `zeebe-job 1 {"partitionId":4,"position":${position}} JOB`),
    );
    expect(seen).toContain('zeebe 1 {"partitionId":4,"position":6} INCIDENT');
  });

  test('given a record that is too large for Kafka, then it alone is refused', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const args = { producer: { servers: server.address }, records: { defaults: { topic: 'sizes' } } };
    const exporter = await PlayedExporter.start(new KafkaExporter(), { args });
    const large = { variables: JSON.stringify({ scan: 'x'.repeat(2_000_000) }) } as object;
    await exporter.play([
      exampleRecord('JOB', { position: 1 }),
      exampleRecord('JOB', { position: 2, value: large }),
      exampleRecord('JOB', { position: 3 }),
    ]);
    await exporter.stop();
    expect(exporter.refused).toEqual([
      {
        position: 2,
        reason: expect.stringMatching(/topics sizes: .* larger than the max message size/) as string,
      },
    ]);
  });

  test('given one topic that rejects a request, then the other topic gets each record once', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const admin = new Kafka({ brokers: [server.address], logLevel: logLevel.NOTHING }).admin();
    await admin.connect();
    const configEntries = [{ name: 'max.message.bytes', value: '2000' }];
    await admin.createTopics({
      topics: [{ topic: 'wide' }, { topic: 'narrow', configEntries }],
      waitForLeaders: false,
    });
    const records = { defaults: { topic: 'wide' }, timer: { topic: 'narrow' } };
    const exporter = await PlayedExporter.start(new KafkaExporter(), {
      args: { producer: { servers: server.address }, records },
    });
    const batch = Array.from({ length: 40 }, (_, index) =>
      exampleRecord(index % 2 === 0 ? 'JOB' : 'TIMER', { position: index + 1 }),
    );

    // A new topic has no leader at first.
    await expect
      .poll(() => exporter.play(batch).then(() => 'exported', String), { timeout: 60_000 })
      .toBe('exported');
    await exporter.stop();

    for (const topic of ['wide', 'narrow']) {
      const partitions = await admin.fetchTopicOffsets(topic);
      expect(
        partitions.reduce((sum, { high }) => sum + Number(high), 0),
        topic,
      ).toBe(20);
    }
    await admin.disconnect();
  });

  test('given a server that falls silent, then the export fails, and works again when it is back', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const { address, freeze, resume } = server;
    const args = {
      producer: { servers: address, requestTimeoutMs: 1_000 },
      records: { defaults: { topic: 'silence' } },
    };
    const exporter = await PlayedExporter.start(new KafkaExporter(), { args });
    const exported = (position: number) =>
      exporter.play([exampleRecord('JOB', { position })]).then(() => 'exported', String);
    await expect.poll(() => exported(1)).toBe('exported');

    await freeze();
    expect(await exported(2).finally(resume)).toMatch(/timed out|timeout/);

    await expect.poll(() => exported(2)).toBe('exported');
    await exporter.stop();
  });

  test('given a topic that there cannot be, then the reason names it and what to do', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const args = { producer: { servers: server.address }, records: { defaults: { topic: 'my topic' } } };
    const exporter = await PlayedExporter.start(new KafkaExporter(), { args });
    await expect(exporter.play([exampleRecord('JOB')])).rejects.toThrow(
      /^Kafka at 127.0.0.1:\d+ did not accept records for the topics my topic: .*\. A topic name may contain only letters/,
    );
    await exporter.stop();
  });
});

test('given no server, then the reason names the address and the argument', async () => {
  const [port = 0] = await freePorts(1);
  const args = { producer: { servers: `127.0.0.1:${port}` } };
  const exporter = await PlayedExporter.start(new KafkaExporter(), { args });
  await expect(exporter.play([exampleRecord('JOB')])).rejects.toThrow(
    /^Kafka at 127.0.0.1:\d+ .*ECONNREFUSED.*Check the argument 'producer.servers'/,
  );
  await exporter.stop();
});

test.each([
  [{ records: { job: { type: 'events' } } }, /'records\.job\.type' .* one is 'events'/],
  [
    { producer: { config: 'security.protocol=SASL_SSL\nsasl.mechanism=GSSAPI' } },
    /'sasl\.mechanism' .* but was 'GSSAPI'/,
  ],
])('given the arguments %j, then the start fails and says why', async (args, message) => {
  await expect(PlayedExporter.start(new KafkaExporter(), { args })).rejects.toThrow(message);
});
