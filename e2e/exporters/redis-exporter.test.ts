import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ExportedRecord } from '@grevy/exporter-api';
import { exampleRecord, exampleRecords, PlayedExporter } from '@grevy/exporter-api/testing';
import { Redis } from 'ioredis';
import protobuf from 'protobufjs';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { freePorts } from '@grevy/test-support/network/free-port';
import { RedisExporter } from '../../packages/exporters/redis/src/redis-exporter.js';

const hasRedis = spawnSync('redis-server', ['--version']).status === 0;
if (!hasRedis) console.warn('Skipped: redis-server is not installed (apt-get install redis-server)');

/** Fields as a reader of the streams declares them. */
const READER = `syntax = "proto3"; package exporter_protocol;
message Any { string type_url = 1; bytes value = 2; }
message Record { Any record = 1; }
message RecordMetadata { int32 partitionId = 1; int64 position = 2; int64 key = 3; int32 recordType = 5; string intent = 6; int32 valueType = 7; }
message IncidentRecord { RecordMetadata metadata = 1; string errorType = 2; string errorMessage = 3; string bpmnProcessId = 4; int64 processInstanceKey = 5; }`;

describe.skipIf(!hasRedis)('Redis', () => {
  let url: string;
  let redis: Redis;
  let stop: () => Promise<void>;
  beforeAll(async () => {
    const directory = await mkdtemp(join(tmpdir(), 'grevy-redis-'));
    const [port = 0] = await freePorts(1);
    const options = ['--port', String(port), '--bind', '127.0.0.1', '--save', '', '--dir', directory];
    const server = spawn('redis-server', options, { stdio: 'ignore' });
    url = `redis://127.0.0.1:${port}`;
    redis = new Redis(url, { retryStrategy: () => 50, maxRetriesPerRequest: null });
    redis.on('error', () => undefined);
    await redis.ping();
    stop = async () => {
      redis.disconnect();
      server.kill();
      await once(server, 'exit');
      await rm(directory, { recursive: true });
    };
  });
  beforeEach(() => redis.flushall());
  afterAll(() => stop());

  test('given the format json, then every value type has its stream, with the records in order', async () => {
    const exporter = await PlayedExporter.start(new RedisExporter(), {
      args: { remoteAddress: url, format: 'json' },
    });
    const records = exampleRecords();
    await exporter.play([...records, exampleRecord('JOB', { position: 100 })]);
    await exporter.stop();
    expect((await redis.keys('zeebe:*')).length).toBe(records.length);
    const jobs = await redis.xrange('zeebe:JOB', '-', '+');
    expect(jobs.map(([, [, value = '']]) => (JSON.parse(value) as { position: number }).position)).toEqual([
      records.findIndex(({ valueType }) => valueType === 'JOB') + 1,
      100,
    ]);
  });

  test('given no format, then readers get protobuf with exact keys', async () => {
    const exporter = await PlayedExporter.start(new RedisExporter(), {
      args: { remoteAddress: url },
      partitionId: 5,
    });
    await exporter.play([...exampleRecords(5), exampleRecord('INCIDENT', { position: 99, partitionId: 5 })]);
    await exporter.stop();
    const [[, [, bytes] = []] = []] = await redis.xrevrangeBuffer('zeebe:INCIDENT', '+', '-', 'COUNT', 1);
    const { root } = protobuf.parse(READER, { keepCase: true });
    const { record } = root.lookupType('Record').decode(bytes ?? new Uint8Array()) as unknown as {
      record: { type_url: string; value: Uint8Array };
    };
    expect(record.type_url).toBe('type.googleapis.com/exporter_protocol.IncidentRecord');
    const type = root.lookupType('IncidentRecord');
    expect(type.toObject(type.decode(record.value), { longs: String })).toMatchObject({
      metadata: { partitionId: 5, position: '99', key: '11258999068426339', recordType: 1, valueType: 4 },
      errorMessage: expect.stringContaining('errorMessage') as string,
      processInstanceKey: expect.stringMatching(/^112589990684262\d\d$/) as string,
    });
    expect(await redis.keys('zeebe:*')).toHaveLength(10);
  });

  test('given intents, then only those are exported', async () => {
    const args = { remoteAddress: url, format: 'json', enabledIntents: 'JobIntent=CREATED,COMPLETED' };
    const exporter = await PlayedExporter.start(new RedisExporter(), { args });
    await exporter.play([
      exampleRecord('JOB', { position: 1, intent: 'CREATED' }),
      exampleRecord('JOB', { position: 2, intent: 'TIMED_OUT' }),
      exampleRecord('TIMER', { position: 3 }),
    ]);
    await exporter.stop();
    expect([await redis.xlen('zeebe:JOB'), await redis.xlen('zeebe:TIMER')]).toEqual([1, 1]);
  });

  test('given entries that all groups have acknowledged, then they are removed if that is wanted', async () => {
    const args = {
      remoteAddress: url,
      format: 'json',
      deleteAfterAcknowledge: true,
      maxTimeToLiveInSeconds: 0,
    };
    const exporter = await PlayedExporter.start(new RedisExporter(), { args, nowMs: Date.now() + 60_000 });
    await exporter.play([1, 2, 3].map((position) => exampleRecord('JOB', { position })));
    await redis.xgroup('CREATE', 'zeebe:JOB', 'reader', '0');
    const read = (await redis.xreadgroup(
      'GROUP',
      'reader',
      'me',
      'COUNT',
      2,
      'STREAMS',
      'zeebe:JOB',
      '>',
    )) as [[string, [string, string[]][]]];
    await redis.xack('zeebe:JOB', 'reader', read[0][1][0]?.[0] ?? '');
    await exporter.pass(60_000);
    await expect.poll(() => redis.xlen('zeebe:JOB')).toBe(2);
    await exporter.stop();
  });

  test('given a stream that Redis has lost, then the other streams are still cleaned', async () => {
    const args = { remoteAddress: url, format: 'json', deleteAfterAcknowledge: true };
    const exporter = await PlayedExporter.start(new RedisExporter(), { args, nowMs: Date.now() + 600_000 });
    await exporter.play([exampleRecord('JOB', { position: 1 })]);
    await redis.flushall();
    await exporter.play([exampleRecord('TIMER', { position: 2 })]);
    await exporter.pass(60_000);
    await expect.poll(() => redis.xlen('zeebe:TIMER')).toBe(0);
    expect(exporter.messages).toEqual([]);
    await exporter.stop();
  });

  test('given a wrong password, then the reason names the server, without the password, and what to do', async () => {
    await redis.config('SET', 'requirepass', 'right');
    const remoteAddress = url.replace('//', '//:wrong@');
    const exporter = await PlayedExporter.start(new RedisExporter(), { args: { remoteAddress } });
    try {
      await expect(exporter.play([exampleRecord('JOB')])).rejects.toThrow(
        new RegExp(`^${url} did not accept the records: (WRONGPASS|NOAUTH).*Check user and password`),
      );
    } finally {
      await exporter.stop();
      await redis.config('SET', 'requirepass', '');
    }
  });

  /** An exporter behind an address that leads to the server, as that of a load balancer does. */
  async function exporterBehindProxy() {
    const clients: Socket[] = [];
    const proxy = createServer((client) => {
      clients.push(client.on('error', () => undefined));
      const server = connect(Number(new URL(url).port), '127.0.0.1').on('error', () => undefined);
      client
        .on('close', () => server.destroy())
        .pipe(server)
        .pipe(client);
    }).listen(0, '127.0.0.1');
    await once(proxy, 'listening');
    const remoteAddress = `redis://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    const exporter = await PlayedExporter.start(new RedisExporter(), {
      args: { remoteAddress, requestTimeoutMs: 2_000 },
    });
    onTestFinished(async () => {
      await exporter.stop();
      for (const client of clients) client.destroy();
      proxy.close();
    });
    await exporter.play([exampleRecord('JOB', { position: 1 })]);
    const [connection] = clients;
    if (connection === undefined) throw new Error('Expected the exporter to have connected.');
    return { exporter, connection: connection.unpipe() };
  }

  test.each([
    ['falls silent', () => undefined, /timeout/i],
    [
      'leads to a replica after a failover',
      (socket: Socket) => socket.write('-READONLY a replica\r\n'),
      /READONLY/,
    ],
  ])('given a connection that %s, then the next attempt takes a new one', async (_, respond, reason) => {
    const { exporter, connection } = await exporterBehindProxy();
    connection.on('data', () => respond(connection)).resume();
    const second = [exampleRecord('JOB', { position: 2 })];
    await expect(exporter.play(second)).rejects.toThrow(reason);
    await exporter.play(second);
    expect(await redis.xlen('zeebe:JOB')).toBe(2);
  });

  test('given one stream that cannot be written, then the entries of the others are not added again', async () => {
    await redis.set('zeebe:TIMER', 'not a stream');
    const exporter = new RedisExporter();
    const played = await PlayedExporter.start(exporter, { args: { remoteAddress: url } });
    const records = [exampleRecord('JOB'), exampleRecord('TIMER')].map(
      (record) => new ExportedRecord(record),
    );
    const batch = { records, metadata: undefined, signal: new AbortController().signal };
    await expect(exporter.exportBatch(batch)).rejects.toThrow('WRONGTYPE');
    await redis.del('zeebe:TIMER');
    await exporter.exportBatch(batch);
    await played.stop();
    expect([await redis.xlen('zeebe:JOB'), await redis.xlen('zeebe:TIMER')]).toEqual([1, 1]);
  });

  test('given no server, then the reason says so', async () => {
    const [port = 0] = await freePorts(1);
    const args = { remoteAddress: `redis://127.0.0.1:${port}` };
    const exporter = await PlayedExporter.start(new RedisExporter(), { args });
    await expect(exporter.play([exampleRecord('JOB')])).rejects.toThrow(
      `redis://127.0.0.1:${port} did not accept the records: connect ECONNREFUSED`,
    );
    await exporter.stop();
  });
});

test('given a server that accepts the connection and says nothing, then the export fails', async () => {
  const silent = createServer((socket) => socket.resume()).listen(0, '127.0.0.1');
  await once(silent, 'listening');
  onTestFinished(() => void silent.close());
  const remoteAddress = `redis://127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const args = { remoteAddress, requestTimeoutMs: 50 };
  const exporter = await PlayedExporter.start(new RedisExporter(), { args });
  await expect(exporter.play([exampleRecord('JOB')])).rejects.toThrow(/timeout/i);
  await exporter.stop();
});

test.each([
  [{}, /'remoteAddress' to be like redis:/],
  [{ remoteAddress: 'redis://x', format: 'xml' }, /'format' to be protobuf or json/],
  [{ remoteAddress: 'redis://x', enabledIntents: 'WorkIntent=A' }, /one is 'WorkIntent'/],
])('given the arguments %j, then the start fails and says why', async (args, message) => {
  await expect(PlayedExporter.start(new RedisExporter(), { args })).rejects.toThrow(message);
});
