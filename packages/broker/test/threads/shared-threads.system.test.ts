// Partitions that share a thread stay apart: in their commands, their operation and their end.
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { loggerTo, publishOn, startBroker } from '@grevy/test-support/broker/running-broker';

it.each([
  { maxThreads: 1, threads: 1 },
  { maxThreads: 2, threads: 2 },
  { maxThreads: 8, threads: 5 },
])(
  'given five partitions and at most $maxThreads threads, then $threads serve them all',
  async ({ maxThreads, threads }) => {
    const broker = await startBroker({ partitionCount: 5, maxThreads });

    const ids = broker.partitions.map(({ partitionId }) => partitionId);

    expect(ids).toEqual([1, 2, 3, 4, 5]);
    expect(await Promise.all(ids.map((id) => publishOn(broker, id)))).toEqual(ids);
    expect(broker.jobStreams.listeners).toBe(threads);
  },
);

it('given a paused partition with many commands, then its neighbour on the thread goes on', async () => {
  const broker = await startBroker({ partitionCount: 2, maxThreads: 1 });
  const [paused] = broker.partitions;
  await paused?.operate({ kind: 'pause-processing' });
  const waiting = Array.from({ length: 50 }, () => publishOn(broker, 1));
  await expect.poll(() => paused?.status.confirmedPosition).toBe(50);

  expect(await publishOn(broker, 2)).toBe(2);

  expect(broker.partitions.map(({ status }) => status.phase)).toEqual(['PAUSED', 'PROCESSING']);
  await paused?.operate({ kind: 'resume-processing' });
  expect(new Set(await Promise.all(waiting))).toEqual(new Set([1]));
});

it('given a closed partition, then it refuses commands, and the thread lives until its last one is closed', async () => {
  const lines: string[] = [];
  const broker = await startBroker({ partitionCount: 2, maxThreads: 1, logger: loggerTo(lines) });

  await broker.partitions[0]?.close();

  expect([await publishOn(broker, 1), await publishOn(broker, 2)]).toEqual(['NOT_SENT', 2]);
  await broker.close();
  expect(broker.jobStreams.listeners).toBe(0);
  expect(lines.filter((line) => line.startsWith('error'))).toEqual([]);
});

it('given a partition that cannot be opened, then the start fails, and its neighbour has lost nothing', async () => {
  const dataDirectory = await mkdtemp(join(tmpdir(), 'grevy-shared-'));
  onTestFinished(() => rm(dataDirectory, { recursive: true }));
  const options = { dataDirectory, partitionCount: 2, maxThreads: 1 };
  const first = await startBroker(options);
  await Promise.all([publishOn(first, 1), publishOn(first, 2)]);
  await first.close();
  const position = first.partitions[0]?.status.confirmedPosition;
  const second = join(dataDirectory, 'partitions', '2');
  for (const file of await readdir(join(second, 'log')))
    await writeFile(join(second, 'log', file), 'damaged');

  await expect(startBroker(options)).rejects.toThrow(/log/);

  await rm(second, { recursive: true });
  const again = await startBroker(options);
  expect(again.partitions[0]?.status.confirmedPosition).toBeGreaterThanOrEqual(Math.max(position ?? 0, 3));
});
