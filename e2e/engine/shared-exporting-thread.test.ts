// Partitions on one thread share the thread of their exporters, if all of these allow it.
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Broker, ExporterSpec } from '@grevy/broker';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { publishOn, startBroker } from '@grevy/test-support/broker/running-broker';

const MODULE = fileURLToPath(new URL('thread-noting-exporter.mjs', import.meta.url));
const POLL_OPTIONS = { timeout: 20_000 };

interface Note {
  readonly event: 'open' | 'close';
  readonly partitionId: number;
  readonly threadId: number;
}

let directory: string;
let broker: Broker | undefined;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'grevy-shared-exporting-'));
  broker = undefined;
});
afterEach(async () => {
  await broker?.close();
  await rm(directory, { recursive: true });
});

function exporter(id: string, mayShareThread: boolean, args = {}): ExporterSpec {
  return { id, module: MODULE, mayShareThread, args: { file: join(directory, 'notes'), ...args } };
}

async function started(exporters: readonly ExporterSpec[], maxThreads = 1): Promise<Broker> {
  const dataDirectory = join(directory, 'data');
  broker = await startBroker({ dataDirectory, partitionCount: 4, maxThreads, exporters });
  return broker;
}

async function noted(event: Note['event']): Promise<readonly Note[]> {
  const lines = (await readFile(join(directory, 'notes'), 'utf8')).trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line) as Note).filter((note) => note.event === event);
}

/** Of each partition: why its exporter has stopped, or whether it has stored a position. */
function states({ partitions }: Broker): readonly (string | boolean)[] {
  return partitions.map(
    ({ status: { exporting } }) => exporting.failure ?? (exporting.exporters[0]?.storedPosition ?? 0) > 0,
  );
}

it.each([
  { mayShare: [true], maxThreads: 1, threads: 1 },
  { mayShare: [true], maxThreads: 2, threads: 2 },
  { mayShare: [false], maxThreads: 1, threads: 4 },
  { mayShare: [true, false], maxThreads: 1, threads: 4 },
])(
  'given four partitions on $maxThreads threads and exporters that may share $mayShare, then $threads threads export all',
  async ({ mayShare, maxThreads, threads }) => {
    const running = await started(
      mayShare.map((may, index) => exporter(`e${index}`, may)),
      maxThreads,
    );

    await Promise.all([1, 2, 3, 4].map((partitionId) => publishOn(running, partitionId)));

    await expect.poll(() => states(running), POLL_OPTIONS).toEqual([true, true, true, true]);
    expect(new Set((await noted('open')).map(({ threadId }) => threadId)).size).toBe(threads);
    await running.close();
    expect(await noted('close')).toHaveLength(4 * mayShare.length);
  },
);

it('given a closed partition, then the others on the thread go on exporting', async () => {
  const running = await started([exporter('a', true)]);

  await running.partitions[0]?.close();
  await publishOn(running, 2);

  await expect.poll(() => states(running), POLL_OPTIONS).toEqual([false, true, false, false]);
  expect(await noted('close')).toMatchObject([{ partitionId: 1 }]);
});

it('given an error that an exporter does not catch, then it stops on that partition alone', async () => {
  const running = await started([exporter('a', true, { throwsOn: 2 })]);

  await publishOn(running, 2);
  await expect.poll(() => states(running)[1], POLL_OPTIONS).toBe('nobody awaits this');
  await Promise.all([1, 3, 4].map((partitionId) => publishOn(running, partitionId)));

  await expect.poll(() => states(running), POLL_OPTIONS).toEqual([true, 'nobody awaits this', true, true]);
});

it('given a thread that ends, then all its partitions say so, go on processing, and can be closed', async () => {
  const running = await started([exporter('a', true, { exitsOn: 2 })]);

  await publishOn(running, 2);

  const reason = 'The exporting thread ended with code 7.';
  await expect.poll(() => states(running), POLL_OPTIONS).toEqual([reason, reason, reason, reason]);
  expect(await publishOn(running, 1)).toBe(1);
  await running.close();
});

it('given an exporter that does not open on one partition, then the start fails and the others are closed', async () => {
  await expect(started([exporter('a', true, { doesNotOpenOn: 3 })])).rejects.toThrow('no target');

  expect((await noted('close')).map(({ partitionId }) => partitionId)).toEqual(
    expect.arrayContaining([1, 2, 4]),
  );
});
