/** What `openCluster` gives besides logs, on a real `nats-server`. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@nats-io/transport-node';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { bytesOf, leadAtEnd } from '@grevy/test-support/log/partition-log';
import type { Cluster } from '../src/open-cluster.js';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';

const POSITION = { position: 7, epoch: 2, batchNumber: 5, entry: 12, hash: randomBytes(16) };

describe.skipIf(NATS_SERVER === undefined)('a broker with its nats-server', () => {
  let cluster: TestCluster;
  let broker: Cluster;

  beforeEach(async () => {
    cluster = await TestCluster.create(1);
    broker = await cluster.start(0);
  });
  afterEach(() => cluster.destroy());

  test('given a snapshot, then it comes back as it was, and takes the place of older ones', async () => {
    const snapshots = await broker.snapshots(1);
    expect(await snapshots.newest()).toBeUndefined();
    const pieces = [randomBytes(1_300_000), randomBytes(10), randomBytes(3_000_000)];

    await snapshots.write({ ...POSITION, position: 3 }, streamOf([randomBytes(100)]));
    await snapshots.write(POSITION, streamOf(pieces));

    const newest = await snapshots.newest();
    expect(newest).toMatchObject({ cursor: { ...POSITION, hash: expect.anything() }, byteLength: 4_300_010 });
    expect(Buffer.from(newest?.cursor.hash ?? []).equals(POSITION.hash)).toBe(true);
    const read: Uint8Array[] = [];
    for await (const piece of newest?.read() ?? []) read.push(piece);
    expect(Buffer.concat(read).equals(Buffer.concat(pieces))).toBe(true);
  });

  test('given a snapshot whose writer failed, then it does not exist', async () => {
    const snapshots = await broker.snapshots(1);
    async function* failing() {
      yield randomBytes(1000);
      throw new Error('the disk failed');
    }
    await expect(snapshots.write(POSITION, failing())).rejects.toThrow('the disk failed');
    expect(await snapshots.newest()).toBeUndefined();
  });

  test('given messages, then subscribers get them, and a request to nobody says that it was not sent', async () => {
    const { channel } = broker;
    const received: string[] = [];
    const stop = channel.subscribe('command.>', ({ subject, bytes, answer }) => {
      received.push(`${subject} ${Buffer.from(bytes).toString()}`);
      answer(bytesOf('yes'));
    });
    const answer = await channel.request('command.1.3', bytesOf('create'), 5000);
    expect(answer).toMatchObject({ kind: 'answer' });
    expect(received).toEqual(['command.1.3 create']);

    stop();
    expect(await channel.request('command.1.3', bytesOf('create'), 5000)).toEqual({ kind: 'nobody' });
  });

  test('given the largest batch, then it is written and read', async () => {
    const log = await broker.log(1);
    const { writer, at } = await leadAtEnd(log);
    const payload = randomBytes(8 * 1024 * 1024);
    expect(await writer.append({ firstPosition: 1, recordCount: 1, payload })).toBe('durable');
    for await (const batch of log.follow(at, new AbortController().signal)) {
      expect(Buffer.from(batch.payload).equals(payload)).toBe(true);
      break;
    }
    await log.close();
  });

  test('given a client without the password, then it is refused', async () => {
    const configuration = JSON.parse(
      await readFile(join(cluster.settings(0).directory, 'server.conf'), 'utf8'),
    );
    await expect(connect({ servers: configuration.listen, reconnect: false })).rejects.toThrow(
      /Authorization Violation/i,
    );
  });
});

describe.skipIf(NATS_SERVER === undefined)('a broker that was killed', () => {
  test('given the nats-server that it left behind, then the next start ends that and goes on with its log', async () => {
    const cluster = await TestCluster.create(1);
    const before = await cluster.start(0);
    const log = await before.log(1);
    const { writer } = await leadAtEnd(log);
    await writer.append({ firstPosition: 1, recordCount: 1, payload: bytesOf('kept') });
    await log.close();
    await before.close();
    // The same program with the same files, which no broker looks after.
    const { directory, natsServer = '' } = cluster.settings(0);
    const orphan = spawn(natsServer, ['-c', join(directory, 'server.conf')], { stdio: 'ignore' });
    const ended = once(orphan, 'exit');
    await expect.poll(() => readFile(join(directory, 'server.pid'), 'utf8')).toBe(String(orphan.pid));

    const after = await cluster.start(0);

    await ended;
    const reopened = await after.log(1);
    expect((await reopened.find(2)).position).toBe(1);
    await reopened.close();
    await cluster.destroy();
  });

  test('given a program that is no nats-server, then the start says so', async () => {
    const cluster = await TestCluster.create(1);
    const program = join(cluster.settings(0).directory, '..', 'program');
    await writeFile(program, '#!/bin/sh\necho nats-server: v2.9.10\n', { mode: 0o755 });
    await expect(cluster.start(0, program)).rejects.toThrow(/can lose acknowledged records: use 2.15/);
    await expect(cluster.start(0, `${program}-missing`)).rejects.toThrow(
      /does not start.*grevy nats install/,
    );
    await cluster.destroy();
  });
});

async function* streamOf(pieces: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* pieces;
}
