/** The read model of a replica that joins. A file here holds nothing but its progress. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ReplicaReadModel } from '../src/read-model/replica-read-model.js';

const COMPLETE = { nodeId: 0, completeSinceMs: 0 };
const WITH_GAP = { nodeId: 1, completeSinceMs: 5000 };

/** Its own file has been filled from the log and has no gap. */
async function joining(others: { offers: object[]; isFinal: boolean; failing?: number }) {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-joining-'));
  const file = join(directory, 'read-model.db');
  writeFileSync(file, JSON.stringify({ position: 10 }));
  const reached = vi.fn(async () => true);
  const startFile = async () => {
    const progress = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { position: 0 };
    return {
      file,
      exporter: { id: 'history' },
      readModel: { reached },
      progressOf: () => progress,
      isDamaged: () => false,
      failure: () => undefined,
      watchWriting: () => undefined,
      close: async () => undefined,
    };
  };
  const fetch = async ({ nodeId }, target: string) => {
    if (nodeId === others.failing) throw new Error('The connection broke.');
    const { completeSinceMs } = [COMPLETE, WITH_GAP][nodeId];
    writeFileSync(target, JSON.stringify({ position: 20, completeSinceMs, from: nodeId }));
  };
  const runtime = new VirtualRuntime();
  const replica = new ReplicaReadModel(
    {
      partitionId: 1,
      startFile,
      others: { offers: async () => ({ ...others, haveAllAnswered: others.isFinal }), fetch },
      isJoining: () => true,
      runtime,
      logger: { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() },
      stopped: undefined,
    },
    await startFile(),
  );
  onTestFinished(async () => {
    await replica.stopRepairs();
    await rm(directory, { recursive: true, force: true });
  });
  const status = { isFollower: true, exporting: { phase: 'EXPORTING', exporters: [{ id: 'history' }] } };
  const partition = { status, operate: vi.fn(async () => undefined) };
  await replica.start(partition);
  const untilCaughtUp = () =>
    vi.waitFor(
      () => {
        runtime.runNext();
        expect(replica.isCaughtUp).toBe(true);
      },
      { interval: 1, timeout: 10_000 },
    );
  return { replica, untilCaughtUp, partition, reached };
}

test('given a log that reaches back, then it copies the read model of another replica all the same', async () => {
  const { replica } = await joining({ offers: [COMPLETE], isFinal: true });
  expect(replica.progress).toMatchObject({ from: 0 });
  expect(replica.isCaughtUp).toBe(true);
});

test('given a copy that fails, then it takes none with a gap, answers no query, and tries again', async () => {
  const others = { offers: [COMPLETE, WITH_GAP], isFinal: true, failing: 0 };
  const { replica, untilCaughtUp } = await joining(others);
  expect(replica.isCaughtUp).toBe(false);
  await expect(replica.forQueries()).rejects.toThrow('is being fetched from another broker');

  others.failing = -1;
  await untilCaughtUp();

  expect(replica.progress).toMatchObject({ from: 0 });
});

test('given only a read model with a gap, then it takes that once no other replica can have a better one', async () => {
  const others = { offers: [WITH_GAP], isFinal: false };
  const { replica, untilCaughtUp } = await joining(others);
  expect(replica.isCaughtUp).toBe(false);

  others.isFinal = true;
  await untilCaughtUp();

  expect(replica.progress).toMatchObject({ from: 1 });
});

test('given a query to a follower, then it also waits for the records that the follower had not replayed yet', async () => {
  const { replica, partition, reached } = await joining({ offers: [COMPLETE], isFinal: true });
  partition.operate.mockImplementation(async () => {
    partition.status = { ...partition.status, confirmedPosition: 42 };
  });

  await replica.forQueries();

  expect(reached).toHaveBeenLastCalledWith(1, 42, expect.any(Number));
});

test('given that no replica has any history, then there is nothing to wait for', async () => {
  const { replica } = await joining({ offers: [], isFinal: true });
  expect(replica.isCaughtUp).toBe(true);
});
