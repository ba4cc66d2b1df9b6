// A server without a data directory keeps its log in memory, which must not end it: checkpoints compact the log.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VolatileLog } from '@grevy/log';
import { EMPTY_DOCUMENT, NO_KEY } from '@grevy/protocol';
import { MemoryCheckpoints } from '@grevy/store';
import { expect, it, onTestFinished } from 'vitest';
import { MEMORY_BYTES_PER_CHECKPOINT } from '../../src/limits.js';
import { RECORDING_EXPORTER } from '@grevy/test-support/broker/exporting-partition';
import { PartitionFixture } from '@grevy/test-support/broker/partition-fixture';
import { sendTo, startBroker } from '@grevy/test-support/broker/running-broker';

/** A message that expires at once. */
function messageOf(bytes: number) {
  return { name: 'm'.repeat(bytes), correlationKey: 'c', timeToLive: 0, variables: EMPTY_DOCUMENT };
}

it('given a log in memory, when ten times as much is written as it can hold, then the partition goes on', async () => {
  const maxBytes = 1024 ** 2;
  const fixture = await PartitionFixture.open({
    log: new VolatileLog({ partitionId: 1, maxBytes }),
    checkpoints: new MemoryCheckpoints(),
    bytesPerCheckpoint: maxBytes / 8,
    lowestExportedPosition: () => Infinity,
  });

  for (let written = 0; written < 10 * maxBytes; written += 10_000) {
    const outcome = await fixture.send('MESSAGE', 'PUBLISH', NO_KEY, messageOf(10_000));
    expect(outcome).toMatchObject({ kind: 'accepted' });
  }

  expect(fixture.partition.health).toBe('HEALTHY');
});

it('given a broker without a data directory, when much has been written, then it takes checkpoints by itself', async () => {
  const broker = await startBroker();

  for (let written = 0; written < MEMORY_BYTES_PER_CHECKPOINT; written += 1024 ** 2) {
    await sendTo(broker, 'MESSAGE', 'PUBLISH', NO_KEY, messageOf(1024 ** 2));
  }

  await expect.poll(() => broker.partitions[0]?.status.checkpoint?.position).toBeGreaterThan(0);
});

it('given an exporter whose target is down, then clients wait before the log is full, and go on afterwards', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-memory-log-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const down = join(directory, 'down');
  writeFileSync(down, '');
  const args = { file: join(directory, 'notes'), failWhileExists: down };
  const broker = await startBroker({
    exporters: [{ id: 'recording', module: RECORDING_EXPORTER, args }],
    partitions: { memoryLog: { maxBytes: 4 * 1024 ** 2 } },
  });
  const publish = () => sendTo(broker, 'MESSAGE', 'PUBLISH', NO_KEY, messageOf(10_000));

  let outcome = await publish();
  for (let sent = 1; sent < 1_000 && outcome.kind === 'accepted'; sent += 1) outcome = await publish();
  expect(outcome).toMatchObject({ kind: 'failed', code: 'RESOURCE_EXHAUSTED' });
  expect(broker.partitions[0]?.status.health).toBe('UNHEALTHY');

  rmSync(down);
  await expect.poll(async () => (await publish()).kind).toBe('accepted');
  for (let sent = 0; sent < 1_000; sent += 1) {
    const { kind } = await publish();
    if (kind !== 'accepted') await expect.poll(async () => (await publish()).kind).toBe('accepted');
  }
  expect(broker.partitions[0]?.status.health).toBe('HEALTHY');
});
